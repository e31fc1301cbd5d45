package evidence

import (
	"strings"

	"zlog/internal/base/textutil"
)

// entity is what a command lists.
type entity string

const (
	terminatorEntity entity = "terminators"
	routerEntity     entity = "routers"
	linkEntity       entity = "links"
	configEntity     entity = "configs"
	adviceEntity     entity = "advice"
	validationEntity entity = "validated terminators"
	memberEntity     entity = "members"
)

// entities maps the CLI's words to entities.
var entities = map[string]entity{
	"terminators": terminatorEntity, "edge-routers": routerEntity, "ers": routerEntity, "routers": routerEntity,
	"links": linkEntity, "configs": configEntity,
}

// scope says which entities a command asked for. The output does not show that.
type scope string

const (
	scopeUnstated scope = ""    // the command is missing, or was not understood
	scopeAll      scope = "all" // all of the network, or all of one service or identity
	scopeFiltered scope = "filtered"
)

// command is what a ziti command line says about its output.
type command struct {
	entity            entity // "" if zlog does not use such output
	scope             scope
	service, identity string // the service or identity whose entities the command lists: a name or an ID
	config            string // the config that it shows
	line, controller  string // for a member list: the line with its prompt, and the controller that it selects
	byIdentity        bool   // the policy advisor groups its rows by identity, rather than by service
	piped             bool   // another program may have dropped lines
	finished          bool   // a prompt follows its output
}

var (
	// ops@ctrl1:~$ ziti edge list terminators 'service.name="wiki"'
	zitiCommand = textutil.LazyRegexp(
		`(?:^|[\s/\\])ziti(?:\.exe)? +(?:(?:edge|fabric) +)?((?:list|ls|show|validate|policy-advisor) [^;&\r\n]*)`)
	// $ ziti agent cluster list --app-id ctrl2
	memberCommand = textutil.LazyRegexp(`ziti +agent +cluster +list(?:.* (?:--app-id|-i)[ =]+([\w.-]+))?`)
	// $ sudo nc -vz ctrl1 6262
	shellWord     = textutil.LazyRegexp(`(?:'[^']*'|"(?:\\.|[^"\\])*"|[^\s'"|>])+|\S`)
	pagingClause  = textutil.LazyRegexp(`(?i)\b(?:limit +\w+|skip +\d+|sort by [\w.]+(?: asc| desc)?)`)
	serviceFilter = textutil.LazyRegexp(
		`^service(?:\.name|\.id)? *= *"([^"]+)"(?: or service(?:\.name|\.id)? *= *"([^"]+)")?$`)
)

// parseCommands returns the ziti commands on a line that list or show something.
func parseCommands(line []byte) (all []command) {
	for _, found := range zitiCommand().FindAllSubmatch(line, -1) {
		all = append(all, parseCommand(string(found[1])))
	}
	if found := memberCommand().FindSubmatch(line); found != nil && len(all) == 0 {
		return []command{{entity: memberEntity, line: strings.TrimSpace(string(line)), controller: string(found[1])}}
	}
	return all
}

// parseCommand parses the arguments of ziti, from the verb on.
func parseCommand(text string) command {
	c := command{scope: scopeAll}
	var args []string
	words := shellWord().FindAllString(text, -1)
	for i := 0; i < len(words) && !c.piped; i++ {
		switch word := words[i]; word {
		case "|", ">":
			c.piped = true
		case "'", `"`, `\`: // the command continues on the next line
			c.scope = scopeUnstated
		case "-j", "--output-json", "-q", "--quiet", "--include-valid", "--fix-invalid":
		case "-i", "--cli-identity", "--timeout":
			i++
		default:
			if word[0] == '-' {
				c.scope = scopeFiltered
				continue
			}
			args = append(args, unquoteWord(word))
			if strings.Contains(word, "$") {
				c.scope = scopeUnstated
			}
		}
	}

	c.readArguments(append(args, "", "", "", ""))
	if c.scope == scopeUnstated {
		c.service = ""
		c.identity = ""
		c.config = ""
	}
	return c
}

// readArguments sets what the command lists from its positional arguments. It requires at least five, of which the
// missing ones are empty.
func (c *command) readArguments(args []string) {
	filter := args[2]
	switch verb, noun := args[0], args[1]; {
	case verb == "policy-advisor":
		c.entity = adviceEntity
		c.byIdentity = noun == "identities"
		c.service, c.identity = args[2], args[3]
		if c.byIdentity {
			c.service, c.identity = c.identity, c.service
		}
		return
	case verb == "validate":
		if noun == "terminators" {
			c.entity = validationEntity
		}
	case verb == "show":
		if noun == "config" {
			c.entity = configEntity
			c.config = args[2]
		}
		return
	case noun == "service":
		c.entity = entities[args[2]]
		c.service = args[3]
		filter = args[4]
	case noun == "identity":
		c.entity = entities[args[2]]
		c.identity = args[3]
		filter = args[4]
	default:
		c.entity = entities[noun]
		if entities[args[2]] != "" { // such as "list edge-router-policy edge-routers NAME"
			c.entity = entities[args[2]]
			filter = noun
		}
	}

	filter = strings.TrimSpace(pagingClause().ReplaceAllString(filter, ""))
	service := serviceFilter().FindStringSubmatch(filter)
	// A filter may name the same service twice: service.name="web" or service.id="web"
	selectsOneService := service != nil && (service[2] == "" || service[2] == service[1])
	if c.entity == terminatorEntity && selectsOneService {
		c.service = service[1]
	} else if filter != "" && filter != "true" && c.scope == scopeAll {
		c.scope = scopeFiltered
	}
}

func unquoteWord(word string) string {
	startsWithQuote := strings.HasPrefix(word, `'`) || strings.HasPrefix(word, `"`)
	if last := len(word) - 1; startsWithQuote && last > 0 && word[last] == word[0] {
		word = word[1:last]
	}
	return strings.ReplaceAll(word, `\"`, `"`)
}
