package summary

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
)

// A MessageList is a titled list of the types of message in the logs. It may be empty.
type MessageList struct {
	Title string
	Types []MessageType
	Note  string // says what Limit left out
}

// A MessageType stands for all lines of one signature or, if no rule matches them, of one template.
type MessageType struct {
	Pattern string // selects it in an ignore file
	Level   string // of its lines, or the severity of its signature
	Text    string // the title of the signature, or the message of the example
	Count   int
	Facts   string // follows Text: how often, where and when it was logged
	Note    string // when it is harmless, or which finding it is related to

	First  diagnosis.Time
	Record string // the example of an unrecognized message, which is at Source and Line
	Source string
	Line   int
}

// Limit returns l with at most n types.
func (l MessageList) Limit(n int) MessageList {
	l.Types, l.Note = Limit(l.Types, n, "message types")
	return l
}

// UnrecognizedMessages lists the warnings and errors that match no rule.
func (c *Citer) UnrecognizedMessages() MessageList {
	list := MessageList{Title: "Unrecognized warnings and errors"}
	for _, u := range c.r.Unrecognized {
		label := join(", ", u.Level, c.Location(u.Source, u.Line))
		u.First = onCommonClock(c.r, "", u.Source, u.First)
		if len(u.Nodes) == 1 { // otherwise it is unknown who wrote the last line
			u.Last = onCommonClock(c.r, u.Nodes[0], u.Source, u.Last)
		}
		list.Types = append(list.Types, MessageType{
			Pattern: "unrecognised:" + u.Template, Level: u.Level, Count: u.Count,
			Text:  cmp.Or(ReadableMessage(u.Text), strings.ReplaceAll(u.Template, " | ", ": ")),
			Facts: c.describeLines(u.Count, label, u.Nodes, u.First, u.Last),
			First: u.First, Record: u.Text, Source: u.Source, Line: u.Line,
		})
	}
	return list
}

// KnownMessages lists the known warnings and errors that no finding accounts for, most frequent first.
func (c *Citer) KnownMessages() []MessageList {
	during := MessageList{Title: "Other messages, logged mostly during an incident"}
	unexplained := MessageList{Title: "Known messages without a finding"}
	harmless := MessageList{Title: "Messages that can be harmless"}

	all := c.r.OtherMessages()
	slices.SortStableFunc(all, func(a, b *diagnosis.Signature) int { return b.Count - a.Count })
	for _, s := range all {
		list := &unexplained
		if s.InIncident {
			list = &during
		} else if s.Normal != "" {
			list = &harmless
		}
		list.Types = append(list.Types, c.describeSignature(s))
	}
	return []MessageList{during, unexplained, harmless}
}

// AccountedMessages lists the known messages that KnownMessages leaves out.
func (c *Citer) AccountedMessages() MessageList {
	list := MessageList{Title: "Messages that are routine or part of a finding"}
	others := c.r.OtherMessages()
	for i := range c.r.Signatures {
		s := &c.r.Signatures[i]
		if s.Covered || slices.Contains(others, s) {
			continue
		}

		t := c.describeSignature(s)
		if s.ExplainedBy != "" {
			t.Note = join(" ", "Related to finding "+s.ExplainedBy+".", t.Note)
		} else if s.InIncident {
			t.Note = join(" ", "Logged mostly during an incident.", t.Note)
		}
		list.Types = append(list.Types, t)
	}
	return list
}

// dispositionReasons say why a type of message is no finding. The note of a harmless one follows.
var dispositionReasons = map[diagnosis.Disposition]string{
	diagnosis.Harmless:    "Harmless here.",
	diagnosis.Recovered:   "Recovered: a success or a restart followed soon after each failure.",
	diagnosis.Isolated:    "Isolated: it was logged only briefly, although no recovery is logged.",
	diagnosis.Unexplained: "Unexplained: no cause or recovery is logged.",
}

func (c *Citer) describeSignature(s *diagnosis.Signature) MessageType {
	reason := dispositionReasons[s.Disposition]
	if s.InIncident && s.Disposition == diagnosis.Harmless { // a finding may rest on these very lines
		reason = ""
	}
	return MessageType{
		Pattern: s.ID, Level: string(s.Severity), Text: s.Title, Count: s.Count, First: s.First,
		Note:  join(" ", reason, s.Normal),
		Facts: c.describeLines(s.Count, string(s.Severity)+", "+s.ID, s.Nodes, s.First, s.Last),
	}
}

// describeLines returns a text such as "×2 (warning, accept-closed) on ctrl1, 19:35:55.322 to 19:35:55.325".
func (c *Citer) describeLines(count int, label string, nodes []string, first, last diagnosis.Time) string {
	out := fmt.Sprintf("×%s (%s)", textutil.Thousands(count), label)
	if len(nodes) > 0 {
		const maxNames = 8
		out += " on " + textutil.AndAtMost(diagnosis.AllInSentence(c.r.Nodes, nodes), maxNames, "other nodes")
	}
	if !first.IsZero() {
		out += ", " + c.Time(first)
	}
	if last.After(first.Time) {
		out += " to " + c.Time(last)
	}
	return out
}
