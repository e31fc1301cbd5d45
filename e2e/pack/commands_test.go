package pack

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"go.yaml.in/yaml/v4"

	"zlog/e2e/zlogtest"
	"zlog/rules"
)

// verbTable is the content of rules/testdata/ziti-verbs.yaml, which lists the ziti CLI's commands by version.
type verbTable struct {
	Releases []string `yaml:"releases"`
	Verbs    []verb   `yaml:"verbs"`
}

type verb struct {
	Verb     string   `yaml:"verb"`
	Versions string   `yaml:"versions"`
	Min      int      `yaml:"min"`
	Max      int      `yaml:"max"`
	Flags    []string `yaml:"flags"`
}

func loadVerbTable(t *testing.T) *verbTable {
	t.Helper()
	data, err := os.ReadFile("rules/testdata/ziti-verbs.yaml")
	if err != nil {
		t.Fatal(err)
	}
	v := &verbTable{}
	if err := yaml.Unmarshal(append(data, moreVerbs...), v); err != nil {
		t.Fatal(err)
	}
	for i := range v.Verbs {
		if strings.HasPrefix(v.Verbs[i].Verb, "ziti agent ") { // AddAgentOptions in ziti/cmd/agentcli/agent.go
			v.Verbs[i].Flags = append(v.Verbs[i].Flags, "--app-type")
		}
	}
	return v
}

// moreVerbs continues the table's list of verbs.
const moreVerbs = `
  - {verb: "ziti agent list"}
  - {verb: "ziti edge create edge-router-policy", min: 1, max: 1, flags: [--identity-roles, --edge-router-roles]}
  - {verb: "ziti edge create service-edge-router-policy", min: 1, max: 1, flags: [--service-roles, --edge-router-roles]}
  - {verb: "ziti edge create auth-policy", min: 1, max: 1,
     flags: [--primary-cert-allowed, --primary-cert-expired-allowed]}
  - {verb: "ziti edge delete auth-policy", min: 1, max: -1}
  - {verb: "ziti edge update identity", min: 1, max: 1, flags: [-P]}
  - {verb: "ziti edge delete identity", min: 1, max: -1}
  - {verb: "ziti edge list identity edge-routers", min: 1, max: 2}
  - {verb: "ziti edge list service edge-routers", min: 1, max: 2}
  - {verb: "ziti edge list identity edge-router-policies", min: 1, max: 2}
  - {verb: "ziti edge list service service-edge-router-policies", min: 1, max: 2}
  - {verb: "ziti edge update authenticator updb", flags: [--identity]}
`

var (
	// a placeholder or quoted string counts as one argument
	singleArgument    = regexp.MustCompile(`<[^>]*>|\{[^}]*\}|'[^']*'|"[^"]*"`)
	quotedZitiCommand = regexp.MustCompile("`(ziti [^`]*)`")
)

// validate returns the reason why a command does not work in a range of versions, or "" if it does. A command that is
// mentioned in prose needs no arguments and has to exist in only one version.
func (v *verbTable) validate(command, versions string, prose bool) string {
	words := strings.Fields(singleArgument.ReplaceAllString(command, "ARG"))
	var best *verb
	n := 0
	for i := range v.Verbs {
		parts := strings.Fields(v.Verbs[i].Verb)
		if len(parts) >= n && len(parts) <= len(words) && strings.Join(words[:len(parts)], " ") == v.Verbs[i].Verb {
			best, n = &v.Verbs[i], len(parts)
		}
	}
	if prose && (best == nil || n == 1) {
		for i := range v.Verbs { // a group such as "ziti agent"
			if strings.HasPrefix(v.Verbs[i].Verb, command+" ") {
				return ""
			}
		}
	}
	if best == nil || n == 1 && len(words) > 1 && !strings.HasPrefix(words[1], "-") {
		return "no version has this command"
	}
	args, unknownFlag := best.countArguments(words[n:])
	if unknownFlag != "" {
		return "unknown flag " + unknownFlag
	}
	if !(prose && args == 0) && (args < best.Min || best.Max >= 0 && args > best.Max) {
		return fmt.Sprintf("%d arguments, want %d to %d", args, best.Min, best.Max)
	}
	in, ok1 := rules.ParseVersionRange(versions)
	has, ok2 := rules.ParseVersionRange(best.Versions)
	if !ok1 || !ok2 {
		return "invalid version range"
	}
	for _, r := range v.Releases {
		if in.Contains(r) && !has.Contains(r) && !prose {
			return r + " lacks this command, which exists in " + best.Versions + "; set versions"
		}
	}
	return ""
}

// countArguments returns the number of positional arguments in words, or the first flag that v does not have.
func (v *verb) countArguments(words []string) (n int, unknownFlag string) {
	for i := 0; i < len(words); i++ {
		flag, _, hasValue := strings.Cut(words[i], "=")
		switch {
		case words[i] == "...":
		case !strings.HasPrefix(flag, "-"):
			n++
		case !slices.Contains(v.Flags, flag):
			return 0, flag
		case !hasValue && i+1 < len(words) && !strings.HasPrefix(words[i+1], "-"):
			i++ // the flag's value
		}
	}
	return n, ""
}

func TestPackCommands_ExistInTheirVersions(t *testing.T) {
	t.Parallel()
	table := loadVerbTable(t)
	set := zlogtest.Rules(t)
	seen := 0
	check := func(at, command, versions string, prose bool) {
		seen++
		if why := table.validate(strings.Join(strings.Fields(command), " "), versions, prose); why != "" {
			t.Errorf("%s: %q: %s", at, command, why)
		}
	}
	prose := func(at string, texts ...string) {
		for _, text := range texts {
			for _, m := range quotedZitiCommand.FindAllStringSubmatch(text, -1) {
				check(at, m[1], "", true)
			}
		}
	}
	for _, s := range set.Signatures {
		if len(s.When) == 0 {
			continue
		}
		prose(s.ID, s.Title, s.Meaning.Get(), s.HarmlessNote, s.Remedy.Get())
		for _, c := range s.Causes.Get() {
			prose(s.ID, c.Cause, c.Check)
		}
	}
	for _, d := range set.Diagnoses {
		prose(d.ID, d.Summary, d.Cause)
		for _, c := range d.Confirm.Get() {
			prose(d.ID, c.Expect)
		}
	}
	for _, c := range plainCommands(t) {
		if c.fromSignature {
			continue // the table covers only the commands in diagnoses
		}
		prose(c.ruleID, c.step.Do, c.step.Danger)
		for _, call := range zlogtest.ShellCalls(t, c.command, zlogtest.AllSet) {
			i := slices.Index(call, "ziti")
			if i < 0 || call[0] != "ziti" && call[0] != "sudo" {
				continue
			}
			for j, arg := range call {
				if strings.ContainsAny(arg, " <") {
					call[j] = "ARG"
				}
			}
			check(c.ruleID, strings.Join(call[i:], " "), c.step.Versions, false)
		}
	}
	if seen < 100 {
		t.Errorf("only %d commands were found", seen)
	}
}

func TestVerbTable_Validate(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		command, versions string
		prose, right      bool
	}{
		{"ziti agent cluster list", "", false, true},
		{"ziti agent cluster lst", "", false, false},
		{"ziti agent cluster init <user> <password> <name>", "", false, false}, // 1.1 has a different command
		{"ziti agent cluster init <user> <password> <name>", ">=1.4", false, true},
		{"ziti agent cluster init <user> <password>", ">=1.4", false, false},
		{"ziti agent cluster init", "", true, true},
		{"ziti agent controller init <user> <password> <name>", "<1.4", false, true},
		{"ziti agent controller init <user> <password> <name>", ">=1.1", false, false},
		{"ziti agent", "", true, true},
		{"ziti agent controller snapshot-db", "", false, true},
		{"ziti agent controller snapshot-db a b", "", false, false},
		{"ziti pki create server --spiffe-id controller/<id>", "", false, true},
		{"ziti pki create server --spifee-id controller/<id>", "", false, false},
		{"ziti edge list identities 'name=\"<name>\"'", "", false, true},
		{"ziti --version", "", false, true},
		{"ziti raft list", "", true, false},
	} {
		if why := loadVerbTable(t).validate(c.command, c.versions, c.prose); (why == "") != c.right {
			t.Errorf("%s (%s): %q", c.command, c.versions, why)
		}
	}
}

// A step that adds a former or current member must not promote a non-voter without saying so.
func TestPackCommands_AddingAgainMindsSuffrage(t *testing.T) {
	t.Parallel()
	addsAgain, seen := regexp.MustCompile(`(?i)\bagain\b|re-add`), 0
	for _, c := range plainCommands(t) {
		if strings.Contains(c.command, "cluster add") && addsAgain.MatchString(c.step.Do) {
			if seen++; !strings.Contains(c.command+c.step.Do, "--voter=") && !strings.Contains(c.step.Do, "non-voter") {
				t.Errorf("%s: %q makes a non-voter a voter", c.ruleID, c.step.Do)
			}
		}
	}
	if seen < 5 {
		t.Errorf("only %d steps add a member again", seen)
	}
}
