package report

import (
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/base/timefmt"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

// States writes a table of each node's state at time at, followed by the evidence for that state and the node's
// incidents and connections. begin and end are the time range of the logs.
func States(w io.Writer, states []diagnosis.NodeState, at, begin, end time.Time, o TextOptions) error {
	format := func(t time.Time) string { return o.Zone.Timestamp(t, timefmt.Milli) }

	zone := ""
	if timefmt.HasDate(at) {
		zone = " " + o.Zone.Label(at) + o.ZoneDoubt
	}
	fmt.Fprintf(w, "State at %s%s\n", format(at), zone)
	switch {
	case len(states) == 0:
		_, err := fmt.Fprintln(w, "\nNo nodes found.")
		return err
	case at.After(end):
		fmt.Fprintf(w, "The logs end at %s. This is the last known state.\n", format(end))
	case at.Before(begin):
		fmt.Fprintf(w, "The logs start later, at %s.\n", format(begin))
	}

	fmt.Fprintln(w)
	if err := WriteTable(w, stateTable(states), o.Width); err != nil {
		return err
	}

	var notes strings.Builder
	for i := range states {
		writeStateNotes(&notes, &states[i], at, o)
	}
	if notes.Len() > 0 {
		fmt.Fprint(w, "\n", notes.String())
	}
	return nil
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

// stateTable returns the header and a row per node. Columns that are empty for every node are omitted.
func stateTable(states []diagnosis.NodeState) [][]string {
	rows := [][]string{{"NODE", "TYPE", "STATE", "VOTER", "TERM", "INDEX", "VERSION", "ADDRESS"}}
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

		rows = append(rows, []string{textutil.Escape(s.Node), kind, role, voter, textutil.Escape(s.Term), index,
			textutil.Escape(s.Version), textutil.Escape(s.Address)})
	}

	for c := len(rows[0]) - 1; c > 0; c-- {
		if !slices.ContainsFunc(rows[1:], func(row []string) bool { return row[c] != "" }) {
			for i := range rows {
				rows[i] = slices.Delete(rows[i], c, c+1)
			}
		}
	}
	return rows
}
