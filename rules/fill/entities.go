package fill

import (
	"cmp"
	"regexp"
	"strings"

	"zlog/internal/base/textutil"
)

// zlog may call a node after its file or its host, of which OpenZiti knows nothing. The place of a placeholder in a
// command says what OpenZiti expects there, whichever rule wrote the command and whatever it calls the value.

// An Entity is a kind of thing that a command names.
type Entity string

// The entities. NoEntity stands for any other argument.
const (
	NoEntity Entity = ""
	Identity Entity = "identity"
	Router   Entity = "router"
	Member   Entity = "member"
	Service  Entity = "service"
)

// Known is how OpenZiti knows an entity. Either field is "" if the logs do not show it.
type Known struct{ Name, ID string }

// A KnownFunc returns how OpenZiti knows the entity that the value of a placeholder stands for.
type KnownFunc func(entity Entity, placeholder, value string) Known

// accepted is the identifier that a place in a command takes.
type accepted uint8

const (
	nameOrID accepted = iota
	onlyName
	onlyID
	nameFilter // a name, or else an ID in a filter on another field
)

// A slot is a place in a command that names an entity.
type slot struct {
	entity Entity
	takes  accepted
	after  func() *regexp.Regexp // the command up to that place, with single spaces
}

// asArgument returns the pattern for the word that follows one of some texts.
func asArgument(texts ...string) func() *regexp.Regexp {
	return textutil.LazyRegexp(`(?:` + strings.Join(texts, "|") + `) ['"]?(?:(?:\S+,)?@)?$`)
}

// inRouterFilter matches a command up to a field in its filter on routers.
const inRouterFilter = `\b(?:list|validate) (?:(?:edge-|transit-)?routers|router-[\w-]+) [^;|&]*?\b`

// slots lists the places. The first that fits applies.
var slots = []slot{
	{Identity, nameFilter, textutil.LazyRegexp(`\blist identities [^;|&]*?\bname ?= ?"$`)},
	{Router, nameFilter, textutil.LazyRegexp(inRouterFilter + `name ?= ?"$`)},
	{Service, nameFilter, textutil.LazyRegexp(`(?:\blist services [^;|&]*?\b|\bservice\.)name ?= ?"$`)},
	{Identity, onlyID, textutil.LazyRegexp(`\blist (?:identities [^;|&]*?\bid|\S+ [^;|&]*?\bidentity) ?= ?"$`)},
	{Router, onlyID, textutil.LazyRegexp(inRouterFilter + `id ?= ?"$`)},
	{Identity, onlyName, asArgument(`\bcreate identity`)},
	{Router, onlyName, asArgument(`\bcreate (?:edge-|transit-)?router`)},
	{Identity, nameOrID, asArgument(
		`\b(?:update|delete) identity(?:-configs)?`, `\bpolicy-advisor identities`, `\blist identity [\w-]+`,
		`\bcreate (?:enrollment|authenticator|revocation) \w+`, `\bauthenticator \w+ --identity`, `--identity-roles`,
		`@create-service-policy \S+ \S+`)},
	{Router, nameOrID, asArgument(
		`\b(?:update|delete|re-enroll) (?:edge-|transit-)?router`, `\blist (?:edge-)?router [\w-]+`,
		`\bcreate terminator \S+`, `--edge-router-roles`)},
	{Member, onlyID, asArgument(`\bcluster (?:remove|transfer-leadership)`)},
}

// slotAfter returns the place that follows the start of a command.
func slotAfter(before string) slot {
	if !strings.Contains(before, "ziti ") && !strings.Contains(before, "@") { // fast path
		return slot{}
	}

	words := strings.Fields(strings.ReplaceAll(WithoutPlaceholders(before), "\\\n", " ") + "$")
	before = strings.TrimSuffix(strings.Join(words, " "), "$")
	for _, s := range slots {
		if s.after().MatchString(before) {
			return s
		}
	}
	return slot{}
}

// choose returns what to put in the slot for a value, or "".
func (s slot) choose(value string, known Known) string {
	switch {
	case s.takes == onlyName, s.takes == nameFilter && known.Name != "":
		return known.Name
	case value == known.ID, s.takes == nameFilter, s.takes == onlyID && value != known.Name:
		return known.ID
	case s.takes == onlyID: // a value that nothing is known about passes for a name
		return cmp.Or(known.ID, value)
	}
	return cmp.Or(known.Name, known.ID)
}

// CommandFor is Command for the values of a log. Wherever the command names an entity, it gets a name or an ID by
// which OpenZiti knows that, or else a variable. A filter on names that would get an ID becomes one on IDs.
// withheld is the first entity that has a variable although its placeholder has a value, or else the one that a filter
// on names looks for without any.
func CommandFor(command string, value ValueFunc, known KnownFunc) (filled string, withheld Entity) {
	chosen := map[string]string{} // by name; a value may also be part of another word, such as the name of a policy
	checked := func(name string) string {
		if v, isChosen := chosen[name]; isChosen {
			return v
		}
		if v := value(name); v != "" {
			return known(NoEntity, name, v).Name
		}
		return ""
	}

	var b strings.Builder
	last, sought := 0, NoEntity
	isFilled := map[Entity]bool{}
	for p := range placeholders(command) {
		s := slotAfter(command[:p.start])
		if s.entity == NoEntity {
			continue
		}

		isID := false
		for name := range strings.SplitSeq(p.Names, ",") {
			if v := value(name); v != "" {
				k := known(s.entity, name, v)
				chosen[name] = s.choose(v, k)
				if isID = k.Name == ""; chosen[name] != "" {
					break
				}
			}
		}

		isKnown := ValueFunc(checked).First(p.Names) != ""
		isFilled[s.entity] = isFilled[s.entity] || isKnown
		switch {
		case !isKnown && value.First(p.Names) != "":
			withheld = cmp.Or(withheld, s.entity)
		case s.takes != nameFilter:
		case !isKnown:
			sought = cmp.Or(sought, s.entity)
		case isID:
			b.WriteString(onIDs(command[last:p.start]))
			last = p.start
		}
	}

	filled = Command(b.String()+command[last:], checked)
	if last > 0 {
		filled = withoutRepeatedTerm(filled)
	}
	if isFilled[sought] { // the filter also has its ID
		sought = NoEntity
	}
	return filled, cmp.Or(withheld, sought)
}

var (
	nameField    = textutil.LazyRegexp(`(\.?)name( ?= ?")$`)
	alternatives = textutil.LazyRegexp(`\b(\w+="[^"]*") or (\w+="[^"]*")`)
)

// onIDs turns the term with which a text ends from `name="` into `id="`, or from `service.name="` into `service="`.
func onIDs(text string) string {
	found := nameField().FindStringSubmatch(text)
	text = strings.TrimSuffix(text, found[0])
	if found[1] == "" {
		text += "id"
	}
	return text + found[2]
}

// withoutRepeatedTerm shortens a filter that asked for a name or an ID, and now asks for the ID twice.
func withoutRepeatedTerm(command string) string {
	return alternatives().ReplaceAllStringFunc(command, func(both string) string {
		if terms := alternatives().FindStringSubmatch(both); terms[1] == terms[2] {
			return terms[1]
		}
		return both
	})
}
