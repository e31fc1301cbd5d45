package solve

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
	"zlog/rules"
)

// Input is what diagnoses are derived from: the matches and facts of one cluster, in order on a common clock, its
// nodes, and how complete the logs are.
type Input struct {
	Matches []*event.Match
	Facts   []*event.Match
	Nodes   []diagnosis.Node
	// Missing returns why lines of a node, or of any node for "", may be missing in a period. It returns "" if none
	// are.
	Missing func(node string, from, to time.Time) string
	// End returns when the log of a node ends, or when the last log ends for "".
	End func(node string) time.Time
	// NodeName returns the name of the node with the given ID or address, or "" if it is unknown.
	NodeName func(called string) string
	// IsShared reports whether several members have an address, so that it identifies none. It may be nil.
	IsShared func(address string) bool
}

// Logs is an Input, indexed for the questions that rules ask. Only Evaluate may use it from several goroutines.
type Logs struct {
	Input
	Rules *rules.Set

	byID     map[string][]*event.Match
	nodes    map[string]diagnosis.Node
	variants int // total of all diagnoses

	byEffect map[string][]*event.Match         // cache for matchesByEffect
	spans    map[string][2]time.Time           // cache for Span
	times    map[string]map[string][]time.Time // cache for Times
}

// NewLogs indexes an input.
func NewLogs(set *rules.Set, in Input) *Logs {
	l := &Logs{
		Input: in, Rules: set, byID: groupBySignature(in.Matches, in.Facts),
		nodes: map[string]diagnosis.Node{}, times: map[string]map[string][]time.Time{},
	}
	for _, n := range in.Nodes {
		l.nodes[n.Name] = n
	}
	for _, dg := range set.Diagnoses {
		l.variants += len(dg.When)
	}
	if l.NodeName == nil {
		l.NodeName = func(string) string { return "" }
	}
	if l.IsShared == nil {
		l.IsShared = func(string) bool { return false }
	}
	return l
}

// IDs returns the signatures and facts that have matches, in order.
func (l *Logs) IDs() []string { return textutil.SortedKeys(l.byID) }

// Of returns the matches of a signature or fact, in order.
func (l *Logs) Of(id string) []*event.Match { return l.byID[id] }

// OfEffect returns the matches of all signatures with an effect, in order.
func (l *Logs) OfEffect(e effect.Effect) []*event.Match { return l.matchesByEffect()[string(e)] }

// Node returns the node with the given name, or the zero Node.
func (l *Logs) Node(name string) diagnosis.Node { return l.nodes[name] }

// Peer returns the name of the node that a line is about, or "" if it names no known node.
func (l *Logs) Peer(m *event.Match) string {
	return cmp.Or(l.NodeName(m.Capture(capture.Address)), l.NodeName(m.Capture(capture.Peer)))
}

// Times returns the sorted times of the lines that match the signatures in ids, grouped by the SubjectKey of their
// node and the captures named in same. An ID that starts with "effect:" stands for all signatures with that effect.
func (l *Logs) Times(ids, same []string) map[string][]time.Time {
	key := strings.Join(ids, " ") + "\x00" + strings.Join(same, " ")
	if known := l.times[key]; known != nil {
		return known
	}

	out := map[string][]time.Time{}
	l.times[key] = out
	for _, id := range ids {
		matches := l.byID[id]
		if name, ok := strings.CutPrefix(id, "effect:"); ok {
			matches = l.matchesByEffect()[name]
		}
		for _, m := range matches {
			v := SubjectKey(m, same)
			out[v] = append(out[v], m.At)
			if !m.LastAt.Equal(m.At) {
				out[v] = append(out[v], m.LastAt)
			}
			for _, r := range m.Repeats {
				out[v] = append(out[v], m.At.Add(r.After))
			}
		}
	}

	for _, list := range out {
		slices.SortFunc(list, time.Time.Compare)
	}
	return out
}

// SubjectKey returns a key made of the node of m and the values of the captures named in same.
func SubjectKey(m *event.Match, same []string) string {
	var out strings.Builder
	out.WriteString(m.Node)
	for _, name := range same {
		out.WriteString("\x00" + m.Capture(name))
	}
	return out.String()
}

// Span returns the start and end of a node's log.
func (l *Logs) Span(node string) (from, to time.Time) {
	if l.spans == nil {
		l.spans = l.findLogSpans()
	}
	span := l.spans[node]
	return span[0], span[1]
}

func (l *Logs) findLogSpans() map[string][2]time.Time {
	all := map[string][2]time.Time{}
	for _, m := range l.Matches {
		if m.At.IsZero() {
			continue
		}
		span := all[m.Node]
		if span[0].IsZero() || m.At.Before(span[0]) {
			span[0] = m.At
		}
		if m.LastAt.After(span[1]) {
			span[1] = m.LastAt
		}
		all[m.Node] = span
	}

	if l.End == nil {
		return all
	}
	for node, span := range all { // the log may continue after its last match
		if end := l.End(node); end.After(span[1]) {
			all[node] = [2]time.Time{span[0], end}
		}
	}
	return all
}

// matchesByEffect returns the matches grouped by effect.
func (l *Logs) matchesByEffect() map[string][]*event.Match {
	if l.byEffect == nil {
		l.byEffect = map[string][]*event.Match{}
		for _, m := range l.Matches {
			if m.Effect != "" {
				l.byEffect[string(m.Effect)] = append(l.byEffect[string(m.Effect)], m)
			}
		}
	}
	return l.byEffect
}

// groupBySignature groups matches by signature, preserving their order.
func groupBySignature(lists ...[]*event.Match) map[string][]*event.Match {
	groups := map[string][]*event.Match{}
	for _, list := range lists {
		for _, m := range list {
			groups[m.Signature] = append(groups[m.Signature], m)
		}
	}
	return groups
}
