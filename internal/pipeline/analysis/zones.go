package analysis

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/model/history"
	"zlog/internal/model/nodes"
	"zlog/parser"
	"zlog/rules"
)

var errZoneReadOnce = errors.New("--zone NODE=ZONE requires reading the pipe twice, but it is over 1 GiB or TMPDIR " +
	"is not writable; save the logs to a file first")

// assignNodeZones tells the calendar which logs are in the zones of --zone NODE=ZONE, and reports whether any of them
// was read in another zone. The names are checked only once, because a later analysis may be of redacted copies.
func (sess *Session) assignNodeZones() (changed bool, err error) {
	zones := sess.analyzer.Limits.Dates.NodeZones
	calendar := sess.analyzer.Limits.Calendar
	if len(zones) == 0 || calendar == nil {
		return false, nil
	}

	h := sess.buildHistory()
	isChecked := calendar.HasZones() || len(h.Nodes) == 0
	var errs []error
	for _, name := range textutil.SortedKeys(zones) {
		n, err := findZonedNode(h, name)
		if err != nil {
			errs = append(errs, fmt.Errorf("--zone %s=%s: %w", name, zones[name], err))
			continue
		}
		for _, p := range n.Pieces() {
			changed = calendar.LearnZone(p.Source, parser.Origin{File: p.File, Host: p.Host}, zones[name]) || changed
		}
	}

	if isChecked {
		return changed, nil
	}
	return changed, errors.Join(errs...)
}

// findZonedNode returns the node with a name or ID, if its lines can be told from those of other hosts while reading.
func findZonedNode(h *history.History, name string) (*nodes.Node, error) {
	n := cmp.Or(h.Node(name), h.Node(h.Inventory.NodeName(name)))
	if n == nil {
		var names []string
		for _, n := range h.Nodes {
			names = append(names, diagnosis.Unmarked(n.Name))
		}
		slices.Sort(names)
		return nil, fmt.Errorf("no such node; these logs contain %s", strings.Join(names, ", "))
	}

	for _, p := range n.Pieces() {
		if p.Log.Part > 0 {
			return nil, errors.New("its log is part of a concatenation that does not name its nodes; pass the files")
		}
	}
	return n, nil
}

// withClockOffsets adds to each group the offsets of the nodes that wrote its first and its last message.
func withClockOffsets(groups []rules.UnknownGroup, h *history.History) []rules.UnknownGroup {
	for i := range groups {
		g := &groups[i]
		for _, name := range g.Nodes {
			n := h.Node(name)
			if n != nil && name == g.Node {
				g.FirstOffset = n.Offset
			}
			if n != nil && slices.Contains(n.Sources, g.End.Source) {
				g.LastOffset = n.Offset
			}
		}
	}
	return groups
}
