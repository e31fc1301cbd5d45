package inventory

import (
	"cmp"
	"slices"
	"strings"

	"zlog/internal/data/diagnosis"
)

// Subjects returns the nodes and services with all their identifiers, in order of name.
func (inv *Inventory) Subjects() (all []diagnosis.Subject) {
	aliases := map[*Entity][]string{}
	ids := map[*Entity][]string{}
	for k, e := range inv.byKey {
		if isChannel := strings.Contains(k.word, " ch"); !isChannel && slices.Contains(ZitiKinds, k.kind) {
			aliases[e.Resolve()] = append(aliases[e.Resolve()], k.word)
		}
	}
	for _, pair := range inv.pairs {
		e := inv.Find(Kind(pair.Kind), pair.Name)
		ids[e] = append(ids[e], pair.ID)
	}
	hosted := map[string]int{} // several nodes may share a host
	for e := range aliases {
		hosted[e.Host]++
	}
	for e, words := range aliases {
		if hosted[e.Host] == 1 && !isLocalOrIP(e.Host) {
			words = append(words, e.Host)
		}
		s := diagnosis.Subject{Kind: string(e.Kind), Name: e.Name, IDs: ids[e], Aliases: words, Logged: e.Logged}
		s.Compact()
		all = append(all, s)
	}
	slices.SortFunc(all, func(a, b diagnosis.Subject) int {
		return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.Kind, b.Kind))
	})
	return all
}
