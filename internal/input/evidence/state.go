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

// LiveNetwork answers questions about the network at the time when the user ran the ziti CLI, which the output does not
// show. An argument is a name, or an ID that the lists or the logs pair with one. The zero value knows nothing.
type LiveNetwork struct {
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

func newState(set *Set, inv *inventory.Inventory) *LiveNetwork {
	n := &LiveNetwork{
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
			n.names[pair.ID] = pair.Name
		}
	}

	for _, t := range set.terminators.Rows {
		n.terminators[t.ServiceName] = append(n.terminators[t.ServiceName], t)
		n.names[t.ServiceID] = t.ServiceName
		n.isService[t.ServiceName] = true
	}

	for i := range set.routers.Rows {
		r := &set.routers.Rows[i]
		n.routers[r.ID] = r
		n.routers[r.Name] = r
		n.names[r.ID] = r.Name
	}

	for i := range set.links.Rows {
		l := &set.links.Rows[i]
		n.isLinked[l.Dialer] = true
		n.isLinked[l.Acceptor] = true
		if known := n.links[[2]string{l.Dialer, l.Acceptor}]; known == nil || !known.Up {
			n.links[[2]string{l.Dialer, l.Acceptor}] = l
			n.links[[2]string{l.Acceptor, l.Dialer}] = l
		}
	}

	delete(n.names, "")
	for i, c := range set.serviceConfigs {
		n.configs[n.name(c.Service)] = append(n.configs[n.name(c.Service)], &set.serviceConfigs[i])
	}

	n.indexAdvice(slices.Clone(set.advice.Rows))
	n.indexListings(set)
	n.anyRouter = n.findOnlineRouter(set.routers.Rows)
	return n
}

func (n *LiveNetwork) indexAdvice(rows []Advice) {
	slices.SortStableFunc(rows, func(a, b Advice) int {
		return cmp.Or(strings.Compare(a.Source, b.Source), a.Line-b.Line)
	})
	for i := range rows {
		row := &rows[i]
		n.advice[adviceKey(row.Identity, row.Service)] = row
		n.isService[row.Service] = true
		if row.isPair() {
			n.byIdentity[row.Identity] = append(n.byIdentity[row.Identity], row)
			n.byService[row.Service] = append(n.byService[row.Service], row)
		}
	}
}

func (n *LiveNetwork) indexListings(set *Set) {
	for i := range set.listings.Rows {
		l := &set.listings.Rows[i]
		if l.Scope == scopeUnstated && set.inCollection(l.Source) { // "zlog collect" uses no filter
			l.Scope = scopeAll
		}
		if !l.Complete || l.Scope == scopeFiltered {
			continue
		}

		key := listingKey{l.Of, n.name(l.Service), n.name(l.Identity)}
		if known := n.complete[key]; known == nil || l.isUnfiltered() || !known.isUnfiltered() {
			n.complete[key] = l
		}
		for _, service := range l.Names {
			if l.Of == terminatorEntity {
				n.ofService[service] = l
			}
		}
	}
}

// isUnfiltered reports whether the command line shows that there was no filter.
func (l *listing) isUnfiltered() bool { return l.Scope == scopeAll }

func (n *LiveNetwork) name(nameOrID string) string { return cmp.Or(n.names[nameOrID], nameOrID) }

// serviceName returns the name of a service, and reports false if the logs know only its ID. Tables have only names,
// so they cannot show that such a service is absent.
func (n *LiveNetwork) serviceName(service string) (string, bool) {
	if name := n.name(service); name != service || n.isService[name] || n.inventory == nil {
		return name, name != ""
	}
	if e := n.inventory.Find(inventory.Service, service); e != nil {
		return e.Name, e.HasName()
	}
	return service, service != ""
}

// ServiceName returns the name of a service, or its ID if no name is known.
func (n *LiveNetwork) ServiceName(service string) string {
	name, _ := n.serviceName(service)
	return name
}

// IsEmpty reports whether there is no output to answer any question.
func (n *LiveNetwork) IsEmpty() bool {
	return len(n.terminators)+len(n.routers)+len(n.links)+len(n.advice)+len(n.configs)+len(n.complete) == 0
}

// whole returns a complete listing that is not known to be limited, or nil.
func (n *LiveNetwork) whole(of entity) *listing { return n.complete[listingKey{of: of}] }

// ofOwner returns a complete listing of the entities of one service or identity, or nil.
func (n *LiveNetwork) ofOwner(of entity, service, identity string) *listing {
	if service+identity == "" {
		return nil
	}
	return n.complete[listingKey{of, service, identity}]
}

// allTerminatorsOf returns a listing that has every terminator of a service, or nil.
func (n *LiveNetwork) allTerminatorsOf(service string) *listing {
	if whole := n.whole(terminatorEntity); whole != nil && whole.isUnfiltered() {
		return whole
	}
	return n.ofOwner(terminatorEntity, service, "")
}

// routerOf returns the router of a terminator, or nil if it is not listed.
func (n *LiveNetwork) routerOf(t Terminator) *Router {
	return n.routers[cmp.Or(t.RouterID, t.RouterName)]
}

// Terminators returns the listed terminators of a service, which may not be all.
func (n *LiveNetwork) Terminators(service string) []Terminator {
	name, _ := n.serviceName(service)
	return n.terminators[name]
}

// HasTerminator reports whether a service has a terminator.
func (n *LiveNetwork) HasTerminator(service string) Answer {
	name, isName := n.serviceName(service)
	if rows := n.terminators[name]; len(rows) > 0 {
		return proven(true, rows[0].cite())
	}
	if own := n.ofOwner(terminatorEntity, name, ""); own != nil {
		return proven(len(own.Names) > 0, own.cite())
	}
	if all := n.allTerminatorsOf(name); all != nil && (isName || len(all.Names) == 0) {
		return proven(false, all.cite())
	}
	return Answer{}
}

// HasInstance reports whether a service has a terminator with an instance ID, which is "" for a host without one. If
// not, it also returns the IDs that the service has.
func (n *LiveNetwork) HasInstance(service, instance string) (a Answer, others []string) {
	rows := n.Terminators(service)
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

	if len(rows) == 0 || n.allTerminatorsOf(rows[0].ServiceName) == nil {
		return Answer{}, nil
	}
	slices.Sort(others)
	return proven(false, cited...), others
}

// RouterOnline reports whether a router is connected to a controller.
func (n *LiveNetwork) RouterOnline(router string) Answer {
	if r := cmp.Or(n.routers[router], n.routers[n.name(router)]); r != nil {
		return proven(r.Online, r.cite())
	}
	return Answer{}
}

// AnyRouterOnline reports whether the network has an online router. It is unknown if there are no routers at all.
func (n *LiveNetwork) AnyRouterOnline() Answer { return n.anyRouter }

func (n *LiveNetwork) findOnlineRouter(routers []Router) Answer {
	if i := slices.IndexFunc(routers, func(r Router) bool { return r.Online }); i >= 0 {
		return proven(true, routers[i].cite())
	}
	if whole := n.whole(routerEntity); whole != nil && whole.isUnfiltered() && len(whole.Names) > 0 {
		return n.anyOnline(whole, whole.Names)
	}
	return Answer{}
}

// anyOnline reports whether any of some routers in a listing is online.
func (n *LiveNetwork) anyOnline(l *listing, routers []string) Answer {
	var cited []Citation
	for _, name := range routers {
		a := n.RouterOnline(name)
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
func (n *LiveNetwork) Linked(a, b string) Answer {
	a, b = n.name(a), n.name(b)
	link := n.links[[2]string{a, b}]
	whole := n.whole(linkEntity)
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
	isRouter := func(name string) bool { return n.routers[name] != nil || n.isLinked[name] }
	if whole != nil && whole.isUnfiltered() && isRouter(a) && isRouter(b) {
		return proven(false, cited)
	}
	return Answer{}
}

// CanDial reports whether a service policy lets an identity dial a service.
func (n *LiveNetwork) CanDial(identity, service string) Answer {
	return n.access(identity, service, func(row *Advice) bool { return row.Dial })
}

// CanBind reports whether a service policy lets an identity host a service.
func (n *LiveNetwork) CanBind(identity, service string) Answer {
	return n.access(identity, service, func(row *Advice) bool { return row.Bind })
}

// HasBinder reports whether a service policy lets any identity host a service.
func (n *LiveNetwork) HasBinder(service string) Answer {
	rows := n.Advice(service)
	if i := slices.IndexFunc(rows, func(row *Advice) bool { return row.Bind }); i >= 0 {
		return proven(true, rows[i].cite())
	}

	service, _ = n.serviceName(service)
	orphan := n.advice[adviceKey("", service)]
	switch {
	case len(rows) == 0 && orphan != nil:
		return proven(false, orphan.cite())
	case len(rows) > 0 && n.HasAllAdvice(service):
		return proven(false, rows[0].cite())
	}
	return Answer{}
}

// HasAllAdvice reports whether the output shows that it has every row of the policy advisor for a service.
func (n *LiveNetwork) HasAllAdvice(service string) bool {
	return n.whole(adviceEntity) != nil || n.ofOwner(adviceEntity, n.ServiceName(service), "") != nil
}

func (n *LiveNetwork) access(identity, service string, allows func(*Advice) bool) Answer {
	if row := n.pair(identity, service); row != nil {
		return proven(allows(row), row.cite())
	}

	identity = n.name(identity)
	service, isName := n.serviceName(service)
	withIdentity := n.byIdentity[identity]
	withService := n.byService[service]
	if row := n.advice[adviceKey(identity, "")]; row != nil && withIdentity == nil {
		return proven(false, row.cite())
	}
	if row := n.advice[adviceKey("", service)]; row != nil && withService == nil {
		return proven(false, row.cite())
	}
	if l := n.ofOwner(adviceEntity, "", identity); l != nil && isName {
		return proven(false, l.cite())
	}
	// Unless some row has the identity, its log may be named differently.
	if l := n.ofOwner(adviceEntity, service, ""); l != nil && isName && withIdentity != nil {
		return proven(false, l.cite())
	}
	return Answer{}
}

// pair returns the policy advisor's row for an identity and a service, or nil.
func (n *LiveNetwork) pair(identity, service string) *Advice {
	service, _ = n.serviceName(service)
	if row := n.advice[adviceKey(n.name(identity), service)]; row != nil && row.isPair() {
		return row
	}
	return nil
}

// Advice returns the policy advisor's rows that pair a service with an identity.
func (n *LiveNetwork) Advice(service string) []*Advice { return n.byService[n.ServiceName(service)] }

// IdentityHasRouter reports whether an edge router policy gives an identity any edge router, online or not.
func (n *LiveNetwork) IdentityHasRouter(identity string) Answer {
	if rows := n.byIdentity[n.name(identity)]; rows != nil {
		row := rows[len(rows)-1]
		return proven(row.identityHasRouter(), row.cite())
	}
	return hasRouter(n.ofOwner(routerEntity, "", n.name(identity)))
}

// ServiceHasRouter reports whether a service edge router policy gives a service any edge router, online or not.
func (n *LiveNetwork) ServiceHasRouter(service string) Answer {
	service, _ = n.serviceName(service)
	if rows := n.byService[service]; rows != nil {
		row := rows[len(rows)-1]
		return proven(row.serviceHasRouter(), row.cite())
	}
	return hasRouter(n.ofOwner(routerEntity, service, ""))
}

func hasRouter(l *listing) Answer {
	if l == nil {
		return Answer{}
	}
	return proven(len(l.Names) > 0, l.cite())
}

// IdentityHasOnlineRouter reports whether any edge router of an identity is online. It is No if it has none.
func (n *LiveNetwork) IdentityHasOnlineRouter(identity string) Answer {
	identity = n.name(identity)
	if l := n.ofOwner(routerEntity, "", identity); l != nil {
		return n.anyOnline(l, l.Names)
	}

	var decisive *Advice // an online router outranks the rows that cover all of the identity's routers
	for _, row := range n.byIdentity[identity] {
		decides := row.sharesOnlineRouter() || row.CommonRouters == row.IdentityRouters
		if decides && (decisive == nil ||
			cmp.Or(decisive.OnlineRouters-row.OnlineRouters, strings.Compare(row.Service, decisive.Service)) < 0) {
			decisive = row
		}
	}
	if decisive != nil {
		return proven(decisive.sharesOnlineRouter(), decisive.cite())
	}

	if a := n.AnyRouterOnline(); a.Truth != logic.Yes {
		return a
	}
	return Answer{}
}

// ShareRouter reports whether an identity and a service have an edge router in common, online or not.
func (n *LiveNetwork) ShareRouter(identity, service string) Answer {
	if row := n.pair(identity, service); row != nil {
		return proven(row.sharesRouter(), row.cite())
	}
	if common, own, other := n.commonRouters(identity, service); own != nil && other != nil {
		return proven(len(common) > 0, own.cite(), other.cite())
	}
	for _, a := range []Answer{n.IdentityHasRouter(identity), n.ServiceHasRouter(service)} {
		if a.Truth == logic.No {
			return a
		}
	}
	return Answer{}
}

// ShareOnlineRouter reports whether an identity and a service have an online edge router in common.
func (n *LiveNetwork) ShareOnlineRouter(identity, service string) Answer {
	if row := n.pair(identity, service); row != nil {
		return proven(row.sharesOnlineRouter(), row.cite())
	}
	if common, own, _ := n.commonRouters(identity, service); len(common) > 0 {
		return n.anyOnline(own, common)
	}
	for _, a := range []Answer{n.ShareRouter(identity, service), n.IdentityHasOnlineRouter(identity)} {
		if a.Truth == logic.No {
			return a
		}
	}
	return Answer{}
}

// commonRouters returns the routers that are in the listings of both an identity and a service, and those listings.
func (n *LiveNetwork) commonRouters(identity, service string) (common []string, own, other *listing) {
	service, _ = n.serviceName(service)
	own = n.ofOwner(routerEntity, "", n.name(identity))
	other = n.ofOwner(routerEntity, service, "")
	if own != nil && other != nil {
		common = slices.DeleteFunc(slices.Clone(own.Names),
			func(r string) bool { return !slices.Contains(other.Names, r) })
	}
	return common, own, other
}

// HasHostConfig reports whether a service has a host.v1 or host.v2 config.
func (n *LiveNetwork) HasHostConfig(service string) Answer {
	if hosts := n.hostConfigs(service); len(hosts) > 0 {
		return proven(true, hosts[0].cite())
	}
	if l := n.ofOwner(configEntity, n.ServiceName(service), ""); l != nil {
		return proven(false, l.cite())
	}
	return Answer{}
}

// AllowsPort reports whether each host config of a service that forwards the dialed port allows this one.
func (n *LiveNetwork) AllowsPort(service string, port int) (a Answer) {
	for _, host := range n.hostConfigs(service) {
		if host.ForwardsPort && a.Truth != logic.No {
			a = proven(host.hasPort(port), host.cite())
		}
	}
	return a
}

func (n *LiveNetwork) hostConfigs(service string) []*ServiceConfig {
	return slices.DeleteFunc(slices.Clone(n.configs[n.ServiceName(service)]),
		func(c *ServiceConfig) bool { return c.Service == "" || c.Type == interceptV1 })
}
