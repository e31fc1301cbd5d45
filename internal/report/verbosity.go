package report

import (
	"io"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

// This file has the parts of --quiet and --verbose that several commands share, and those of timeline and state.

func newTextReport(r *diagnosis.Result, o TextOptions) *textReport {
	return &textReport{termWriter: newTermWriter(o), r: r, o: o, cite: summary.NewCiter(r)}
}

// quietHeadline writes a headline and its status line as one line.
func (tw *termWriter) quietHeadline(m summary.Status, head, status string) {
	if status != "" {
		head += " (" + status + ")"
	}
	tw.proseWidth = tw.width
	tw.wrapped(statusSymbols[m], head, statusSymbols[m].style)
}

// flushWithSources writes the report to w. A verbose report ends with the list of sources.
func (t *textReport) flushWithSources(w io.Writer) error {
	if t.o.Verbose {
		t.writeSourcesSection()
	}
	return t.flush(w, t.o)
}

// Sources writes the list of sources below other output.
func Sources(w io.Writer, r *diagnosis.Result, o TextOptions) error {
	t := newTextReport(r, o)
	t.started = true
	t.writeSourcesSection()
	return t.flush(w, o)
}

// CiteMoments returns a copy of moments in which each event of a node ends with the position of its log line.
func CiteMoments(r *diagnosis.Result, moments []diagnosis.Moment) []diagnosis.Moment {
	cite := summary.NewCiter(r)
	cited := slices.Clone(moments)
	(&diagnosis.Result{Sources: r.Sources, Events: cited}).RestoreLineNumbers()
	for i := range cited {
		if m := &cited[i]; m.Source != "" && !m.IsIncident() {
			m.What += " (" + cite.Location(m.Source, m.Line) + ")"
		}
	}
	return cited
}

// StateHeadline writes the nodes in each role on one line: "leader: ctrl1 · follower: ctrl2, ctrl3".
func StateHeadline(w io.Writer, states []diagnosis.NodeState, o TextOptions) error {
	nodes := map[string][]string{}
	var roles []string
	for i := range states {
		role := states[i].RoleName()
		if nodes[role] == nil {
			roles = append(roles, role)
		}
		nodes[role] = append(nodes[role], states[i].Node)
	}

	for i, role := range roles {
		roles[i] = role + ": " + strings.Join(nodes[role], ", ")
	}
	if len(roles) == 0 {
		roles = []string{"No nodes found."}
	}

	tw := newTermWriter(o)
	tw.proseWidth = tw.width
	tw.wrapped(span{}, strings.Join(roles, " · "), plain)
	return tw.flush(w, o)
}

// StateDetails writes what States omits about each node, below its output.
func StateDetails(w io.Writer, states []diagnosis.NodeState, r *diagnosis.Result, o TextOptions) error {
	t := newTextReport(r, o)
	t.started = true
	for i := range states {
		s := &states[i]
		t.heading(textutil.Escape(s.Node), "")
		t.property("Since", t.cite.Clock.Timestamp(s.Since))
		t.property("ID", s.ID)
		t.property("Cluster ID", s.ClusterID)
		for _, l := range s.Links {
			if l.Up == "unknown" && l.Peer != "" {
				t.property("Connection", l.Peer+": state unknown")
			}
		}
	}
	return t.flushWithSources(w)
}
