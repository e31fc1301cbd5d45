package datamodel

import (
	"cmp"
	"fmt"
	"strings"

	"zlog/rules/fill"
)

// An enrollee is a kind of entity that enrolls, with the subcommands of "ziti edge" that issue its token.
type enrollee struct {
	noun, kind      string
	certificates    string // the kind that has its fingerprints
	ownerField      string // the field of that kind with the enrollee's ID
	create, reissue string
}

var enrollees = []enrollee{
	{"router", "edge-routers", "edge-routers", "id", "create edge-router", "re-enroll edge-router"},
	{"identity", "identities", "authenticators", "identityId", "create identity", "create enrollment ott"},
}

// enrollmentSection has the commands for the routers and identities that a reset would lock out.
func enrollmentSection(kept, reset *Model) string {
	var lines []string
	for _, en := range enrollees {
		for i, e := range en.lockedOut(kept, reset) {
			lines = append(lines, en.instruction(kept, e, fmt.Sprintf("%s-%d.jwt", en.noun, i+1))...)
		}
	}
	if len(lines) > 0 {
		lines = append(lines, "Enroll each with its token. For a router, see:",
			"  zlog rules show recipe-use-router-token")
	}
	return section(fmt.Sprintf("If you reset %s, %s will not know these certificates\n", reset.name, kept.name)+
		"  Warning: skip any that still connect, or that you deleted on purpose.\n"+
		"  A router's new token invalidates its certificate immediately.", lines)
}

// lockedOut returns an entity for each enrollee with a certificate that only reset knows.
func (en enrollee) lockedOut(kept, reset *Model) (found []entity) {
	known, seen := map[string]bool{}, map[string]bool{}
	for _, e := range kept.lists[en.certificates].byID {
		known[e.text("fingerprint")] = true
	}
	for _, e := range reset.sorted(en.certificates) {
		fingerprint, id := e.text("fingerprint"), e.text(en.ownerField)
		if fingerprint != "" && !known[fingerprint] && !seen[id] {
			found, seen[id] = append(found, entity{"id": id, "name": e.name()}), true
		}
	}
	return found
}

// instruction returns a sentence and the command that writes a token for e. Only the ID selects an existing entity,
// since the same name may belong to a different device in the other cluster.
func (en enrollee) instruction(kept *Model, e entity, tokenFile string) []string {
	sentence, subcommand, operand := "Re-enroll %s %s:", en.reissue, e.text("id")
	if kept.find(en.kind, e.text("id")) == nil {
		sentence, subcommand, operand = "Recreate %s %s, adding its attributes and options:", en.create, e.name()
	}
	words := []string{"  ziti edge", subcommand, "-o", tokenFile}
	if kept.isLogin {
		words = append(words, "-i", cmp.Or(fill.ShellQuote(kept.name), `"${MY_LOGIN:?the login}"`))
	}
	if strings.HasPrefix(operand, "-") {
		words = append(words, "--")
	}
	words = append(words, cmp.Or(fill.ShellQuote(operand), `"${MY_NAME:?its name}"`))
	return []string{fmt.Sprintf(sentence, en.noun, e.label()), strings.Join(words, " ")}
}
