package evidence

import (
	"fmt"
	"slices"
	"strings"
)

// unknownTotal is the size of a list that does not state it.
const unknownTotal = -1

// listing records that a command was run: what it asked for, and whether its whole output is present. Rows prove what
// exists, but only a listing can prove what does not.
type listing struct {
	Position
	Of       entity `json:"of"`
	Scope    scope  `json:"scope,omitempty"`
	Service  string `json:"service,omitempty"`  // it has only the entities of this service,
	Identity string `json:"identity,omitempty"` // or of this identity
	Complete bool   `json:"complete"`
	// Names are those of its routers, or of the services of its terminators.
	Names []string `json:"names,omitempty"`

	ids, named map[string]bool
}

// addPage adds the rows that one command printed, as names by ID. The pages of a list form one listing.
func (s *Set) addPage(p part, of entity, rows map[string]string, total int) {
	c := p.command
	if c.entity != of {
		c = command{}
	}
	if c.piped && !containsAny(p.text, []string{`"totalCount"`, "results: "}) { // jq may have dropped rows
		total = unknownTotal
	}

	key := fmt.Sprintf("%s %s %q %q %d", of, c.scope, c.service, c.identity, total)
	if total == unknownTotal || len(rows) >= total { // the next is another list
		key += fmt.Sprint(p.Position)
	}
	s.listings.add(key, listing{Position: p.Position, Of: of, Scope: c.scope, Service: c.service, Identity: c.identity,
		ids: map[string]bool{}, named: map[string]bool{"": true}})
	l, _ := s.listings.get(key)

	before := len(l.Names)
	for id, name := range rows {
		l.ids[id] = true
		if !l.named[name] {
			l.named[name] = true
			l.Names = append(l.Names, name)
		}
	}
	slices.Sort(l.Names[before:])

	l.Complete = total != unknownTotal && len(l.ids) >= total
	if l.Complete && l.isUnfiltered() && l.Source == p.Source {
		s.noteComplete(l, l.Position)
	}
}

// addComplete records that p has all rows of a listing that has no pages.
func (s *Set) addComplete(p part, l listing) {
	l.Scope = scopeAll
	l.Complete = true
	s.listings.add(fmt.Sprint(l.key(), l.Position), l)
	s.noteComplete(&l, p.Position)
}

func (l *listing) key() listingKey { return listingKey{l.Of, l.Service, l.Identity} }

// isOfNetwork reports whether a listing is not known to be limited to a service, an identity or a filter.
func (l *listing) isOfNetwork() bool {
	return l.Scope != scopeFiltered && l.Service == "" && l.Identity == ""
}

// firstListing returns the first listing of an entity, or nil.
func (s *Set) firstListing(of entity) *listing {
	if i := slices.IndexFunc(s.listings.Rows, func(l listing) bool { return l.Of == of }); i >= 0 {
		return &s.listings.Rows[i]
	}
	return nil
}

// partialListing returns the first listing of an entity that lacks rows, or nil if there is none or if another has all.
func (s *Set) partialListing(of entity) *listing {
	var partial *listing
	for i := range s.listings.Rows {
		switch l := &s.listings.Rows[i]; {
		case l.Of != of:
		case l.Complete && l.Scope == scopeAll && l.isOfNetwork():
			return nil
		case !l.Complete && partial == nil:
			partial = l
		}
	}
	return partial
}

// maxCitedNames is the longest list of routers that a citation spells out.
const maxCitedNames = 5

func (l *listing) cite() Citation {
	kind := map[entity]Kind{terminatorEntity: KindTerminators, routerEntity: KindRouters, linkEntity: KindLinks,
		configEntity: KindServiceConfigs, adviceEntity: KindAdvice, validationEntity: KindValidation}[l.Of]

	text := "the complete list of " + string(l.Of)
	if l.Of == adviceEntity {
		text = "the complete output of the policy advisor"
	}
	if owner := l.Service + l.Identity; owner != "" {
		text += " for " + owner
	}
	if l.Of == routerEntity && len(l.Names) > 0 && len(l.Names) <= maxCitedNames {
		text += ": " + strings.Join(l.Names, ", ")
	}
	return Citation{Position: l.Position, Kind: kind, Text: text}
}
