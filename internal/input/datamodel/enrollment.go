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
	certificates    string   // the kind that has its fingerprints
	ownerField      string   // the field of that kind with the enrollee's ID
	sharesNames     []string // the kinds whose names a new enrollee cannot have
	create, reissue string
}

var enrollees = []enrollee{
	{
		noun: "router", kind: "edge-routers", certificates: "edge-routers", ownerField: "id",
		sharesNames: []string{"edge-routers", "transit-routers", "identities"}, // its tunneler is an identity
		create:      "create edge-router", reissue: "re-enroll edge-router",
	},
	{
		noun: "identity", kind: "identities", certificates: "authenticators", ownerField: "identityId",
		sharesNames: []string{"identities"},
		create:      "create identity", reissue: "create enrollment ott",
	},
}

// enrollmentSection has the commands for the routers and identities that a reset would lock out.
func enrollmentSection(kept, reset *Model) string {
	var lines []string
	for _, en := range enrollees {
		taken := en.takenNames(kept)
		for i, e := range en.lockedOut(kept, reset) {
			lines = append(lines, en.instruction(kept, e, taken, fmt.Sprintf("%s-%d.jwt", en.noun, i+1))...)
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

// takenNames returns the names that m would reject for a new enrollee.
func (en enrollee) takenNames(m *Model) map[string]bool {
	taken := map[string]bool{}
	for _, kind := range en.sharesNames {
		for _, e := range m.lists[kind].byID {
			taken[e.name()] = true
		}
	}
	return taken
}

// instruction returns a sentence and the commands that write a token for e. Only the ID selects an existing entity,
// since the same name may belong to a different device in the other cluster.
func (en enrollee) instruction(kept *Model, e entity, taken map[string]bool, tokenFile string) []string {
	id, subject := e.text("id"), en.noun+" "+e.label()
	existing := kept.find(en.kind, id)
	pendingID := existing.object("enrollment").object("ott").text("id")
	create, reissue := en.create+" -o "+tokenFile, en.reissue+" -o "+tokenFile

	switch {
	case pendingID != "": // a second enrollment would fail with ENROLLMENT_EXISTS
		return []string{
			fmt.Sprintf("Re-enroll %s, replacing its pending enrollment:", subject),
			kept.command("delete enrollment", pendingID) + " &&",
			kept.command(reissue, id),
		}
	case existing != nil:
		return []string{fmt.Sprintf("Re-enroll %s:", subject), kept.command(reissue, id)}
	case taken[e.name()]:
		return []string{
			fmt.Sprintf("The name of %s is taken on %s.", subject, kept.name),
			"Recreate it under another name, adding its attributes and options:",
			kept.command(create, e.name()+"-"+id),
		}
	default:
		return []string{
			fmt.Sprintf("Recreate %s, adding its attributes and options:", subject),
			kept.command(create, e.name()),
		}
	}
}

// command returns an indented call of "ziti edge" on the controller of m.
func (m *Model) command(subcommand, operand string) string {
	words := []string{"  ziti edge", subcommand}
	if m.isLogin {
		words = append(words, "-i", cmp.Or(fill.ShellQuote(m.name), `"${MY_LOGIN:?the login}"`))
	}
	if strings.HasPrefix(operand, "-") {
		words = append(words, "--")
	}
	words = append(words, cmp.Or(fill.ShellQuote(operand), `"${MY_NAME:?its name}"`))

	return strings.Join(words, " ")
}
