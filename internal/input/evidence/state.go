package evidence

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"zlog/internal/base/logic"
	"zlog/internal/input/inventory"
)

// Answer is what the output of the ziti CLI says about one question.
type Answer struct {
	Truth logic.Truth
	Cited []Citation
}

func proven(holds bool, cited ...Citation) Answer {
	if holds {
		return Answer{Truth: logic.Yes, Cited: cited}
	}
	return Answer{Truth: logic.No, Cited: cited}
}

// State answers questions about the network at the time when the user ran the ziti CLI, which the output does not show.
// An argument is a name, or an ID that the lists or the logs pair with one. The zero value knows nothing.
type State struct {
	inventory *inventory.Inventory
	names     map[string]string // by ID
	isService map[string]bool

	terminators map[string][]Terminator // by service
	routers     map[string]*Router      // by name and by ID
	links       map[[2]string]*Link     // by both orders of its routers; one that is up, if there is one
	isLinked    map[string]bool
	advice      map[string]*Advice   // by adviceKey
	byIdentity  map[string][]*Advice // the pairs, in order of position
	byService   map[string][]*Advice
	configs     map[string][]*ServiceConfig // by service
	complete    map[listingKey]*listing     // the last such listing
	ofService   map[string]*listing         // by service: a complete listing of terminators, perhaps filtered
	anyRouter   Answer
}

type listingKey struct {
	of                entity
	service, identity string
}

func newState(set *Set, inv *inventory.Inventory) *State {
	s := &State{
		inventory:   inv,
		names:       map[string]string{},
		isService:   map[string]bool{},
		terminators: map[string][]Terminator{},
		routers:     map[string]*Router{},
		links:       map[[2]string]*Link{},
		isLinked:    map[string]bool{},
		advice:      map[string]*Advice{},
		byIdentity:  map[string][]*Advice{},
		byService:   map[string][]*Advice{},
		configs:     map[string][]*ServiceConfig{},
		complete:    map[listingKey]*listing{},
		ofService:   map[string]*listing{},
	}

	if inv != nil {
		for _, pair := range inv.Pairs() {
			s.names[pair.ID] = pair.Name
		}
	}

	for _, t := range set.terminators.Rows {
		s.terminators[t.ServiceName] = append(s.terminators[t.ServiceName], t)
		s.names[t.ServiceID] = t.ServiceName
		s.isService[t.ServiceName] = true
	}

	for i := range set.routers.Rows {
		r := &set.routers.Rows[i]
		s.routers[r.ID] = r
		s.routers[r.Name] = r
		s.names[r.ID] = r.Name
	}

	for i := range set.links.Rows {
		l := &set.links.Rows[i]
		s.isLinked[l.Dialer] = true
		s.isLinked[l.Acceptor] = true
		if known := s.links[[2]string{l.Dialer, l.Acceptor}]; known == nil || !known.Up {
			s.links[[2]string{l.Dialer, l.Acceptor}] = l
			s.links[[2]string{l.Acceptor, l.Dialer}] = l
		}
	}

	delete(s.names, "")
	for i, c := range set.serviceConfigs {
		s.configs[s.name(c.Service)] = append(s.configs[s.name(c.Service)], &set.serviceConfigs[i])
	}

	s.indexAdvice(slices.Clone(set.advice.Rows))
	s.indexListings(set)
	s.anyRouter = s.findOnlineRouter(set.routers.Rows)
	return s
}

func (s *State) indexAdvice(rows []Advice) {
	slices.SortStableFunc(rows, func(a, b Advice) int {
		return cmp.Or(strings.Compare(a.Source, b.Source), a.Line-b.Line)
	})
	for i := range rows {
		row := &rows[i]
		s.advice[adviceKey(row.Identity, row.Service)] = row
		s.isService[row.Service] = true
		if row.isPair() {
			s.byIdentity[row.Identity] = append(s.byIdentity[row.Identity], row)
			s.byService[row.Service] = append(s.byService[row.Service], row)
		}
	}
}

func (s *State) indexListings(set *Set) {
	for i := range set.listings.Rows {
		l := &set.listings.Rows[i]
		if l.Scope == scopeUnstated && set.inCollection(l.Source) { // "zlog collect" uses no filter
			l.Scope = scopeAll
		}
		if !l.Complete || l.Scope == scopeFiltered {
			continue
		}

		key := listingKey{l.Of, s.name(l.Service), s.name(l.Identity)}
		if known := s.complete[key]; known == nil || l.isUnfiltered() || !known.isUnfiltered() {
			s.complete[key] = l
		}
		for _, service := range l.Names {
			if l.Of == terminatorEntity {
				s.ofService[service] = l
			}
		}
	}
}

// isUnfiltered reports whether the command line shows that there was no filter.
func (l *listing) isUnfiltered() bool { return l.Scope == scopeAll }

func (s *State) name(nameOrID string) string { return cmp.Or(s.names[nameOrID], nameOrID) }

// serviceName returns the name of a service, and reports false if the logs know only its ID. Tables have only names,
// so they cannot show that such a service is absent.
func (s *State) serviceName(service string) (string, bool) {
	if name := s.name(service); name != service || s.isService[name] || s.inventory == nil {
		return name, name != ""
	}
	if e := s.inventory.Find(inventory.Service, service); e != nil {
		return e.Name, e.HasName()
	}
	return service, service != ""
}

// ServiceName returns the name of a service, or its ID if no name is known.
func (s *State) ServiceName(service string) string {
	name, _ := s.serviceName(service)
	return name
}

// IsEmpty reports whether there is no output to answer any question.
func (s *State) IsEmpty() bool {
	return len(s.terminators)+len(s.routers)+len(s.links)+len(s.advice)+len(s.configs)+len(s.complete) == 0
}

// whole returns a complete listing that is not known to be limited, or nil.
func (s *State) whole(of entity) *listing { return s.complete[listingKey{of: of}] }

// ofOwner returns a complete listing of the entities of one service or identity, or nil.
func (s *State) ofOwner(of entity, service, identity string) *listing {
	if service+identity == "" {
		return nil
	}
	return s.complete[listingKey{of, service, identity}]
}

// allTerminatorsOf returns a listing that has every terminator of a service, or nil.
func (s *State) allTerminatorsOf(service string) *listing {
	if whole := s.whole(terminatorEntity); whole != nil && whole.isUnfiltered() {
		return whole
	}
	return s.ofOwner(terminatorEntity, service, "")
}

// routerOf returns the router of a terminator, or nil if it is not listed.
func (s *State) routerOf(t Terminator) *Router { return s.routers[cmp.Or(t.RouterID, t.RouterName)] }

// Terminators returns the listed terminators of a service, which may not be all.
func (s *State) Terminators(service string) []Terminator {
	name, _ := s.serviceName(service)
	return s.terminators[name]
}

// HasTerminator reports whether a service has a terminator.
func (s *State) HasTerminator(service string) Answer {
	name, isName := s.serviceName(service)
	if rows := s.terminators[name]; len(rows) > 0 {
		return proven(true, rows[0].cite())
	}
	if own := s.ofOwner(terminatorEntity, name, ""); own != nil {
		return proven(len(own.Names) > 0, own.cite())
	}
	if all := s.allTerminatorsOf(name); all != nil && (isName || len(all.Names) == 0) {
		return proven(false, all.cite())
	}
	return Answer{}
}

// HasInstance reports whether a service has a terminator with an instance ID, which is "" for a host without one. If
// not, it also returns the IDs that the service has.
func (s *State) HasInstance(service, instance string) (a Answer, others []string) {
	rows := s.Terminators(service)
	var cited []Citation
	for _, t := range rows {
		if t.Instance == nil {
			return Answer{}, nil
		} else if *t.Instance == instance {
			return proven(true, t.cite()), nil
		}
		if !slices.Contains(others, *t.Instance) {
			cited = append(cited, t.cite())
			others = append(others, *t.Instance)
		}
	}

	if len(rows) == 0 || s.allTerminatorsOf(rows[0].ServiceName) == nil {
		return Answer{}, nil
	}
	slices.Sort(others)
	return proven(false, cited...), others
}

// RouterOnline reports whether a router is connected to a controller.
func (s *State) RouterOnline(router string) Answer {
	if r := cmp.Or(s.routers[router], s.routers[s.name(router)]); r != nil {
		return proven(r.Online, r.cite())
	}
	return Answer{}
}

// AnyRouterOnline reports whether the network has an online router. It is unknown if there are no routers at all.
func (s *State) AnyRouterOnline() Answer { return s.anyRouter }

func (s *State) findOnlineRouter(routers []Router) Answer {
	if i := slices.IndexFunc(routers, func(r Router) bool { return r.Online }); i >= 0 {
		return proven(true, routers[i].cite())
	}
	if whole := s.whole(routerEntity); whole != nil && whole.isUnfiltered() && len(whole.Names) > 0 {
		return s.anyOnline(whole, whole.Names)
	}
	return Answer{}
}

// anyOnline reports whether any of some routers in a listing is online.
func (s *State) anyOnline(l *listing, routers []string) Answer {
	var cited []Citation
	for _, name := range routers {
		a := s.RouterOnline(name)
		if a.Truth != logic.No {
			return a
		}
		cited = append(cited, a.Cited...)
	}
	if len(cited) == 0 {
		return proven(false, l.cite())
	}
	return proven(false, cited...)
}

// Linked reports whether a link between two routers is up, whichever of them dialed it.
func (s *State) Linked(a, b string) Answer {
	a, b = s.name(a), s.name(b)
	link := s.links[[2]string{a, b}]
	whole := s.whole(linkEntity)
	var cited Citation
	switch {
	case link != nil:
		cited = Citation{Position: link.Position, Kind: KindLinks,
			Text: fmt.Sprintf("id=%s dialer=%s acceptor=%s up=%t", link.ID, link.Dialer, link.Acceptor, link.Up)}
		if link.Up {
			return proven(true, cited)
		}
	case whole != nil:
		cited = whole.cite()
	}

	// A log may be named differently from its router.
	isRouter := func(name string) bool { return s.routers[name] != nil || s.isLinked[name] }
	if whole != nil && whole.isUnfiltered() && isRouter(a) && isRouter(b) {
		return proven(false, cited)
	}
	return Answer{}
}

// CanDial reports whether a service policy lets an identity dial a service.
func (s *State) CanDial(identity, service string) Answer {
	return s.access(identity, service, func(row *Advice) bool { return row.Dial })
}

// CanBind reports whether a service policy lets an identity host a service.
func (s *State) CanBind(identity, service string) Answer {
	return s.access(identity, service, func(row *Advice) bool { return row.Bind })
}

// HasBinder reports whether a service policy lets any identity host a service.
func (s *State) HasBinder(service string) Answer {
	rows := s.Advice(service)
	if i := slices.IndexFunc(rows, func(row *Advice) bool { return row.Bind }); i >= 0 {
		return proven(true, rows[i].cite())
	}

	service, _ = s.serviceName(service)
	orphan := s.advice[adviceKey("", service)]
	switch {
	case len(rows) == 0 && orphan != nil:
		return proven(false, orphan.cite())
	case len(rows) > 0 && s.HasAllAdvice(service):
		return proven(false, rows[0].cite())
	}
	return Answer{}
}

// HasAllAdvice reports whether the output shows that it has every row of the policy advisor for a service.
func (s *State) HasAllAdvice(service string) bool {
	return s.whole(adviceEntity) != nil || s.ofOwner(adviceEntity, s.ServiceName(service), "") != nil
}

func (s *State) access(identity, service string, allows func(*Advice) bool) Answer {
	if row := s.pair(identity, service); row != nil {
		return proven(allows(row), row.cite())
	}

	identity = s.name(identity)
	service, isName := s.serviceName(service)
	withIdentity := s.byIdentity[identity]
	withService := s.byService[service]
	if row := s.advice[adviceKey(identity, "")]; row != nil && withIdentity == nil {
		return proven(false, row.cite())
	}
	if row := s.advice[adviceKey("", service)]; row != nil && withService == nil {
		return proven(false, row.cite())
	}
	if l := s.ofOwner(adviceEntity, "", identity); l != nil && isName {
		return proven(false, l.cite())
	}
	// Unless some row has the identity, its log may be named differently.
	if l := s.ofOwner(adviceEntity, service, ""); l != nil && isName && withIdentity != nil {
		return proven(false, l.cite())
	}
	return Answer{}
}

// pair returns the policy advisor's row for an identity and a service, or nil.
func (s *State) pair(identity, service string) *Advice {
	service, _ = s.serviceName(service)
	if row := s.advice[adviceKey(s.name(identity), service)]; row != nil && row.isPair() {
		return row
	}
	return nil
}

// Advice returns the policy advisor's rows that pair a service with an identity.
func (s *State) Advice(service string) []*Advice { return s.byService[s.ServiceName(service)] }

// IdentityHasRouter reports whether an edge router policy gives an identity any edge router, online or not.
func (s *State) IdentityHasRouter(identity string) Answer {
	if rows := s.byIdentity[s.name(identity)]; rows != nil {
		row := rows[len(rows)-1]
		return proven(row.identityHasRouter(), row.cite())
	}
	return hasRouter(s.ofOwner(routerEntity, "", s.name(identity)))
}

// ServiceHasRouter reports whether a service edge router policy gives a service any edge router, online or not.
func (s *State) ServiceHasRouter(service string) Answer {
	service, _ = s.serviceName(service)
	if rows := s.byService[service]; rows != nil {
		row := rows[len(rows)-1]
		return proven(row.serviceHasRouter(), row.cite())
	}
	return hasRouter(s.ofOwner(routerEntity, service, ""))
}

func hasRouter(l *listing) Answer {
	if l == nil {
		return Answer{}
	}
	return proven(len(l.Names) > 0, l.cite())
}

// IdentityHasOnlineRouter reports whether any edge router of an identity is online. It is No if it has none.
func (s *State) IdentityHasOnlineRouter(identity string) Answer {
	identity = s.name(identity)
	if l := s.ofOwner(routerEntity, "", identity); l != nil {
		return s.anyOnline(l, l.Names)
	}

	var decisive *Advice // an online router outranks the rows that cover all of the identity's routers
	for _, row := range s.byIdentity[identity] {
		decides := row.sharesOnlineRouter() || row.CommonRouters == row.IdentityRouters
		if decides && (decisive == nil ||
			cmp.Or(decisive.OnlineRouters-row.OnlineRouters, strings.Compare(row.Service, decisive.Service)) < 0) {
			decisive = row
		}
	}
	if decisive != nil {
		return proven(decisive.sharesOnlineRouter(), decisive.cite())
	}

	if a := s.AnyRouterOnline(); a.Truth != logic.Yes {
		return a
	}
	return Answer{}
}

// ShareRouter reports whether an identity and a service have an edge router in common, online or not.
func (s *State) ShareRouter(identity, service string) Answer {
	if row := s.pair(identity, service); row != nil {
		return proven(row.sharesRouter(), row.cite())
	}
	if common, own, other := s.commonRouters(identity, service); own != nil && other != nil {
		return proven(len(common) > 0, own.cite(), other.cite())
	}
	for _, a := range []Answer{s.IdentityHasRouter(identity), s.ServiceHasRouter(service)} {
		if a.Truth == logic.No {
			return a
		}
	}
	return Answer{}
}

// ShareOnlineRouter reports whether an identity and a service have an online edge router in common.
func (s *State) ShareOnlineRouter(identity, service string) Answer {
	if row := s.pair(identity, service); row != nil {
		return proven(row.sharesOnlineRouter(), row.cite())
	}
	if common, own, _ := s.commonRouters(identity, service); len(common) > 0 {
		return s.anyOnline(own, common)
	}
	for _, a := range []Answer{s.ShareRouter(identity, service), s.IdentityHasOnlineRouter(identity)} {
		if a.Truth == logic.No {
			return a
		}
	}
	return Answer{}
}

// commonRouters returns the routers that are in the listings of both an identity and a service, and those listings.
func (s *State) commonRouters(identity, service string) (common []string, own, other *listing) {
	service, _ = s.serviceName(service)
	own = s.ofOwner(routerEntity, "", s.name(identity))
	other = s.ofOwner(routerEntity, service, "")
	if own != nil && other != nil {
		common = slices.DeleteFunc(slices.Clone(own.Names),
			func(r string) bool { return !slices.Contains(other.Names, r) })
	}
	return common, own, other
}

// HasHostConfig reports whether a service has a host.v1 or host.v2 config.
func (s *State) HasHostConfig(service string) Answer {
	if hosts := s.hostConfigs(service); len(hosts) > 0 {
		return proven(true, hosts[0].cite())
	}
	if l := s.ofOwner(configEntity, s.ServiceName(service), ""); l != nil {
		return proven(false, l.cite())
	}
	return Answer{}
}

// AllowsPort reports whether each host config of a service that forwards the dialed port allows this one.
func (s *State) AllowsPort(service string, port int) (a Answer) {
	for _, host := range s.hostConfigs(service) {
		if host.ForwardsPort && a.Truth != logic.No {
			a = proven(host.hasPort(port), host.cite())
		}
	}
	return a
}

func (s *State) hostConfigs(service string) []*ServiceConfig {
	return slices.DeleteFunc(slices.Clone(s.configs[s.ServiceName(service)]),
		func(c *ServiceConfig) bool { return c.Service == "" || c.Type == interceptV1 })
}
