package rules

import (
	"strconv"
	"strings"
	"time"

	"zlog/internal/event"
)

// asked is what a step asks of a captured value: an optional comparison, then a constant or what references stand for.
type asked struct {
	op, want string
	list     bool // want may be several, with bars between them: raft's command is 0 in JSON and AddVoter in text, "0|AddVoter"
	own      bool // it may speak of the match at hand
}

// asked reads an expression.
func (s *solver) asked(want string, m *event.Match, a *solution) asked {
	n := 0
	for n < len(want) && strings.IndexByte("!<>=~", want[n]) >= 0 {
		n++
	}
	x := asked{op: want[:n], want: strings.TrimSpace(want[n:])}
	if ref, ok := strings.CutPrefix(x.want, "$"); ok {
		x.want = s.value(ref, m, a)
	} else if strings.Contains(x.want, "{") {
		x.want = replaceNames(x.want, func(_, name, _ string) string { return s.value(name, m, a) })
	} else {
		x.list = true
		return x
	}
	x.own = strings.Contains(want, "self") || strings.Contains(want, "node")
	return x
}

// by says whether a value is what was asked for.
func (x *asked) by(got string) bool {
	switch x.op {
	case "", "=":
		return got == x.want || x.list && among(got, x.want)
	case "!":
		return got != x.want && !(x.list && among(got, x.want))
	case "~":
		return strings.Contains(got, x.want)
	case "!~":
		return !strings.Contains(got, x.want)
	}
	is, than := numeric(got), numeric(x.want)
	switch x.op {
	case ">":
		return is > than
	case ">=":
		return is >= than
	case "<":
		return is < than
	case "<=":
		return is <= than
	}
	return false
}

// among says whether a text is one of those between the bars of a list.
func among(text, list string) bool {
	for more := true; more; {
		var one string
		if one, list, more = strings.Cut(list, "|"); one == text {
			return true
		}
	}
	return false
}

// numeric reads a number or a duration (in seconds).
func numeric(s string) float64 {
	if d, err := time.ParseDuration(s); err == nil {
		return d.Seconds()
	}
	f, _ := strconv.ParseFloat(s, 64)
	return f
}

// value resolves node.id, match.capture, a variable or a node's name. "self" is the match at hand, and so is "node" as
// long as no step has bound it.
func (s *solver) value(ref string, m *event.Match, a *solution) string {
	head, part, _ := strings.Cut(ref, ".")
	if node, ok := a.nodes.get(head); ok || head == "node" {
		if !ok && m != nil {
			node = m.Node
		}
		n := s.nodes[node]
		switch part {
		case "id":
			return n.ID
		case "address":
			return n.Address
		case "version":
			return n.Version
		case "cluster":
			return n.ClusterID
		case "", "name":
			return n.Name
		}
		return ""
	}
	if nm, ok := a.named.get(head); ok {
		return nm.Capture(part)
	}
	if head == "self" && m != nil {
		return m.Capture(part)
	}
	v, _ := a.vars.get(ref)
	return v
}
