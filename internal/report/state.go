package report

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/base/timefmt"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

// States writes r.Overview and a table of each node's state at time at, followed by the evidence for that state and the
// node's incidents and connections. What fails comes first. begin and end are the time range of the logs.
func States(
	w io.Writer, r *diagnosis.Result, states []diagnosis.NodeState, at, begin, end time.Time, o TextOptions,
) error {
	format := func(t time.Time) string { return o.Zone.Timestamp(t, timefmt.Milli) }

	at, end = cmp.Or(at, r.End()), cmp.Or(end, r.End()) // a log with only successful dials shows no node
	zone := ""
	if timefmt.HasDate(at) {
		zone = " " + o.Zone.Label(at) + o.ZoneDoubt
	}
	fmt.Fprintf(w, "State at %s%s\n", format(at), zone)
	switch {
	case len(states) == 0 && len(r.Overview.Services) == 0:
		_, err := fmt.Fprintln(w, "\nNo nodes found.")
		return err
	case at.After(end):
		fmt.Fprintf(w, "The logs end at %s. This is the last known state.\n", format(end))
	case at.Before(begin):
		fmt.Fprintf(w, "The logs start later, at %s.\n", format(begin))
	}

	tw, maxRows := newTermWriter(o), o.maxRows(maxGlanceRows)
	tw.started = true
	shown := slices.Clone(states)
	slices.SortStableFunc(shown, func(a, b diagnosis.NodeState) int { return nodeRank(a) - nodeRank(b) })
	if len(states) > maxRows {
		shown = generic.Filter(shown, func(s diagnosis.NodeState) bool { return nodeRank(s) < quietRank || s.Raft })
	}

	nodes := stateTable(shown)
	if more := len(states) - len(shown); more > 0 {
		nodes.Notes = []string{fmt.Sprint(more, " more nodes, without an incident or a lost connection")}
	}
	for _, t := range append(OverviewTables(r, r.Overview, maxRows), nodes) {
		tw.blank()
		tw.tableLines(t, 0)
	}

	var notes strings.Builder
	for _, s := range shown {
		if len(states) > maxRows { // a router has a link to each of the others
			s.Links = generic.Filter(s.Links, func(l diagnosis.Link) bool { return l.Up != "yes" })
		}
		writeStateNotes(&notes, &s, at, o)
	}
	if notes.Len() > 0 {
		tw.buf.WriteString("\n" + notes.String())
	}

	if slices.ContainsFunc(states, func(s diagnosis.NodeState) bool { return s.Kind != diagnosis.Controller }) {
		if r.Overview.Services == nil {
			tw.buf.WriteString("\nFor the services at this time, use --until instead of --at.\n")
		} else if len(r.Overview.Services) == 0 {
			tw.buf.WriteString("\nThese logs name no service, and show no dial to one.\n")
		}
	}
	return tw.flush(w, o)
}

// quietRank is the rank of a node that runs, and has neither an incident nor a lost connection.
const quietRank = 3

// nodeRank puts the nodes that are at fault or down first, then the others that fail, and then those that have stopped.
func nodeRank(s diagnosis.NodeState) int {
	isAtFault := func(in diagnosis.IncidentSpan) bool { return in.Part == diagnosis.AtFault }
	isLost := func(l diagnosis.Link) bool { return l.Up == "no" && l.Kind != diagnosis.RaftPeer }
	switch {
	case s.Role == "gone" || s.CrashLoop != nil || slices.ContainsFunc(s.Incidents, isAtFault):
		return 0
	case len(s.Incidents) > 0 || slices.ContainsFunc(s.Links, isLost):
		return 1
	}
	return quietRank - generic.Btoi(s.Role == "stopped" || s.Role == "unknown")
}

// writeStateNotes writes the evidence for a state, and the node's incidents and connections. That a node logs is no
// news if the table shows it running.
func writeStateNotes(w io.Writer, s *diagnosis.NodeState, at time.Time, o TextOptions) {
	width := o.Width
	var details strings.Builder
	for _, in := range s.Incidents {
		text := fmt.Sprintf(involvementFormats[in.Part], in.Label)
		clock := summary.Clock{Days: !o.Zone.SameDay(in.From.Time, at), Zone: o.Zone}
		writeHanging(&details, "  ✘ ", textutil.Escape(text+", which began at "+clock.At(in.From)), width)
	}
	for _, l := range s.Links {
		if text := describeLink(l); text != "" && s.Role != "stopped" && s.Role != "gone" {
			writeHanging(&details, "  ", textutil.Escape(text), width)
		}
	}

	basis := s.Node + ": " + s.Why
	onlyLogs := s.Role == "running" && s.Certainty == "known" && s.CrashLoop == nil
	switch {
	case s.Source != "":
		basis += fmt.Sprintf(" (%s:%d)", s.Source, s.Line)
	case onlyLogs && details.Len() == 0:
		return
	case onlyLogs:
		basis = s.Node + ":"
	}

	writeHanging(w, "", textutil.Escape(basis), width)
	fmt.Fprint(w, details.String())
}

var involvementFormats = map[diagnosis.Involvement]string{
	diagnosis.AtFault:        "at fault in incident %s",
	diagnosis.Observer:       "involved in incident %s",
	diagnosis.AffectedClient: "affected by incident %s",
	diagnosis.AffectedHost:   "hosts a service that is affected by incident %s",
}

// describeLink returns the state of a connection and its basis, or "" if the logs say nothing about it.
func describeLink(l diagnosis.Link) string {
	switch {
	case l.Up != "unknown":
		return l.Describe() + " " + l.Why
	case l.Lost.IsZero() && l.Incident == "":
		return ""
	}
	return l.Describe() + ": " + l.Why
}

// stateTable returns a row for each node.
func stateTable(states []diagnosis.NodeState) summary.Table {
	t := summary.NewTable("Nodes", "Node", "Type", "State", "Voter", "Term", "Index", "Version", "Address")
	for _, s := range states {
		var kind, voter, index string
		role := s.RoleName()
		if s.Kind != diagnosis.UnknownKind {
			kind = string(s.Kind)
		}
		if s.Certainty == "inferred" && role != "unknown" {
			role += " (inferred)"
		} else if s.Certainty == "unknown" && role != "unknown" {
			role += " (last seen)"
		}
		if s.Raft {
			voter = s.Voter
		}
		if s.Index > 0 {
			index = strconv.FormatUint(s.Index, 10)
		}

		t.Add(s.Node, kind, role, voter, s.Term, index, s.Version, s.Address)
	}
	return t
}
