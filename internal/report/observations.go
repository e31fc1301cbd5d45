package report

import (
	"cmp"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

const (
	maxObservedMessages = 10
	maxObservedNodes    = 3   // that one entry names
	maxObservedBytes    = 400 // of the text or the quote of an entry
)

// An observedList is a titled list of observations, as every format shows it. Its texts are not escaped.
type observedList struct {
	Title   string
	Entries []observedEntry
	Omitted int
}

// An observedEntry reads "Time Node: Text Quote (Note)". Only Quote is log text.
type observedEntry struct{ Time, Node, Text, Quote, Note string }

// OmittedNote says how many entries are not shown, or returns "".
func (l observedList) OmittedNote() string {
	if l.Omitted == 0 {
		return ""
	}
	return "and " + textutil.Thousands(l.Omitted) + " more"
}

// observedLists lays out the observations of r, without the messages that are among quoted.
func observedLists(
	r *diagnosis.Result, cite *summary.Citer, quoted []summary.Quote,
) (changes, messages, states observedList) {
	o := cmp.Or(r.Observations, &diagnosis.Observations{})
	isShown := map[string]bool{} // by lineKey, and by node and message
	for _, q := range quoted {
		isShown[lineKey(q.Source, q.Line)] = true
		isShown[q.Node+" "+q.Message.Text] = true
	}
	isNew := func(e *diagnosis.Observation) bool {
		line, message := lineKey(e.Source, e.Line), e.Node+" "+summary.ParseMessage(e.Text).Text
		wasShown := isShown[line] || isShown[message]
		isShown[line], isShown[message] = true, true
		return !wasShown
	}

	changes = observedList{Title: "What changed", Omitted: o.Changes.Omitted}
	for _, e := range o.Changes.Entries {
		isNew(&e)
		changes.Entries = append(changes.Entries, newObservedEntry(&e, cite))
	}

	states = observedList{Title: "At the end of each log", Omitted: o.States.Omitted}
	for _, e := range o.States.Entries {
		if e.Node != diagnosis.ThisNode || e.What != string(diagnosis.MemberRunning) {
			states.Entries = append(states.Entries, newObservedEntry(&e, cite))
		}
	}

	others := slices.DeleteFunc(slices.Clone(o.Messages.Entries),
		func(e diagnosis.Observation) bool { return !isNew(&e) })
	room := min(len(others), maxObservedMessages, diagnosis.MaxObservations-len(changes.Entries)-len(states.Entries))
	messages = observedList{Title: "Other warnings and errors", Omitted: o.Messages.Omitted + len(others) - room}
	slices.SortStableFunc(others[:room], func(a, b diagnosis.Observation) int { return a.Time.Compare(b.Time.Time) })
	for _, e := range others[:room] {
		messages.Entries = append(messages.Entries, newObservedEntry(&e, cite))
	}
	return changes, messages, states
}

func newObservedEntry(o *diagnosis.Observation, cite *summary.Citer) observedEntry {
	nodes := textutil.AndAtMost(strings.Split(o.Node, ", "), maxObservedNodes, "more")
	repeats := summary.CountSuffix(o.Count)
	if !o.First.IsZero() && lastTime(cite, o.First, o.Time) != "" {
		repeats += ", first at " + cite.Clock.At(o.First) + lastTime(cite, o.First, o.Last)
	} else {
		repeats += lastTime(cite, o.Time, o.Last)
	}
	return observedEntry{
		Time:  cite.Clock.At(o.Time),
		Node:  nodes,
		Text:  summary.ElideMiddleBytes(strings.TrimPrefix(o.What, o.Node+" "), maxObservedBytes),
		Quote: summary.ElideMiddleBytes(summary.ParseMessage(o.Text).Format(maxObservedBytes), maxObservedBytes),
		Note:  strings.TrimLeft(cite.Location(o.Source, o.Line)+repeats, ", "),
	}
}

// lastTime returns the clause that dates the last of several lines, or "" if it would repeat the time of the first.
func lastTime(cite *summary.Citer, first, last diagnosis.Time) string {
	if !last.After(first.Time) || cite.Clock.At(last) == cite.Clock.At(first) {
		return ""
	}
	return ", last at " + cite.Clock.At(last)
}

// markdown returns the items of the list.
func (l observedList) markdown() (items []string) {
	for _, e := range l.Entries {
		lead := strings.TrimSpace(e.Time + " " + e.Node)
		item := "- " + escapeMarkdown(strings.TrimPrefix(lead+": ", ": ")+e.Text) + codeSpan(e.Quote)
		if e.Note != "" {
			item += " (" + escapeMarkdown(e.Note) + ")"
		}
		items = append(items, item+"\n")
	}
	return items
}

// section returns the list as a section of a brief.
func (l observedList) section(percent int) *briefSection {
	return &briefSection{heading: l.Title, percent: percent, items: l.markdown(), total: len(l.Entries) + l.Omitted}
}

var aliasPattern = textutil.LazyRegexp(`(?:net-\d+\.)?[a-z]+-\d+`)

// addressOwners says whose addresses the aliases in text are, or returns "" if that is not known of any.
func addressOwners(r *diagnosis.Result, text string) string {
	var parts []string
	used := aliasPattern().FindAllString(text, -1)
	for _, a := range cmp.Or(r.Observations, &diagnosis.Observations{}).Addresses {
		if slices.Contains(used, a.Alias) {
			parts = append(parts, a.Alias+" is an address of "+textutil.AndAtMost(a.Nodes, maxObservedNodes, "more"))
		}
	}
	return summary.EnsurePeriod(strings.Join(parts, "; "))
}
