package analysis

import (
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/internal/model/dial"
	"zlog/internal/model/history"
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
	scopeOf := func(h *history.History, sources []diagnosis.Source) *finding.Scope {
		return sess.newScope(h, sources, h.View(), h.Dials.Conclude())
	}

	if len(parts) == 1 {
		whole = scopeOf(hist, all)
		scopes = []*finding.Scope{whole}
	} else {
		whole = sess.newScope(hist, all, hist.View(), hist.Dials.WithoutFacts())
		for _, p := range parts {
			s := scopeOf(p.History, p.Sources)
			s.Cluster = p.Name
			s.ClusterID = p.ID
			s.Clusters = parts
			scopes = append(scopes, s)
		}

		shared := history.View{Facts: hist.CrossClusterFacts, Nodes: whole.Nodes}
		rest := sess.newScope(hist, all, shared, whole.Dials)
		rest.History = history.Empty() // each node's history belongs to the scope of its cluster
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
	h *history.History, sources []diagnosis.Source, v history.View, dials *dial.Conclusions,
) *finding.Scope {
	v.Nodes = sess.analyzer.assumeVersion(v.Nodes)
	distinct := slices.DeleteFunc(slices.Clone(sources), func(s diagnosis.Source) bool {
		return s.Repeats != "" && h.Plan.IsRepeat(s.Name)
	})

	s := &finding.Scope{
		Installations: sess.analyzer.Installations, GivenVersion: sess.analyzer.ZitiVersion,
		Logs: solve.NewLogs(sess.analyzer.Rules, solve.Input{
			Matches: v.Matches, Facts: slices.Concat(v.Facts, dials.Facts, sess.commandFacts(sources)), Nodes: v.Nodes,
			Missing: h.Coverage.IncompleteLogReason, End: h.ObservedUntil(), NodeName: h.Inventory.ControllerName,
			IsShared: h.Inventory.IsShared,
		}),
		History: h, Inventory: h.Inventory, Sources: sources, Dials: dials, Since: sess.from,
		Excerpt: sess.detectExcerpt(distinct, h.Nodes), Quiet: h.Quiet, Pasted: sess.pasted, Wakings: h.Wakings,
		Blind: append(h.Coverage.MixedSources(), h.Coverage.UnreachableMembers()...),
	}

	isCopy := func(s diagnosis.Source) bool { return s.Copy }
	s.IsSelection = sess.analyzer.Store != nil || s.Excerpt != nil || slices.ContainsFunc(sources, isCopy)
	if !s.IsSelection {
		s.Survey = sess.survey.ByNode(h)
	}
	return s
}
