package tui

import (
	"slices"
	"strings"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

// incidentKey identifies a finding and, if from is set, one of its occurrences other than the reported one.
type incidentKey struct{ finding, from string }

func findingKey(d *diagnosis.Diagnosis) string { return d.ID + " " + strings.Join(d.Nodes, " ") }

// incident is a finding with the findings that it led to.
type incident struct {
	summary.FindingRow
	id      string      // the findingKey, made unique
	cause   *incident   // nil unless it is a consequence
	effects []*incident // direct consequences
}

func (in *incident) key() incidentKey { return incidentKey{finding: in.id} }

// incidentList holds every finding of a result: first the incidents, numbered as in the text answer, and then their
// consequences and the transient findings.
type incidentList struct {
	all   []*incident
	count int // of incidents
}

// incidents returns the findings of the current result. They are cached until the result changes.
func (m *Model) incidents() *incidentList {
	if m.cachedIncidents == nil {
		m.cachedIncidents = newIncidentList(m.result, m.overallSummary())
	}
	return m.cachedIncidents
}

func newIncidentList(r *diagnosis.Result, a *summary.Answer) *incidentList {
	rows := a.Rows
	if len(rows) == 0 && a.Finding != nil {
		rows = []summary.FindingRow{{Finding: a.Finding, Status: a.Status, Title: a.Headline}}
	}

	l := &incidentList{count: len(rows)}
	for _, row := range rows {
		l.all = append(l.all, &incident{FindingRow: row})
	}
	for i := range r.Diagnoses {
		d := &r.Diagnoses[i]
		if !slices.ContainsFunc(rows, func(row summary.FindingRow) bool { return row.Finding == d }) {
			l.all = append(l.all, &incident{Finding: d, Title: summary.Title(d)})
		}
	}

	seen := map[string]int{} // one rule can have several findings on the same nodes, such as one per service
	for _, in := range l.all {
		key := findingKey(in.Finding)
		in.id = key + strings.Repeat("+", seen[key])
		seen[key]++
	}

	causedBy := summary.LinkConsequences(r)
	for _, in := range l.all[l.count:] {
		if i := slices.IndexFunc(l.all, func(c *incident) bool { return c.Finding == causedBy[in.Finding] }); i >= 0 {
			in.cause = l.all[i]
			in.cause.effects = append(in.cause.effects, in)
		}
	}
	return l
}

// index returns the position of the finding with the given key, or -1.
func (l *incidentList) index(key incidentKey) int {
	return slices.IndexFunc(l.all, func(in *incident) bool { return in.id == key.finding })
}

// countEffects returns the number of direct and indirect consequences of in.
func (in *incident) countEffects() int {
	n := len(in.effects)
	for _, e := range in.effects {
		n += e.countEffects()
	}
	return n
}

// occurrenceKey returns the key that selects occurrence o of in.
func (in *incident) occurrenceKey(o diagnosis.Occurrence) incidentKey {
	key := in.key()
	if !o.From.Equal(in.Finding.From.Time) {
		key.from = o.From.String()
	}
	return key
}

// occurrence returns the finding of in with the times of the occurrence that key selects.
func (in *incident) occurrence(key incidentKey) *diagnosis.Diagnosis {
	for _, o := range in.Finding.Occurrences {
		if in.occurrenceKey(o) == key {
			return during(in.Finding, o)
		}
	}
	return in.Finding
}

// during returns d as of its occurrence o. The headline is dropped from any but the occurrence that it describes.
func during(d *diagnosis.Diagnosis, o diagnosis.Occurrence) *diagnosis.Diagnosis {
	if len(d.Occurrences) < 2 || o.From.Equal(d.From.Time) {
		return d
	}

	c := *d
	c.First = o.From
	c.From = o.From
	c.Last = o.Last
	c.Until = o.Until
	c.Status = o.Status
	c.Title = d.TitleOf(&o)
	if len(o.Nodes) > 0 {
		c.Nodes = o.Nodes
	}

	c.Headline = ""
	c.Dial = nil
	c.Impact = nil
	c.Members = nil
	return &c
}

// chainLink is one finding in the chain from a cause to its symptoms.
type chainLink struct {
	incident *incident
	finding  *diagnosis.Diagnosis // with the times of the relevant occurrence
	effects  []*chainLink         // by start time
}

// effectSlack is how far outside an occurrence of its cause an effect may be and still belong to it.
const effectSlack = 10 * time.Minute

// chain returns what in led to during d, which is one of its occurrences. An effect that coincides with none of the
// occurrences belongs to the reported one, so that every effect is in some chain.
func (in *incident) chain(d *diagnosis.Diagnosis) *chainLink {
	link := &chainLink{incident: in, finding: d}
	coincides := func(with []diagnosis.Occurrence) func(diagnosis.Occurrence) bool {
		return func(o diagnosis.Occurrence) bool {
			return diagnosis.AnyOverlaps(with, o.From.Add(-effectSlack), o.End().Add(effectSlack))
		}
	}
	this := slices.DeleteFunc(slices.Clone(in.Finding.Occurrences),
		func(o diagnosis.Occurrence) bool { return !o.From.Equal(d.From.Time) })

	for _, e := range in.effects {
		times := e.Finding.Occurrences
		i := slices.IndexFunc(times, coincides(this))
		switch {
		case d == in.Finding && e.Finding.Status == diagnosis.Ongoing:
			link.effects = append(link.effects, e.chain(e.Finding))
		case i >= 0:
			link.effects = append(link.effects, e.chain(during(e.Finding, times[i])))
		case d == in.Finding && !slices.ContainsFunc(times, coincides(in.Finding.Occurrences)):
			link.effects = append(link.effects, e.chain(e.Finding))
		}
	}

	slices.SortStableFunc(link.effects,
		func(a, b *chainLink) int { return incidentStart(a.finding).Compare(incidentStart(b.finding).Time) })
	return link
}

// descendants returns the direct and indirect effects of l, each before its own effects.
func (l *chainLink) descendants() []*chainLink {
	var out []*chainLink
	for _, e := range l.effects {
		out = append(append(out, e), e.descendants()...)
	}
	return out
}

func incidentStart(d *diagnosis.Diagnosis) diagnosis.Time {
	t, _ := latestOccurrenceRange(d)
	return diagnosis.Time{Time: t}
}

// describeTime returns the status and time of the one occurrence whose times d has.
func describeTime(clock summary.Clock, d *diagnosis.Diagnosis) string {
	once := *d
	once.Occurrences = nil
	return clock.When(&once)
}
