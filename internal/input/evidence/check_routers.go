package evidence

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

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
	if !r.set.terminators.hasAllRows() {
		return
	}
	byService := map[string][]Terminator{}
	for _, t := range r.set.terminators.Rows {
		byService[t.ServiceID] = append(byService[t.ServiceID], t)
	}
	stranded := map[string][]Terminator{} // one terminator of each service, by the IDs of the service's routers
	for _, terminators := range byService {
		var ids []string
		for _, t := range terminators {
			if router, listed := r.set.routers.get(t.RouterID); !listed || router.Online {
				ids = nil
				break
			}
			ids = append(ids, t.RouterID)
		}
		if slices.Sort(ids); len(ids) > 0 {
			key := strings.Join(slices.Compact(ids), "\x00")
			stranded[key] = append(stranded[key], terminators[0])
		}
	}
	for _, key := range slices.Sorted(maps.Keys(stranded)) {
		r.add(r.offlineRoutersOutcome(strings.Split(key, "\x00"), stranded[key]))
	}
}

// skipIncompleteLists records where a missing list or page kept the checks on routers from running. A list that could
// not have changed their outcome is not missed.
func (r *Report) skipIncompleteLists() {
	terminators := &r.set.terminators
	routers := &r.set.routers
	unlisted := func(id string) bool { _, listed := routers.get(id); return id != "" && !listed }
	offline := slices.IndexFunc(routers.Rows, func(router Router) bool { return !router.Online })
	terminatorsPartial := len(terminators.Rows) > 0 && !terminators.hasAllRows()
	switch {
	case r.set.hasEmptyList && (len(routers.Rows) == 0 || len(terminators.Rows) == 0): // it may be the missing one
	case len(routers.Rows) == 0 && len(terminators.Rows) > 0:
		r.skip(terminators.Rows[0].Source, RoutersMissing)
	case len(terminators.Rows) == 0 && offline >= 0:
		r.skip(routers.Rows[offline].Source, TerminatorsMissing)
	case terminatorsPartial && (offline >= 0 || !routers.hasAllRows()):
		r.skip(terminators.Rows[0].Source, ListIncomplete)
	}
	if len(routers.Rows) == 0 || routers.hasAllRows() {
		return
	}
	mayNeedUnlistedRouter := !terminators.hasAllRows() ||
		slices.ContainsFunc(terminators.Rows, func(t Terminator) bool { return unlisted(t.RouterID) }) ||
		slices.ContainsFunc(r.Nodes, func(n *Node) bool { return n.Kind == diagnosis.Router && unlisted(n.ID) })
	if mayNeedUnlistedRouter {
		r.skip(routers.Rows[0].Source, ListIncomplete)
	}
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
			text := fmt.Sprintf("id=%s service=%s router=%s", t.ID, t.ServiceName, t.RouterName)
			o.Cited = append(o.Cited, Citation{t.Position, KindTerminators, t.RouterName, text})
		}
	}
	if more := len(terminators) - len(services); more > 0 {
		services = append(services, textutil.Count(more, "other service", "other services"))
	}
	o.fail("node", o.Nodes[0], "routers", textutil.And(o.Nodes), "router-count", strconv.Itoa(len(o.Nodes)),
		"services", textutil.And(services))
	return o
}
