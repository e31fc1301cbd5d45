package evidence

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"zlog/internal/base/logic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
)

// checkFingerprints compares each router's client certificate with the one that the controller has enrolled.
func (r *Report) checkFingerprints() {
	clients := map[string][]*Certificate{} // by router ID
	nodes := map[string]*Node{}
	for _, n := range r.Nodes {
		if leaf := n.Identities[0].Client.leaf(); leaf != nil && n.Kind == diagnosis.Router {
			clients[n.ID] = append(clients[n.ID], leaf)
			nodes[n.ID] = n
		}
	}

	for _, file := range r.set.certificates {
		// Without a configuration, a client certificate is recognized by having no DNS or IP SANs.
		leaf := leafOf(file.Certificates)
		isUnusedClient := !file.Used && !leaf.CA && len(leaf.Hosts) == 0
		if isUnusedClient && nodes[leaf.CommonName] == nil {
			clients[leaf.CommonName] = append(clients[leaf.CommonName], leaf)
		}
	}

	for _, router := range r.set.routers.Rows {
		leaves := clients[router.ID]
		if len(leaves) == 0 || len(router.Fingerprints) == 0 {
			continue
		}

		name := router.Name
		if n := nodes[router.ID]; n != nil {
			name = n.Name
		}
		o := Outcome{Check: Fingerprint, Nodes: []string{name}, Mentions: []string{router.ID, router.Name},
			Cited: []Citation{
				citeCertificate(leaves[0], name, "SHA-1 fingerprint="+leaves[0].Fingerprint),
				{router.Position, KindRouters, name, "id=" + router.ID + " fingerprint=" + router.Fingerprints[0]},
			}}

		if !slices.ContainsFunc(leaves,
			func(c *Certificate) bool { return slices.Contains(router.Fingerprints, c.Fingerprint) }) {
			o.fail("node", name, "router", router.Name, "id", router.ID, "file", leaves[0].baseFileName())
		}
		r.add(o)
	}
}

// maxNamedServices is how many services one outcome names and cites.
const maxNamedServices = 5

// checkOfflineTerminators finds services whose terminators are all on offline routers. Services that depend on the same
// routers share an outcome. A router that is not listed may be an online transit router.
func (r *Report) checkOfflineTerminators() {
	stranded := map[string][]Terminator{} // one terminator of each service, by the IDs of the service's routers
	for service, terminators := range r.State.terminators {
		if r.State.ofService[service] == nil {
			continue
		}

		var ids []string
		for _, t := range terminators {
			router := r.State.routerOf(t)
			if router == nil || router.Online {
				ids = nil
				break
			}
			ids = append(ids, router.ID)
		}

		slices.Sort(ids)
		if len(ids) > 0 {
			key := strings.Join(slices.Compact(ids), "\x00")
			stranded[key] = append(stranded[key], terminators[0])
		}
	}

	for _, key := range slices.Sorted(maps.Keys(stranded)) {
		r.add(r.offlineRoutersOutcome(strings.Split(key, "\x00"), stranded[key]))
	}
}

func (r *Report) offlineRouters() (names []string) {
	for _, router := range r.set.routers.Rows {
		if !router.Online {
			names = append(names, router.Name)
		}
	}
	return names
}

// checkAllRoutersOffline reports a complete list without an online router, unless another check says more. A list that
// may have a filter counts only without logs, when it is what the user asks about.
func (r *Report) checkAllRoutersOffline() {
	list := r.State.whole(routerEntity)
	if list == nil || len(list.Names) == 0 || r.Failure(OfflineRouters) != nil || r.Failure(Fingerprint) != nil {
		return
	}

	hasLogs := len(r.logs.Nodes) > 0 || !r.logs.End.IsZero()
	if !list.isUnfiltered() && (hasLogs || r.State.AnyRouterOnline().Truth == logic.Yes) {
		return
	}

	if a := r.State.anyOnline(list, list.Names); a.Truth == logic.No {
		o := Outcome{Check: AllRoutersOffline, Nodes: list.Names, Mentions: list.Names, Cited: a.Cited}
		o.Lists = map[string][]string{"routers": list.Names}
		o.fail("routers", textutil.AndAtMost(list.Names, maxCitedNames, "others"))
		r.add(o)
	}
}

// checkEmptyTerminatorLists reports each service whose own list of terminators is empty, unless another check has found
// what may be the cause. Logs show whether anything depends on the service, so beside them the list is only evidence.
func (r *Report) checkEmptyTerminatorLists() {
	if len(r.logs.Nodes) > 0 || slices.ContainsFunc(r.Outcomes, func(o Outcome) bool { return o.Failed }) {
		return
	}

	for i := range r.set.listings.Rows {
		l := &r.set.listings.Rows[i]
		service := r.State.name(l.Service)
		if l != r.State.ofOwner(terminatorEntity, service, "") {
			continue
		}
		if a := r.State.HasTerminator(service); a.Truth == logic.No {
			o := Outcome{Check: NoTerminatorListed, Nodes: []string{service}, Cited: a.Cited}
			o.Mentions = o.Nodes
			o.fail("service", service)
			r.add(o)
		}
	}
}

// skipIncompleteLists records where a missing list or page kept the checks on routers from running. A list that could
// not have changed their outcome is not missed.
func (r *Report) skipIncompleteLists() {
	s := r.set
	terminators := s.firstListing(terminatorEntity)
	routers := s.firstListing(routerEntity)
	someTerminators := s.partialListing(terminatorEntity)
	someRouters := s.partialListing(routerEntity)
	offline := slices.IndexFunc(s.routers.Rows, func(router Router) bool { return !router.Online })
	mayHaveOfflineRouter := offline >= 0 || someRouters != nil
	mayNeedUnlistedTerminator := mayHaveOfflineRouter || len(s.terminators.Rows) == 0

	switch {
	case s.hasEmptyList && (routers == nil || terminators == nil): // the empty list may be the missing one
	case r.Failure(AllRoutersOffline) != nil:
	case routers == nil && len(s.terminators.Rows) > 0:
		r.skip(s.terminators.Rows[0].Source, RoutersMissing)
	case terminators == nil && offline >= 0:
		r.skip(s.routers.Rows[offline].Source, TerminatorsMissing, r.offlineRouters()...)
	case someTerminators != nil && mayNeedUnlistedTerminator:
		r.skip(someTerminators.Source, ListIncomplete)
	}

	if someLinks := s.partialListing(linkEntity); someLinks != nil {
		r.skip(someLinks.Source, ListIncomplete)
	}

	isUnlistedRouter := func(n *Node) bool {
		_, listed := s.routers.get(n.ID)
		return n.Kind == diagnosis.Router && n.ID != "" && !listed
	}
	mayNeedUnlistedRouter := someTerminators != nil || len(s.routers.Rows) == 0 ||
		slices.ContainsFunc(s.terminators.Rows, func(t Terminator) bool { return r.State.routerOf(t) == nil }) ||
		slices.ContainsFunc(r.Nodes, isUnlistedRouter)
	if someRouters != nil && mayNeedUnlistedRouter {
		r.skip(someRouters.Source, ListIncomplete)
	}
}

// skipWhatNeedsLogs notes the output that is a problem only if the logs show that something depends on it.
func (r *Report) skipWhatNeedsLogs() {
	s := r.set
	isDown := func(l Link) bool { return !r.State.links[[2]string{l.Dialer, l.Acceptor}].Up }
	if i := slices.IndexFunc(s.links.Rows, isDown); i >= 0 {
		r.skip(s.links.Rows[i].Source, LinkDown, s.links.Rows[i].Dialer, s.links.Rows[i].Acceptor)
	}

	if len(r.logs.Nodes) > 0 {
		return
	}
	for _, l := range s.listings.Rows {
		isReported := l.Service != "" && r.Failure(NoTerminatorListed) != nil
		if l.Of == terminatorEntity && l.Complete && len(l.Names) == 0 && !isReported {
			r.skip(l.Source, NoTerminators, l.Service)
		}
	}
	if len(s.serviceConfigs) > 0 {
		r.skip(s.serviceConfigs[0].Source, ConfigNeedsLogs)
	}
}

func (t Terminator) cite() Citation {
	text := fmt.Sprintf("id=%s service=%s router=%s", t.ID, t.ServiceName, t.RouterName)
	if t.Instance != nil && *t.Instance != "" {
		text += " instance=" + *t.Instance
	}
	return Citation{t.Position, KindTerminators, t.RouterName, text}
}

func (r *Router) cite() Citation {
	return Citation{r.Position, KindRouters, r.Name, "name=" + r.Name + " isOnline=" + strconv.FormatBool(r.Online)}
}

func (r *Report) offlineRoutersOutcome(routerIDs []string, terminators []Terminator) Outcome {
	o := Outcome{Check: OfflineRouters}
	for _, id := range routerIDs {
		router, _ := r.set.routers.get(id)
		o.Nodes = append(o.Nodes, router.Name)
		o.Mentions = append(o.Mentions, id, router.Name)
		o.Cited = append(o.Cited, router.cite())
	}

	slices.SortFunc(terminators, func(a, b Terminator) int { return strings.Compare(a.ServiceName, b.ServiceName) })
	var services []string
	for i, t := range terminators {
		o.Mentions = append(o.Mentions, t.ServiceID, t.ServiceName)
		if i < maxNamedServices {
			services = append(services, t.ServiceName)
			o.Cited = append(o.Cited, t.cite())
		}
	}
	if more := len(terminators) - len(services); more > 0 {
		services = append(services, textutil.Count(more, "other service", "other services"))
	}

	mayHaveOthers := func(t Terminator) bool { return r.State.allTerminatorsOf(t.ServiceName) == nil }
	o.addValues("unfiltered", strconv.FormatBool(!slices.ContainsFunc(terminators, mayHaveOthers)))
	o.fail("node", o.Nodes[0], "routers", textutil.And(o.Nodes), "router-count", strconv.Itoa(len(o.Nodes)),
		"services", textutil.And(services))
	return o
}
