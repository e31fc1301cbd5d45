package redact

import (
	"cmp"
	"slices"
	"strings"

	"zlog/internal/data/diagnosis"
)

// entityLink is an ID and the name of the same entity.
type entityLink struct {
	class    Class
	name, id string
	declared bool // the name is known to be private
}

var entityClasses = map[string]Class{"router": Router, "tunneler": Tunneler, "service": Service}

// DeclareEntities makes the aliases of entities follow their roles, and gives an ID the alias of its name. Call it
// after DeclareNodes and before learning. Values keep the aliases that they have from an earlier map.
func (r *Redactor) DeclareEntities(entities []diagnosis.Entity) {
	for _, entity := range entities {
		class, ok := entityClasses[entity.Kind]
		if !ok || r.mode < Standard {
			continue
		}
		r.avoidAlias(entity.Name)

		values := entity.IDs
		switch {
		case entity.Logged: // DeclareNodes has decided whether its name is private
		case len(entity.IDs) > 0:
			r.Declare(class, entity.Name)
		default:
			values = []string{entity.Name} // a name or an ID
		}
		for _, v := range values {
			if r.mode < Strict && isGeneratedID(v) {
				r.knownIDs[v] = true
				continue // only strict mode hides generated IDs
			}
			if !r.onlyCommonWords(v) || !entity.Logged && !r.isProgram(v) {
				r.Declare(class, v)
			}
		}

		if entity.Paired {
			r.links = append(r.links, entityLink{class, entity.Name, entity.IDs[0], !entity.Logged})
		}
	}
}

// DeclareRuns gives one alias to the IDs that a controller had in several runs. With one each, the runs would be
// separate controllers in a redacted log. Call it before learning.
func (r *Redactor) DeclareRuns(ids []string) {
	if len(ids) < 2 {
		return
	}

	isMapped := func(id string) bool { return r.aliases.find(id) != nil } // by an earlier map
	name := ids[max(0, slices.IndexFunc(ids, isMapped))]
	r.Declare(Node, name)
	for _, id := range ids {
		if id != name {
			r.links = append(r.links, entityLink{Node, name, id, true})
		}
	}
}

// DeclareAffected declares the clients and services that a result names, since the logs may have those names only as
// part of a longer value. Call it after DeclareEntities.
func (r *Redactor) DeclareAffected(res *diagnosis.Result) {
	declare := func(c Class, names []string) {
		for _, name := range names {
			isNode := slices.ContainsFunc(res.Nodes, func(n diagnosis.Node) bool { return n.Name == name })
			if !isNode && !isGeneratedID(name) && !r.isProgram(name) {
				r.Declare(c, name)
			}
		}
	}

	for _, tally := range res.Unrecovered {
		declare(Service, []string{tally.Service})
	}
	for _, s := range cmp.Or(res.Overview, &diagnosis.Overview{}).Services {
		declare(Service, []string{s.Service})
	}
	for _, d := range slices.Concat(res.Diagnoses, res.Inconclusive) {
		if d.Impact != nil {
			declare(Client, d.Impact.Clients)
			declare(Service, d.Impact.Services)
		}
	}
}

// isProgram reports whether an entity is merely named after its program, as ziti-router is but ziti-router2 is not.
func (r *Redactor) isProgram(name string) bool {
	return isProgramName(name) && r.onlyCommonWords(name) && !strings.ContainsAny(name, "0123456789")
}

// linkAliases gives each ID the alias of its name if that name is private, and otherwise a router's ID that name.
func (r *Redactor) linkAliases() {
	for _, link := range r.links {
		if link.class == Router && r.isAllowed(link.name) {
			r.replaceByKeptName(link)
			continue
		}

		name := r.aliases.find(link.name)
		if name == nil || r.isExempt(name.class, link.name) || r.isExempt(link.class, link.id) {
			continue
		}
		isPrivateName := link.declared || name.searchable || r.mode >= Strict
		isDistinctiveID := len(link.id) >= minSearchBytes && !r.isCommonWord(link.id)
		if !isPrivateName || !isDistinctiveID {
			continue
		}

		class := name.class
		alias := r.aliases.useAlias(name)
		if id := r.aliases.findOrInsert(class, link.id); !id.written {
			id.class = class
			id.alias = alias
			id.isID = true
			id.searchable = false // so that it is indexed again, under its new class
			r.indexForFreeTextSearch(id)
		}
	}
	r.links = nil
}

// replaceByKeptName makes the name of a router, which stays, the replacement of its ID. An alias would look like
// another router. An ID that needs no alias stays too, and one that an earlier map has keeps its alias.
func (r *Redactor) replaceByKeptName(link entityLink) {
	if id := r.aliases.find(link.id); id != nil && !id.written && id.class != Secret {
		id.alias = link.name
		id.isKeptName = true
	}
}

// RedactEntities redacts the entities that were passed to DeclareEntities, in place. An ID that has the alias of its
// name is dropped.
func (r *Redactor) RedactEntities(entities []diagnosis.Entity) {
	if r.mode == Off {
		return
	}
	for i := range entities {
		e := &entities[i]
		e.Name = r.redactEntityName(e.Name, e.Logged)
		for _, list := range [][]string{e.IDs, e.DependsOn} {
			for j := range list {
				list[j] = r.redactIdentifier(list[j])
			}
		}
		e.IDs = slices.DeleteFunc(e.IDs, func(id string) bool { return id == e.Name })
	}
}

// redactEntityName redacts the name of a node, a service or a server, which may be its ID or its address.
func (r *Redactor) redactEntityName(name string, logged bool) string {
	if known := r.aliases.find(name); known != nil && !logged {
		return r.replaceValue(known.class, name) // even if it is too common a word to be replaced in free text
	}
	if r.mode >= Strict && !logged && isDomain(name) {
		return r.replaceValue(Host, name)
	}
	return r.redactIdentifier(name)
}

// redactIdentifier redacts a name or an ID. Below level Strict, a generated ID is kept unless it has an alias.
func (r *Redactor) redactIdentifier(v string) string {
	if r.mode < Strict && isGeneratedID(v) {
		return r.RedactKnown(v)
	}
	return r.redactNodeName(v)
}
