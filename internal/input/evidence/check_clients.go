package evidence

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

// A clientResult is the result of one check on a client. It is all that a summary has of the client's files.
type clientResult struct {
	Check   Check   `json:"check"`
	Failed  bool    `json:"failed"`
	Source  string  `json:"source"`
	Kind    Kind    `json:"kind"`
	Node    string  `json:"node"`
	Subject string  `json:"subject"` // an identity, or the destination of a route
	Quotes  []quote `json:"quotes"`
	Count   int     `json:"count"` // of the quotes, before they were limited
}

func (c *clientResult) quotesServices() bool { return c.Failed && c.Check == PostureFailing }

func (c *clientResult) quotesRouters() bool {
	return c.Failed && (c.Check == NoRouterConnected || c.Check == RouterDisconnected)
}

// sessionChecks are the reasons why an identity can lack an API session.
var sessionChecks = []Check{IdentityDisabled, LoginPending, MFAPending, NotAuthenticated}

// checkClients checks the latest state of each client. An earlier one may have been repaired since.
func (r *Report) checkClients() {
	r.clients = slices.Clone(r.set.sharedClients)
	files := withStatusesDated(r.set.clients)
	slices.SortStableFunc(files, func(a, b *clientFile) int {
		return cmp.Or(b.at.Compare(a.at), strings.Compare(b.source, a.source))
	})

	adapters := map[string]map[string]string{} // by capture
	for _, f := range files {
		if len(f.adapters) > 0 {
			adapters[r.set.captureOf(f.source)] = f.adapters
		}
	}

	nodes, latest := r.nodesOfCaptures()
	judges := r.postureJudges()
	type subject struct {
		check      Check
		node, name string
	}
	checked := map[subject]time.Time{}
	for _, f := range files {
		capture := r.set.captureOf(f.source)
		if node := nodes[capture]; node != "" && latest[node] != capture {
			continue
		}
		for _, result := range r.withCrediblePosture(f, judges).check(adapters[capture]) {
			result.Node = cmp.Or(nodes[capture], r.logs.Inventory.NodeName(f.hostname), result.Node)
			key := subject{result.Check, result.Node, result.Subject}
			if _, known := checked[key]; !known {
				checked[key] = f.at
				r.clients = append(r.clients, result)
			} else if result.Failed && checked[key].Sub(f.at) <= event.Related { // a dump and a status of one moment
				r.clients = append(r.clients, result)
			}
		}
	}

	for _, result := range r.clients {
		r.add(result.outcome())
	}
	r.skipUnknownSessions()
}

// withStatusesDated returns the files, with each status dated to within a day of the latest dump if its uptime allows.
func withStatusesDated(files []*clientFile) []*clientFile {
	const day = 24 * time.Hour
	dumped := map[string]time.Time{} // by identity
	for _, f := range files {
		for _, id := range f.identities {
			if f.kind != KindTunnelStatus && f.at.After(dumped[id.name]) {
				dumped[id.name] = f.at
			}
		}
	}

	var out []*clientFile
	for _, f := range files {
		dated := *f
		for _, id := range f.identities {
			at := notBefore(f.at, dumped[id.name].Add(-day))
			if f.kind == KindTunnelStatus && at.Before(dumped[id.name].Add(day)) {
				dated.at = at
			}
		}
		out = append(out, &dated)
	}
	return out
}

// postureJudges returns who evaluates the posture checks of each identity.
func (r *Report) postureJudges() map[string]postureJudge {
	judges := map[string]postureJudge{}
	for _, f := range r.set.clients {
		for _, id := range f.identities {
			judges[id.name] = max(judges[id.name], id.posture)
		}
	}
	return judges
}

// withCrediblePosture returns f without the blocked services that neither a judging controller nor a log vouches for.
func (r *Report) withCrediblePosture(f *clientFile, judges map[string]postureJudge) *clientFile {
	out := *f
	out.identities = nil
	for _, original := range f.identities {
		id := *original
		id.posture = judges[id.name]
		if id.posture != controllerJudges {
			id.blocked = slices.DeleteFunc(slices.Clone(id.blocked),
				func(q quote) bool { return !r.logs.DeniedByPosture[q.Name] })
		}
		if len(id.blocked) < len(original.blocked) && id.obstacle == "" {
			r.skip(f.source, PostureUnknown)
		}
		out.identities = append(out.identities, &id)
	}
	return &out
}

// skipUnknownSessions notes each status with an identity of which no dump or log shows whether it is authenticated.
func (r *Report) skipUnknownSessions() {
	isClient := func(n diagnosis.Node) bool { return n.Kind == diagnosis.Tunneler || n.Kind == diagnosis.Client }
	if slices.ContainsFunc(r.logs.Nodes, isClient) {
		return
	}

	dumped := map[string]bool{}
	for _, c := range r.clients {
		if c.Kind != KindTunnelStatus && c.Check == NotAuthenticated {
			dumped[c.Subject] = true
		}
	}

	for _, c := range r.clients {
		if c.Kind == KindTunnelStatus && c.Check == IdentityDisabled && !c.Failed && !dumped[c.Subject] {
			r.skip(c.Source, SessionUnknown)
		}
	}
}

// nodesOfCaptures returns the node of each capture, and the capture in which the log of each node ends.
func (r *Report) nodesOfCaptures() (nodes, latest map[string]string) {
	nodes = map[string]string{}
	latest = map[string]string{}
	nodeOf := map[string]string{}
	for _, n := range r.logs.Nodes {
		for _, source := range n.Sources {
			nodeOf[source] = n.Name
		}
	}

	byDevice := map[string]string{}
	ends := map[string]time.Time{}
	for _, l := range r.set.deviceLogs {
		byDevice[l.Key] = cmp.Or(byDevice[l.Key], nodeOf[l.Source])
	}
	for _, l := range r.set.deviceLogs {
		_, capture := roleOf(l.Source)
		node := byDevice[l.Key]
		nodes[capture] = node
		if !l.last.Before(ends[node]) {
			ends[node] = l.last
			latest[node] = capture
		}
	}
	return nodes, latest
}

// check runs the checks for which f has the input. adapters are the names of its device's adapters.
func (f *clientFile) check(adapters map[string]string) (results []clientResult) {
	add := func(check Check, failed bool, node, subject string, quotes ...quote) {
		results = append(results, clientResult{
			Check: check, Failed: failed, Source: f.source, Kind: f.kind, Node: node, Subject: subject,
			Quotes: slices.Clone(quotes[:min(len(quotes), maxNamedServices)]), Count: len(quotes),
		})
	}

	for _, id := range f.identities {
		addList := func(check Check, faulty []quote) {
			if len(faulty) > 0 {
				add(check, true, id.name, id.name, faulty...)
			} else {
				add(check, false, id.name, id.name, id.state)
			}
		}

		if id.obstacle != "" { // any other failure follows from the obstacle
			add(id.obstacle, true, id.name, id.name, id.state)
			continue
		}

		for _, check := range sessionChecks {
			if check != NotAuthenticated || f.kind != KindTunnelStatus {
				addList(check, nil)
			}
		}
		if id.posture == controllerJudges || len(id.blocked) > 0 {
			addList(PostureFailing, id.blocked)
		}
		if len(id.connected) > 0 {
			addList(NoRouterConnected, nil)
			addList(RouterDisconnected, id.disconnected)
		} else if len(id.disconnected) > 0 {
			addList(NoRouterConnected, id.disconnected)
		}
	}

	table := newRouteTable(f.routes, adapters)
	cite := func(r route) quote {
		return quote{r.line, table.nameOf(r), fmt.Sprintf("prefix length %d, metric %d", r.to.Bits(), r.metric)}
	}
	for i, own := range table.own {
		node := cmp.Or(f.hostname, diagnosis.ThisNode)
		if rival, taken := table.rivalOf(own); taken {
			add(RouteTaken, true, node, rival.to.Addr().String(), cite(rival), cite(own))
		} else if i == 0 {
			add(RouteTaken, false, node, own.to.Addr().String(), cite(own))
		}
	}
	return results
}

func (c *clientResult) outcome() Outcome {
	o := Outcome{Check: c.Check, Failed: c.Failed, Nodes: []string{c.Node}}
	var names []string
	for _, q := range c.Quotes {
		names = append(names, q.Name)
		o.Cited = append(o.Cited, Citation{Position{c.Source, q.Line}, c.Kind, c.Node, q.Name + ": " + q.State})
	}
	if more := c.Count - len(names); more > 0 {
		names = append(names, fmt.Sprintf("%d more", more))
	}

	if c.Check != RouteTaken {
		o.Mentions = []string{c.Subject}
	}
	o.addValues("node", c.Node, "subject", c.Subject, "first", names[0], "names", textutil.And(names))
	return o
}
