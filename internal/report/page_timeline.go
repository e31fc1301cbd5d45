package report

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

// pageTimeline is one chart of the page at every screen width, with its text.
type pageTimeline struct {
	Heading string // empty if it is the only one
	Charts  []chart
	Steps   []storyStep
	Notes   []string
}

const (
	maxOverviewRows    = 12
	maxEffectRows      = 3
	maxLanesShownWhole = 5 // a network with more nodes is reduced to those that are involved
)

// pageTimelines returns the charts of the page: an overview if there are several incidents, and the story of the first.
// Without a story, there is one chart of the whole logs.
func pageTimelines(r *diagnosis.Result, a *summary.Answer, cite *summary.Citer) []pageTimeline {
	found := summary.Findings(r)
	var all []pageTimeline
	add := func(t pageTimeline, spec chartSpec) {
		if len(spec.lanes)+len(spec.rows) == 0 || spec.from.IsZero() || !spec.to.After(spec.from) {
			return
		}

		spec.nodes = map[string]*diagnosis.Node{}
		for i := range r.Nodes {
			spec.nodes[r.Nodes[i].Name] = &r.Nodes[i]
		}
		for _, width := range []int{wideChartWidth, mediumChartWidth, narrowChartWidth} {
			t.Charts = append(t.Charts, layoutChart(&spec, width))
		}
		all = append(all, t)
	}

	s := newStory(r, a.Finding, cite)
	if s == nil || len(found) == 0 {
		spec := wholeLogsChart(r, a)
		add(pageTimeline{Notes: append(laneNote(r, &spec), leaderNote(&spec)...)}, spec)
		return all
	}

	detail := pageTimeline{Steps: s.steps}
	if len(found) > 1 || len(a.Finding.Occurrences) > 1 {
		overview := pageTimeline{Heading: "All incidents"}
		if note := summary.TruncationNote(len(found), maxOverviewRows, "incidents"); note != "" {
			overview.Notes = []string{note}
		}
		add(overview, overviewChart(r, a, found))
		detail.Heading = "The latest occurrence"
		if len(found) > 1 {
			detail.Heading = "Incident 1 in detail"
		} else if last := a.Finding.Occurrences[len(a.Finding.Occurrences)-1]; !last.From.Equal(s.span.From.Time) {
			detail.Heading = "The reported occurrence"
		}
	}

	spec := storyChart(r, a, s)
	detail.Notes = laneNote(r, &spec)
	if spec.from.After(r.Timeline.From.Time) || spec.to.Before(r.Timeline.To.Time) {
		detail.Notes = append(detail.Notes,
			"The chart is zoomed to the incident. The logs cover "+summary.LogRange(r)+".")
	}
	add(detail, spec)
	return all
}

func laneNote(r *diagnosis.Result, spec *chartSpec) []string {
	if all := len(r.Timeline.Lanes); all > len(spec.lanes) {
		return []string{fmt.Sprintf("Showing %d of %d nodes.", len(spec.lanes), all)}
	}
	return nil
}

// leaderNote explains why a chart of controllers that were already running starts without a leader.
func leaderNote(spec *chartSpec) []string {
	const startup = time.Minute
	var first diagnosis.Time
	for _, l := range spec.lanes {
		for _, s := range l.Spans {
			if s.State == diagnosis.LaneLeader && (first.IsZero() || s.From.Before(first.Time)) {
				first = s.From
			}
		}
	}

	if first.Sub(spec.from) < startup {
		return nil
	}
	return []string{
		"The first election in the logs was won at " + spec.clock.At(first) + ".",
		"If there was a leader before, it is not marked.",
	}
}

// wholeLogsChart shows every node for the whole time, with the incidents shaded.
func wholeLogsChart(r *diagnosis.Result, a *summary.Answer) chartSpec {
	spec := chartSpec{clock: a.Clock, from: r.Timeline.From.Time, to: r.Timeline.To.Time, fold: true}
	found := summary.Findings(r)

	spec.lanes = r.Timeline.Lanes
	if len(found) > 0 {
		spec.lanes = involvedFirst(spec.lanes, found[0].Place, involvedNodes(r, found[0]))
	}
	spec.lanes = spec.lanes[:min(len(spec.lanes), maxChartLanes)]

	for _, d := range found[:min(len(found), maxPageDiagnoses)] {
		spec.shades = append(spec.shades, findingRow(r, a, d, "incident"))
	}
	return spec
}

// overviewChart has one row for each incident, on a linear axis.
func overviewChart(r *diagnosis.Result, a *summary.Answer, found []*diagnosis.Diagnosis) chartSpec {
	spec := chartSpec{clock: a.Clock, from: r.Timeline.From.Time, to: r.Timeline.To.Time}
	for i, d := range found[:min(len(found), maxOverviewRows)] {
		row := findingRow(r, a, d, "incident")
		if len(found) > 1 {
			row.label = fmt.Sprintf("%d. %s", i+1, d.TitleOfAll())
		}
		spec.rows = append(spec.rows, row)
	}
	return spec
}

// storyChart shows one incident, its first consequences and its nodes, from the events before it to its recovery.
func storyChart(r *diagnosis.Result, a *summary.Answer, s *story) chartSpec {
	spec := chartSpec{clock: a.Clock, steps: s.steps, roles: s.roles}
	spec.from, spec.to, spec.fold = s.window(&r.Timeline)

	incident := findingRow(r, a, a.Finding, "incident")
	spec.shades = []chartRow{incident}
	incident.label = "Incident"
	spec.rows = []chartRow{incident}

	effects := withConsequences(r, a.Finding)[1:]
	slices.SortStableFunc(effects, func(a, b *diagnosis.Diagnosis) int { return b.Severity.Rank() - a.Severity.Rank() })
	for _, d := range effects {
		row := findingRow(r, a, d, "effect")
		if len(spec.rows) <= maxEffectRows && len(row.spans) > 0 &&
			diagnosis.AnyOverlaps(row.spans, spec.from, spec.to) {
			row.label, row.detail = "Consequence", d.TitleOfAll()
			spec.rows = append(spec.rows, row)
		}
	}

	for _, l := range involvedFirst(r.Timeline.Lanes, a.Finding.Place, s.roles) {
		if len(spec.lanes) < maxChartLanes && (s.roles[l.Node] != "" || len(r.Timeline.Lanes) <= maxLanesShownWhole) {
			spec.lanes = append(spec.lanes, l)
		}
	}

	for i, e := range a.Evidence {
		if e.Source != "" && !e.Time.IsZero() {
			spec.evidence = append(spec.evidence, chartEvidence{
				node: e.Node, ref: fmt.Sprintf("p%d", i+1), time: e.Time.Time,
				tip: e.Qualify(a.Clock.At(e.Time)) + " " + textutil.Clip(summary.ReadableMessage(e.Text), 160),
			})
		}
	}
	return spec
}

func findingRow(r *diagnosis.Result, a *summary.Answer, d *diagnosis.Diagnosis, class string) chartRow {
	title := cmp.Or(d.SharedTitle, summary.Title(d))
	return chartRow{label: title, class: class, tip: title + "\n" + a.Clock.When(d), spans: summary.Spans(r, d)}
}

// involvedFirst orders lanes by the part that their nodes have in an incident, starting with its place.
func involvedFirst(lanes []diagnosis.Lane, place []string, roles map[string]diagnosis.MapState) []diagnosis.Lane {
	rank := func(l diagnosis.Lane) int {
		switch {
		case slices.Contains(place, l.Node):
			return diagnosis.MapFailed.Rank()
		case roles[l.Node] == "":
			return -1
		}
		return roles[l.Node].Rank()
	}
	return slices.SortedStableFunc(slices.Values(lanes), func(a, b diagnosis.Lane) int { return rank(b) - rank(a) })
}
