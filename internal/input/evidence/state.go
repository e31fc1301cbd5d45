package evidence

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"zlog/internal/base/logic"
	"zlog/internal/input/inventory"
)

// Answer is what the output of the ziti CLI says about one question.
type Answer struct {
	Truth logic.Truth
	// Presumed replaces an Unknown if one assumes that the user ran the command for the subject of the question, and
	// gave all of its output. Without its command line, an empty table could be that of any service.
	Presumed logic.Truth
	Cited    []Citation // for Truth or Presumed
}

func proven(holds bool, cited ...Citation) Answer {
	if holds {
		return Answer{Truth: logic.Yes, Cited: cited}
	}
	return Answer{Truth: logic.No, Cited: cited}
}

// Likely returns the truth or, if that is unknown, what is presumed.
func (a Answer) Likely() logic.Truth { return cmp.Or(a.Truth, a.Presumed) }

func (a Answer) presumed() Answer {
	return Answer{Presumed: a.Likely(), Cited: a.Cited}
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
	advice      map[string]*Advice // by adviceKey
	byIdentity  map[string]*Advice // the last pair with the identity
	byService   map[string]*Advice
	configs     []ServiceConfig
	complete    map[listingKey]*listing // the last such listing
	askedAbout  map[string]bool         // the identities whose rows the policy advisor was asked for
	ofService   map[string]*listing     // by service: a complete listing that has its terminators
}

type listingKey struct {
	of                entity
	service, identity string
}

func newState(set *Set, inv *inventory.Inventory) *State {
	s := &State{
		inventory: inv, names: map[string]string{}, isService: map[string]bool{},
		terminators: map[string][]Terminator{}, routers: map[string]*Router{}, links: map[[2]string]*Link{},
		isLinked: map[string]bool{}, advice: map[string]*Advice{}, byIdentity: map[string]*Advice{},
		byService: map[string]*Advice{}, configs: set.serviceConfigs,
		complete: map[listingKey]*listing{}, ofService: map[string]*listing{}, askedAbout: map[string]bool{},
	}
	if inv != nil {
		for _, pair := range inv.Pairs() {
			s.names[pair.ID] = pair.Name
		}
	}
	for _, t := range set.terminators.Rows {
		s.terminators[t.ServiceName] = append(s.terminators[t.ServiceName], t)
		s.names[t.ServiceID], s.isService[t.ServiceName] = t.ServiceName, true
	}
	for i := range set.routers.Rows {
		r := &set.routers.Rows[i]
		s.routers[r.ID], s.routers[r.Name], s.names[r.ID] = r, r, r.Name
	}
	for i := range set.links.Rows {
		l := &set.links.Rows[i]
		s.isLinked[l.Dialer], s.isLinked[l.Acceptor] = true, true
		if known := s.links[[2]string{l.Dialer, l.Acceptor}]; known == nil || !known.Up {
			s.links[[2]string{l.Dialer, l.Acceptor}], s.links[[2]string{l.Acceptor, l.Dialer}] = l, l
		}
	}
	for i := range set.advice.Rows {
		row := &set.advice.Rows[i]
		s.advice[adviceKey(row.Identity, row.Service)], s.isService[row.Service] = row, true
		if row.isPair() {
			s.byIdentity[row.Identity], s.byService[row.Service] = row, row
		}
	}
	delete(s.names, "")
	s.indexListings(set)
	return s
}

func (s *State) indexListings(set *Set) {
	for i := range set.listings.Rows {
		l := &set.listings.Rows[i]
		if l.Scope == scopeUnstated && set.inCollection(l.Source) { // "zlog collect" uses no filter
			l.Scope = scopeAll
		}
		if l.Of == adviceEntity && l.Identity != "" {
			s.askedAbout[l.Identity] = true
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

// isUnfiltered reports whether the command had no filter. A list of several services was not filtered by service.
func (l *listing) isUnfiltered() bool {
	return l.Scope == scopeAll || l.Scope == scopeUnstated && l.Of == terminatorEntity && len(l.Names) > 1
}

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
	return cmp.Or(s.ofOwner(terminatorEntity, service, ""), s.ofService[service])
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
	switch whole := s.whole(terminatorEntity); {
	case whole == nil:
	case whole.isUnfiltered() && (isName || len(whole.Names) == 0):
		return proven(false, whole.cite())
	case len(whole.Names) == 0 || isName:
		return proven(false, whole.cite()).presumed()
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
			cited, others = append(cited, t.cite()), append(others, *t.Instance)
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

// AnyRouterOnline reports whether the network has an online router.
func (s *State) AnyRouterOnline() Answer {
	var online *Router
	for _, r := range s.routers {
		if r.Online && (online == nil || r.ID < online.ID) {
			online = r
		}
	}
	whole := s.whole(routerEntity)
	switch {
	case online != nil:
		return proven(true, online.cite())
	case whole == nil:
		return Answer{}
	case whole.isUnfiltered():
		return s.anyOnline(whole, whole.Names)
	}
	return s.anyOnline(whole, whole.Names).presumed()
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
	link, whole := s.links[[2]string{a, b}], s.whole(linkEntity)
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
	switch {
	case whole == nil:
		return Answer{}
	case whole.isUnfiltered() && isRouter(a) && isRouter(b):
		return proven(false, cited)
	}
	return proven(false, cited).presumed()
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
	if i := slices.IndexFunc(rows, func(row Advice) bool { return row.Bind }); i >= 0 {
		return proven(true, rows[i].cite())
	}
	service, _ = s.serviceName(service)
	orphan := s.advice[adviceKey("", service)]
	switch {
	case len(rows) == 0 && orphan != nil:
		return proven(false, orphan.cite())
	case len(rows) == 0:
		return Answer{}
	case s.ofOwner(adviceEntity, service, "") != nil:
		return proven(false, rows[0].cite())
	case len(s.askedAbout) == 1: // the rows of one identity say nothing about the others
		return Answer{}
	}
	return proven(false, rows[0].cite()).presumed()
}

// AdvisedServices returns the services that the policy advisor pairs with an identity, in order.
func (s *State) AdvisedServices() []string { return slices.Sorted(maps.Keys(s.byService)) }

func (s *State) access(identity, service string, allows func(*Advice) bool) Answer {
	if row := s.pair(identity, service); row != nil {
		return proven(allows(row), row.cite())
	}
	identity = s.name(identity)
	service, isName := s.serviceName(service)
	withIdentity, withService := s.byIdentity[identity], s.byService[service]
	if row := s.advice[adviceKey(identity, "")]; row != nil && withIdentity == nil {
		return proven(false, row.cite())
	}
	if row := s.advice[adviceKey("", service)]; row != nil && withService == nil {
		return proven(false, row.cite())
	}
	if l := s.ofOwner(adviceEntity, "", identity); l != nil && isName {
		return proven(false, l.cite())
	}
	switch l := s.ofOwner(adviceEntity, service, ""); {
	case identity == "" || !isName:
	case l != nil && withIdentity != nil: // otherwise, the log may be named differently from its identity
		return proven(false, l.cite())
	case withIdentity != nil || withService != nil:
		return proven(false, cmp.Or(withIdentity, withService).cite()).presumed()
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

// Advice returns the policy advisor's rows that pair a service with an identity, in order of identity.
func (s *State) Advice(service string) (rows []Advice) {
	service, _ = s.serviceName(service)
	for _, row := range s.advice {
		if row.isPair() && row.Service == service {
			rows = append(rows, *row)
		}
	}
	slices.SortFunc(rows, func(a, b Advice) int { return strings.Compare(a.Identity, b.Identity) })
	return rows
}

// IdentityHasRouter reports whether an edge router policy gives an identity any edge router, online or not.
func (s *State) IdentityHasRouter(identity string) Answer {
	if row := s.byIdentity[s.name(identity)]; row != nil {
		return proven(row.identityHasRouter(), row.cite())
	}
	return hasRouter(s.ofOwner(routerEntity, "", s.name(identity)))
}

// ServiceHasRouter reports whether a service edge router policy gives a service any edge router, online or not.
func (s *State) ServiceHasRouter(service string) Answer {
	service, _ = s.serviceName(service)
	if row := s.byService[service]; row != nil {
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
	for _, row := range s.advice {
		decides := row.sharesOnlineRouter() || row.CommonRouters == row.IdentityRouters
		if row.isPair() && row.Identity == identity && decides && (decisive == nil ||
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
	own, other = s.ofOwner(routerEntity, "", s.name(identity)), s.ofOwner(routerEntity, service, "")
	if own != nil && other != nil {
		common = slices.DeleteFunc(slices.Clone(own.Names),
			func(r string) bool { return !slices.Contains(other.Names, r) })
	}
	return common, own, other
}

// HostConfig returns the host.v1 config of a service, and reports whether it has one.
func (s *State) HostConfig(service string) (*ServiceConfig, Answer) { return s.config(service, hostV1) }

// InterceptConfig returns the intercept.v1 config of a service, and reports whether it has one.
func (s *State) InterceptConfig(service string) (*ServiceConfig, Answer) {
	return s.config(service, interceptV1)
}

// AllowsInterceptedPorts reports whether a host.v1 that forwards the dialed port allows all ports of the service's
// intercept.v1, and returns the ranges that it does not allow.
func (s *State) AllowsInterceptedPorts(service string) (a Answer, rejected []string) {
	host, hasHost := s.HostConfig(service)
	intercept, hasIntercept := s.InterceptConfig(service)
	if host == nil || intercept == nil || !host.ForwardsPort {
		return Answer{}, nil
	}
	for _, r := range withoutPorts(intercept.Ports, host.Ports) {
		rejected = append(rejected, r.String())
	}
	a = proven(len(rejected) == 0, intercept.cite(), host.cite())
	if hasHost.Truth != logic.Yes || hasIntercept.Truth != logic.Yes {
		a = a.presumed()
	}
	return a, rejected
}

// config presumes that a config without a command line is the service's, if it is the only one of its type.
func (s *State) config(service, configType string) (*ServiceConfig, Answer) {
	service, _ = s.serviceName(service)
	var unowned []*ServiceConfig
	for i := range slices.Backward(s.configs) {
		switch c := &s.configs[i]; {
		case c.Type != configType:
		case c.Service == "":
			unowned = append(unowned, c)
		case s.name(c.Service) == service:
			return c, proven(true, c.cite())
		}
	}
	if l := s.ofOwner(configEntity, service, ""); l != nil {
		return nil, proven(false, l.cite())
	}
	if len(unowned) == 1 {
		return unowned[0], proven(true, unowned[0].cite()).presumed()
	}
	if l := s.whole(configEntity); l != nil && len(unowned) == 0 {
		return nil, proven(false, l.cite()).presumed()
	}
	return nil, Answer{}
}
