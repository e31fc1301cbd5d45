package describe

import (
	"cmp"
	"maps"
	"slices"
	"sort"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/pipeline/decide/finding"
)

// maxLinesPerOccurrence limits the lines of one occurrence that are searched for errors. They are evenly spaced.
const maxLinesPerOccurrence = 100

// titleOccurrences gives each occurrence of a signature's finding a title with its own errors, if they differ.
func titleOccurrences(d *diagnosis.Diagnosis, c *finding.Linked) {
	if len(d.Occurrences) < 2 || c.Reason == nil || d.Title != c.Signature.Title+": "+c.Reason.Summary {
		return
	}

	lines := make([][]*event.Match, len(d.Occurrences))
	for _, m := range c.Lines {
		i := occurrenceOf(d.Occurrences, m)
		lines[i] = append(lines[i], m)
	}

	titled := slices.Clone(d.Occurrences)
	differ := false
	for i := range titled {
		titled[i].Title = c.Signature.Title
		if errors := commonErrors(c, lines[i]); len(errors) > 0 {
			titled[i].Title += ": " + strings.Join(errors, "; ")
		}
		differ = differ || titled[i].Title != titled[0].Title
	}

	if differ {
		d.Occurrences = titled
		d.SharedTitle = c.Signature.Title
	}
}

// titleOccurrencesByIncident gives each occurrence the headline of its own incident, and notes whether the finding's
// headline is true of all of them.
func titleOccurrencesByIncident(d *diagnosis.Diagnosis, c *finding.Linked) {
	if len(c.Led) < 2 {
		return
	}

	d.Occurrences = slices.Clone(d.Occurrences)
	for _, inc := range c.Led {
		d.PlacesDiffer = d.PlacesDiffer || d.Headline != "" && !hasSameCause(inc, c.Incident)
		o := &d.Occurrences[occurrenceOf(d.Occurrences, &event.Match{At: inc.From.Time})]
		if o.From.Equal(inc.From.Time) && o.Until.Equal(inc.Until.Time) {
			o.Title = cmp.Or(headlineOf(c, inc), o.Title)
		}
	}

	if c.Incident.Fault != nil && !d.PlacesDiffer {
		d.SharedTitle = "" // the fault is true of all, whatever their errors
	}
}

// hasSameCause reports whether two incidents with the same lead have the same fault or, failing that, the same place.
func hasSameCause(a, b *finding.Incident) bool {
	x, y := a.Lead(), b.Lead()
	if a.Fault != nil || b.Fault != nil {
		return a.Fault.Equal(b.Fault)
	} else if x.Own || len(x.Targets) == 0 {
		return maps.Equal(x.Observers, y.Observers)
	}
	return maps.Equal(x.Targets, y.Targets)
}

// headlineOf returns the headline of one of the incidents that c leads, or "" if neither its fault nor the signature
// has one.
func headlineOf(c *finding.Linked, inc *finding.Incident) string {
	other := *c
	other.Incident = inc
	other.Course = c.During(inc.Outcome)

	headline, _ := faultHeadline(&other)
	if sig := c.Signature; headline == "" && sig != nil {
		template := pick(&other, sig.Headline, sig.ResolvedHeadline)
		headline = fillComplete(template, incidentValues(&other), incidentLists(&other))
	}
	return headline
}

// occurrenceOf returns the index of the last occurrence that starts no later than m, or 0 if there is none.
func occurrenceOf(all []diagnosis.Occurrence, m *event.Match) int {
	return max(0, sort.Search(len(all), func(i int) bool { return all[i].From.After(m.At) })-1)
}

// commonErrors returns the known errors that make up at least a tenth of some lines, the most frequent first.
func commonErrors(c *finding.Linked, lines []*event.Match) []string {
	counts := map[string]int{}
	total := 0
	for i := 0; i < len(lines); i += 1 + len(lines)/maxLinesPerOccurrence {
		if r := c.ReasonIn(lines[i]); r != nil {
			counts[r.Summary] += lines[i].Count
		}
		total += lines[i].Count
	}

	errors := slices.DeleteFunc(textutil.SortedKeys(counts), func(e string) bool { return counts[e]*10 < total })
	slices.SortStableFunc(errors, func(a, b string) int { return cmp.Compare(counts[b], counts[a]) })
	return errors
}
