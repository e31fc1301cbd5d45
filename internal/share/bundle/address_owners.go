package bundle

import (
	"slices"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/share/redact"
)

// addressOwners says which nodes the aliases of addresses belong to. Call it after redacting the result. The strict
// level does not reveal that.
func (r *Report) addressOwners() (all []diagnosis.AddressOwner) {
	if r.Redactor.Mode() != redact.Standard {
		return nil
	}

	owners := map[string][]string{}
	add := func(node, address string) {
		alias := r.Redactor.AliasOfHost(address)
		if alias == "" || r.Redactor.AliasOfHost(diagnosis.Unmarked(node)) == alias { // the address is its only name
			return
		}
		if name := r.Redactor.Alias(redact.Node, node); !slices.Contains(owners[alias], name) {
			owners[alias] = append(owners[alias], name)
		}
	}
	for _, n := range r.original.Nodes {
		add(n.Name, n.Address)
		add(n.Name, r.outcome.History.Inventory.Node(n.Name).Host)
	}
	for _, membership := range r.original.Memberships {
		for _, m := range membership.Table.Members {
			add(m.Name, m.Address)
		}
		for _, c := range membership.Changes {
			add(c.Member, c.Address)
		}
	}

	for _, alias := range textutil.SortedKeys(owners) {
		all = append(all, diagnosis.AddressOwner{Alias: alias, Nodes: owners[alias]})
	}
	return all
}
