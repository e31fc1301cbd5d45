package rules

import (
	"fmt"
	"strconv"
	"strings"
	"time"
)

// opNames maps each operator to its name in messages.
var opNames = map[Op]string{
	OpContains: "contains",
	OpIs:       "is",
	OpPrefix:   "starts with",
	OpSuffix:   "ends with",
	OpRegex:    "matches",
	OpIn:       "is one of",
	OpGreater:  ">",
	OpLess:     "<",
}

// String describes the condition, as in: msg contains "peer connected".
func (f *FieldCondition) String() string {
	switch f.Op {
	case OpNot:
		return "not (" + f.Not.String() + ")"
	case OpExists:
		if f.Text == "false" {
			return "no " + f.Field
		}
		return "has " + f.Field
	case OpIn:
		quoted := make([]string, len(f.Texts))
		for i, t := range f.Texts {
			quoted[i] = strconv.Quote(t)
		}
		return f.Field + " is one of " + strings.Join(quoted, ", ")
	case OpRegex:
		return f.Field + " matches /" + f.Text + "/"
	case OpGreater, OpLess:
		return f.Field + " " + opNames[f.Op] + " " + f.Text
	}
	return f.Field + " " + opNames[f.Op] + " " + strconv.Quote(f.Text)
}

// String describes the field conditions, joined by "and".
func (c *Condition) String() string {
	all := make([]string, len(c.Fields))
	for i := range c.Fields {
		all[i] = c.Fields[i].String()
	}
	return strings.Join(all, " and ")
}

// String returns the range in rule syntax, or "" if it contains every version.
func (r VersionRange) String() string {
	all := make([]string, len(r.parts))
	for i, b := range r.parts {
		all[i] = fmt.Sprintf("%s%d.%d.%d", b.op, b.version[0], b.version[1], b.version[2])
	}
	return strings.Join(all, " ")
}

// String describes the clause, as in: see raft-failed-to-contact at leader, 5 times in 1m.
func (clause *Clause) String() string {
	var b strings.Builder
	verb, ids := "see ", clause.See
	switch {
	case len(clause.Absent) > 0:
		verb, ids = "absent ", clause.Absent
	case len(clause.Maybe) > 0:
		verb, ids = "maybe ", clause.Maybe
	}

	b.WriteString(verb + strings.Join(ids, " or "))
	if clause.At != "" {
		b.WriteString(" at " + clause.At)
	}
	if len(clause.NotAt) > 0 {
		b.WriteString(" not at " + strings.Join(clause.NotAt, ", "))
	}
	if clause.As != "" {
		b.WriteString(" as " + clause.As)
	}

	for _, t := range clause.Where {
		b.WriteString(", where " + t.Name + " " + DescribeWhere(t.Value))
	}
	for _, t := range clause.Bind {
		b.WriteString(", " + t.Name + " is $" + t.Value)
	}

	if clause.Within.Of != "" {
		fmt.Fprintf(&b, ", within %s to %s of %s", clause.Within.From, clause.Within.To, clause.Within.Of)
	}
	if clause.After != "" {
		b.WriteString(", after " + clause.After)
	}
	if clause.Before != "" {
		b.WriteString(", before " + clause.Before)
	}

	if clause.Times > 1 {
		fmt.Fprintf(&b, ", %d times", clause.Times)
		if clause.In.Duration > 0 {
			b.WriteString(" in " + clause.In.String())
		}
	}
	if clause.Nodes > 1 {
		fmt.Fprintf(&b, ", on %d nodes", clause.Nodes)
	}
	return b.String()
}

// DescribeWhere describes a where condition, such as "is not 0" for "!0".
func DescribeWhere(want string) string {
	for _, w := range []struct{ op, word string }{
		{"!~", "does not contain "}, {"~=", "lists "}, {"~", "contains "}, {"!", "is not "},
	} {
		if rest, ok := strings.CutPrefix(want, w.op); ok {
			if rest == "" {
				return "is set"
			}
			if w.op == "!" {
				rest = joinWithOr(rest)
			}
			return w.word + rest
		}
	}

	if want != "" && strings.ContainsRune("<>=", rune(want[0])) {
		return want
	}
	return "is " + joinWithOr(want)
}

// joinWithOr turns "0|AddVoter" into "0 or AddVoter".
func joinWithOr(want string) string { return strings.ReplaceAll(want, "|", " or ") }

// String formats the duration without trailing zero units: 5m, not 5m0s.
func (s Span) String() string {
	text := s.Round(time.Millisecond).String()
	if strings.HasSuffix(text, "m0s") {
		text = strings.TrimSuffix(text, "0s")
	}
	if strings.HasSuffix(text, "h0m") {
		text = strings.TrimSuffix(text, "0m")
	}
	return text
}

// String describes the capture, as in "peer: peerId, or target.ID".
func (c Capture) String() string {
	all := make([]string, len(c.From))
	for i, x := range c.From {
		switch {
		case x.Text != "":
			all[i] = strconv.Quote(x.Text)
		case x.re != nil:
			all[i] = x.Field + " matching /" + x.re.String() + "/"
		default:
			all[i] = x.Field
		}
	}
	return c.Name + ": " + strings.Join(all, ", or ")
}

// Position returns the file:line:col of the signature's last definition.
func (sig *Signature) Position() string { return sig.pos.String() }

// Files returns the files that define or override the signature, in load order.
func (sig *Signature) Files() []string { return sig.files }

// Position returns the file:line:col of the diagnosis's last definition.
func (dg *Diagnosis) Position() string { return dg.pos.String() }

// Files returns the files that define or override the diagnosis, in load order.
func (dg *Diagnosis) Files() []string { return dg.files }

// SearchText returns the text by which a search finds the signature.
func (sig *Signature) SearchText() string {
	all := []string{sig.ID, sig.Title}
	for i := range sig.When {
		for _, l := range sig.When[i].literals() {
			all = append(all, l.Text)
		}
	}
	for _, t := range sig.Texts {
		all = append(all, t.Text)
	}
	return strings.Join(append(all, sig.Category), " ")
}

// SearchText returns the text by which a search finds the diagnosis.
func (dg *Diagnosis) SearchText() string {
	return strings.Join([]string{dg.ID, dg.Title, dg.Summary, strings.Join(strings.Fields(dg.CauseText()), " ")}, " ")
}
