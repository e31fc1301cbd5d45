package export

import (
	"cmp"
	"fmt"
	"regexp"
	"regexp/syntax"
	"slices"
	"strconv"
	"strings"

	"zlog/internal/diagnosis"
	"zlog/rules"
)

// fromDiagnosis gives a traveller for each way to see a diagnosis. A way travels if it asks for one signature, or one of
// several, once or often; into a language with order also if a second one follows within a time. Facts are the story's,
// and absence is not seen by a query: it cannot tell silence from lines that never came.
func fromDiagnosis(set *rules.Set, dg *rules.Diagnosis) []*traveller {
	var out []*traveller
	for i := range dg.When {
		v := &dg.When[i]
		t := &traveller{kind: "diagnosis", id: dg.ID, title: dg.Title, category: cmp.Or(v.Kind, dg.Kind), severity: cmp.Or(v.Severity, dg.Severity), sure: v.Confidence,
			summary: cmp.Or(v.Summary, dg.Summary), cause: oneLine(dg.Cause), remedy: steps(set.Todos(dg.Remedy.Get())), links: dg.References}
		if len(dg.When) > 1 {
			t.way = i + 1
		}
		t.take(set, v)
		out = append(out, t)
	}
	return out
}

// take makes a traveller of a way's steps. What it cannot take along is a loss.
func (t *traveller) take(set *rules.Set, v *rules.Way) {
	var first *rules.Step
	for i := range v.Steps {
		st := &v.Steps[i]
		switch ids := slices.Concat(st.See, st.No); {
		case len(st.Maybe) > 0: // shown if it is there; no condition
		case len(st.No) > 0:
			t.lose(st.String(), "a query cannot distinguish an absent message from missing logs")
		case slices.ContainsFunc(ids, func(id string) bool { return strings.HasPrefix(id, "fact:") }):
			t.lose(st.String(), "this is derived from the cluster's history, not from a single line")
		case first == nil:
			first = st
			t.step(set, st)
		case t.then == nil && follows(first, st):
			t.then = &traveller{kind: t.kind, id: t.id, way: t.way, title: t.title, category: t.category, severity: t.severity, summary: st.String(), in: st.Within.To.Duration}
			t.then.step(set, st)
			t.losses = append(t.losses, t.then.losses...)
		default:
			t.lose(st.String(), "a query cannot correlate two lines by order or time")
		}
	}
	if len(t.parts) == 0 && len(t.losses) == 0 {
		t.lose("this alternative", "it does not match any log line")
	}
}

// follows says whether a step asks for nothing but a match on the same node within a time after the first one's.
func follows(first, st *rules.Step) bool {
	return first.As != "" && first.Times <= 1 && first.Nodes <= 1 && len(first.Bind)+len(st.Bind) == 0 && st.Times <= 1 && st.Nodes <= 1 && first.On != "" && st.On == first.On &&
		st.Within.Of == first.As && st.Within.From.Duration == 0 && st.Within.To.Duration > 0 && st.After == "" && st.Before == ""
}

func (t *traveller) lose(condition, why string) {
	t.losses = append(t.losses, t.loss(condition, why))
}

// step takes the signatures of a step along, how often they must be seen, and what it asks of captures.
func (t *traveller) step(set *rules.Set, st *rules.Step) {
	t.times, t.nodes, t.apart = max(st.Times, 1), st.Nodes, st.On != ""
	if st.Times > 1 || st.Nodes > 1 {
		t.in = st.In.Duration
	}
	for _, id := range st.See {
		sig := set.Signature(id)
		var extra []*condition
		never := false
		for _, term := range st.Where {
			c, why := asked(sig, term.Name, term.Of)
			switch {
			case why == neverHolds:
				never = true
			case why != "":
				t.lose(id+": "+term.Name+" "+rules.Asks(term.Of), why)
			}
			extra = append(extra, c)
		}
		for _, term := range st.Bind {
			c, _ := asked(sig, term.Name, "!")
			extra = append(extra, c)
		}
		if never {
			continue
		}
		t.see(sig, all(extra...))
	}
	t.bind(set, st)
	t.when = ofParts(t.parts)
	t.fill(st)
}

// bind groups by the fields that a repeated step binds.
func (t *traveller) bind(set *rules.Set, st *rules.Step) {
	if st.Times <= 1 && st.Nodes <= 1 {
		return
	}
	for _, term := range st.Bind {
		name, field := term.Name, ""
		for _, id := range st.See {
			from := captured(set.Signature(id), name)
			if len(from) != 1 || from[0].Pattern() != "" || from[0].Text != "" || field != "" && field != from[0].Field {
				t.lose("the same "+name+" every time", "the value is not in the same field of every line")
				field = ""
				break
			}
			field = from[0].Field
		}
		if field != "" {
			t.by = append(t.by, field)
		}
	}
}

// captured gives the ways to a captured value, none if the signature does not capture it.
func captured(sig *rules.Signature, name string) []rules.Extract {
	for _, c := range sig.Capture {
		if c.Name == name {
			return c.From
		}
	}
	return nil
}

// neverHolds is why a condition on a capture cannot be met by a signature's lines.
const neverHolds = "never holds"

// asked gives what a step's condition on a captured value asks of the line, or why it cannot be said. A value is the
// first one that is there.
func asked(sig *rules.Signature, name, want string) (*condition, string) {
	from := captured(sig, name)
	says := name + " " + rules.Asks(want)
	op := want[:len(want)-len(strings.TrimLeft(want, "!<>=~"))]
	want = strings.TrimSpace(want[len(op):])
	switch {
	case len(from) == 0 && op == "!" && want == "":
		return nil, neverHolds
	case len(from) == 0:
		return nil, "the signature does not capture it"
	case strings.ContainsAny(want, "${"):
		return nil, "it is compared with a value from another line"
	case op == "!" && want == "":
		return there(from, says)
	}
	var ways, empty []*condition
	for _, x := range from {
		if x.Pattern() != "" || x.Text != "" {
			return nil, "the value is extracted by a regular expression"
		}
		c, why := compared(x.Field, op, want, says)
		if c == nil {
			return nil, why
		}
		ways = append(ways, all(append(slices.Clone(empty), c)...))
		empty = append(empty, not(one(filled(x.Field, says))))
	}
	return some(ways...), ""
}

// compared tests a field as a step's condition says.
func compared(field, how, want, says string) (*condition, string) {
	l := leaf{field: field, says: says}
	switch how {
	case "", "=", "!":
		l.op, l.texts = rules.OpIn, strings.Split(want, "|")
	case "~", "!~":
		l.op, l.text = rules.OpContains, want
	case "<", ">":
		if _, err := strconv.ParseFloat(want, 64); err != nil {
			return nil, "a query cannot compare durations"
		}
		l.op, l.text = map[string]rules.Op{"<": rules.OpLess, ">": rules.OpGreater}[how], want
	default:
		return nil, "the comparison " + how + " is not supported"
	}
	if strings.HasPrefix(how, "!") {
		return not(one(l)), ""
	}
	return one(l), ""
}

// anyText is a pattern of what is not empty.
const anyText = "."

// filled asks that a field is there and holds something.
func filled(field, says string) leaf {
	return leaf{field: field, op: rules.OpRegex, text: anyText, says: says}
}

// there asks that a captured value is there: that one of the ways to it gives one.
func there(from []rules.Extract, says string) (*condition, string) {
	var ways []*condition
	for _, x := range from {
		switch {
		case x.Pattern() == "" && x.Text != "":
			return nil, "" // always
		case x.Pattern() == "":
			ways = append(ways, one(filled(x.Field, says)))
		case x.Text == "" && !groupHolds(x.Pattern()):
			return nil, "its regular expression can capture an empty value"
		default:
			ways = append(ways, one(leaf{field: x.Field, op: rules.OpRegex, text: x.Pattern(), says: says}))
		}
	}
	return some(ways...), ""
}

// groupHolds says whether the only group of a pattern holds at least one letter whenever the pattern matches.
func groupHolds(pattern string) bool {
	re, err := syntax.Parse(pattern, syntax.Perl)
	if err != nil {
		return false
	}
	holds := false
	var walk func(*syntax.Regexp, bool)
	walk = func(re *syntax.Regexp, sure bool) {
		if re.Op == syntax.OpCapture {
			holds = sure && !regexp.MustCompile("^(?:"+re.Sub[0].String()+")$").MatchString("")
		}
		sure = sure && (re.Op == syntax.OpConcat || re.Op == syntax.OpCapture || re.Op == syntax.OpPlus)
		for _, sub := range re.Sub {
			walk(sub, sure)
		}
	}
	walk(re, true)
	return holds
}

// fill puts into the summary what a query knows: the node, as {node}, and the number, as {count}. The rest is for the
// reader to fill in, as in a diagnosis.
func (t *traveller) fill(st *rules.Step) {
	t.summary = rules.Fill(oneLine(t.summary), func(name string) string {
		switch name {
		case st.On, "nodes":
			return "{node}"
		case "count":
			return "{count}"
		}
		return ""
	})
}

// steps gives a remedy as one text.
func steps(list []diagnosis.Step) string {
	var out []string
	for i, st := range list {
		text := fmt.Sprintf("%d. %s", i+1, oneLine(st.Says()))
		if st.Command != "" {
			text += " `" + oneLine(st.Command) + "`"
		}
		if st.Danger != "" {
			text += " Warning: " + strings.TrimSuffix(oneLine(st.Danger), ".") + "."
		}
		out = append(out, text)
	}
	return strings.Join(out, "\n")
}
