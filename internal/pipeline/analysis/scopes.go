package analysis

import (
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/dial"
	"zlog/internal/model/history"
	"zlog/internal/model/nodes"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
	"zlog/rules/solve"
)

// buildScopes returns the input of each cluster, and that of all clusters together. With several clusters, one more
// scope holds what belongs to none or concerns several.
func (sess *Session) buildScopes(
	hist *history.History, all []diagnosis.Source, unknown []rules.UnknownGroup,
) (scopes []*finding.Scope, whole *finding.Scope) {
	parts := hist.Parts()
	sess.quiet = sess.markQuietNodes(hist)
	sess.network.Wakings = findWakings(hist, sess.analyzer.Rules)
	_, sess.network.End = hist.Period()
	dials := sess.network.Facts(dial.NodeResolver{Node: hist.NodeOf, End: sess.observedUntil(hist)},
		sess.analyzer.Service)
	if len(parts) == 1 {
		whole = sess.newScope(hist, all, hist.View(), dials)
		scopes = []*finding.Scope{whole}
	} else {
		whole = sess.newScope(hist, all, hist.View(), nil)
		for _, p := range parts {
			var own []*event.Match
			dials = slices.DeleteFunc(dials, func(f *event.Match) bool {
				here := slices.ContainsFunc(p.Nodes, func(n *nodes.Node) bool { return n.Name == f.Node })
				if here {
					own = append(own, f)
				}
				return here
			})
			s := sess.newScope(p.History, p.Sources, p.View(), own)
			s.Cluster = p.Name
			s.ClusterID = p.ID
			scopes = append(scopes, s)
		}
		rest := sess.newScope(hist, all, history.View{Facts: hist.CrossClusterFacts, Nodes: whole.Nodes}, dials)
		rest.History = nil
		rest.Blind = hist.Coverage.MixedSources()
		scopes = append(scopes, rest)
	}
	for _, g := range unknown {
		if !sess.analyzer.Accepted.AcceptsUnknown(g.Unknown) {
			i := slices.IndexFunc(scopes, func(s *finding.Scope) bool { return s.Node(g.Node).Name != "" })
			s := scopes[(i+len(scopes))%len(scopes)] // the last scope, if its log belongs to no node
			s.Unknown = append(s.Unknown, g)
		}
	}
	return scopes, whole
}

func (sess *Session) newScope(
	h *history.History, sources []diagnosis.Source, v history.View, dials []*event.Match,
) *finding.Scope {
	v.Nodes = sess.analyzer.assumeVersion(v.Nodes)
	distinct := slices.DeleteFunc(slices.Clone(sources), func(s diagnosis.Source) bool {
		return s.Repeats != "" && h.Plan != nil && h.Plan.IsRepeat(s.Name)
	})
	return &finding.Scope{
		Logs: solve.NewLogs(sess.analyzer.Rules, solve.Input{
			Matches: v.Matches, Facts: slices.Concat(v.Facts, dials, sess.commandFacts(sources)), Nodes: v.Nodes,
			Missing: h.Coverage.IncompleteLogReason, End: sess.observedUntil(h), NodeName: h.Inventory.ControllerName,
		}),
		History: h, Inventory: h.Inventory, Sources: sources, Dials: sess.network, Since: sess.from,
		Excerpt: sess.detectExcerpt(distinct), Quiet: sess.quiet, Pasted: sess.pasted, Wakings: sess.network.Wakings,
		Blind: append(h.Coverage.MixedSources(), h.Coverage.UnreachableMembers()...),
	}
}
