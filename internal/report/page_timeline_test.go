package report

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

// upgradeResult has three days of logs from eight nodes, and an incident of 40 minutes that follows a restart.
func upgradeResult() *diagnosis.Result {
	start := time.Date(2026, 5, 4, 15, 0, 0, 0, time.UTC)
	at := func(d time.Duration) diagnosis.Time { return diagnosis.Time{Time: start.Add(d)} }
	from, to := at(-48*time.Hour), at(24*time.Hour)
	r := &diagnosis.Result{
		Verdict: diagnosis.Problem, Sources: []diagnosis.Source{{First: from, Last: to}},
		Timeline: diagnosis.Timeline{From: from, To: to},
		Diagnoses: []diagnosis.Diagnosis{{
			ID: "probe", Role: diagnosis.RootCause, Severity: diagnosis.Error, Status: diagnosis.Resolved,
			Nodes: []string{"b"}, Place: []string{"g"}, From: at(0), Last: at(39 * time.Minute), Until: at(40 * time.Minute),
			Evidence: []diagnosis.Evidence{{Source: "b.log", Line: 7, Node: "b", Time: at(0), Text: "refused"}},
		}},
		Events: []diagnosis.Moment{
			{Time: at(-time.Hour), Node: "g", What: "too early"},
			{Time: at(-20 * time.Second), Node: "a", What: "not involved"},
			{Time: at(-10 * time.Second), Node: "g", What: "restarted", Kind: diagnosis.ProcessStarted},
			{Time: at(0), Node: "b", What: "lost g"}, {Time: at(time.Second), Node: "g", What: "lost b"},
		},
	}
	for i := range r.Events {
		r.Events[i].Source = r.Events[i].Node + ".log"
	}
	for node := range strings.SplitSeq("abcdefgh", "") {
		r.Timeline.Lanes = append(r.Timeline.Lanes, diagnosis.Lane{
			Node: node, Links: []diagnosis.DownLink{{From: at(0), To: at(time.Minute), Peer: "g"}},
			Spans: []diagnosis.Span{{From: from, To: at(0), State: "up"}, {From: at(0), To: at(time.Minute), State: "down"},
				{From: at(time.Minute), To: to, State: "unseen"}, {From: from, To: at(0), State: "leader"}},
		})
	}
	return r
}

func timelinesOf(r *diagnosis.Result) []pageTimeline {
	return pageTimelines(r, summary.ForResult(r), summary.NewCiter(r))
}

func TestTimeline_TellsTheStory(t *testing.T) {
	timeline := timelinesOf(upgradeResult())[0]
	var got []string
	for _, s := range timeline.Steps {
		got = append(got, s.Letter+" "+s.Phase+" "+s.What)
	}
	c := timeline.Charts[0]
	for _, l := range c.Lanes {
		got = append(got, l.Label)
	}
	want := []string{"A before restarted", "B start The incident began", "C during lost g", "D during lost b",
		"E recovery Resolved after 40m", "Incident", "g", "b"}
	if !slices.Equal(got, want) {
		t.Errorf("steps and lanes:\n got %q\nwant %q", got, want)
	}
	if span := c.spec.to.Sub(c.spec.from); span > time.Hour || c.Pins[1].X-c.Pins[0].X < pinSpacing {
		t.Errorf("the chart covers %v, with the restart at %v and the start at %v", span, c.Pins[0].X, c.Pins[1].X)
	}
}

func TestTimeline_LabelsDoNotOverlap(t *testing.T) {
	for _, r := range []*diagnosis.Result{upgradeResult(), hostileResult()} {
		for _, timeline := range timelinesOf(r) {
			for _, c := range timeline.Charts {
				right := 0.0
				place := func(text string, left, width float64) {
					if left < right-0.1 || left+width > float64(c.W)+0.1 {
						t.Errorf("%s chart: %q at %v overlaps a label or the edge", c.Name, text, left)
					}
					right = left + width
				}
				for _, tick := range c.Ticks {
					width := float64(len(tick.Text)) * charWidth
					place(tick.Text, tick.X-map[string]float64{"middle": width / 2}[tick.Anchor], width)
				}
				right = 0
				for _, p := range c.Pins {
					place(p.Letter, p.HeadX-10, 20)
				}
			}
		}
	}
}

func TestTimeline_LegendHasEverySymbol(t *testing.T) {
	out := renderHTML(t, Page{Result: upgradeResult()})
	bars := regexp.MustCompile(`<rect class="s-(\w+)"`).FindAllStringSubmatch(out, -1)
	for _, m := range bars {
		if m[1] != "track" && !strings.Contains(out, `<i class="`+m[1]+`">`) {
			t.Errorf("the legend lacks %s", m[1])
		}
	}
	for _, want := range []string{`<path class="m"`, `<i class="evidence">`, "event listed below", "time compressed"} {
		if len(bars) == 0 || !strings.Contains(out, want) {
			t.Errorf("the page lacks %s", want)
		}
	}
}

func TestHTML_SeveralIncidentsHaveHeadingsAndNotesComeLast(t *testing.T) {
	r := upgradeResult()
	r.Diagnoses = append(r.Diagnoses, r.Diagnoses[0])
	r.Diagnoses[0].Title, r.Diagnoses[0].Summary, r.Diagnoses[1].Title = "First title", "First summary.", "Second title"
	r.Interruptions = &diagnosis.Interruptions{Count: 2, LongestMS: 3000}
	rest := renderHTML(t, Page{Result: r})
	for _, want := range []string{"Second title", "First title</h2>", "First summary.", "2 brief bursts", "</header>",
		"All incidents", "2. Second title", "Incident 1 in detail"} {
		var found bool
		if _, rest, found = strings.Cut(rest, want); !found {
			t.Fatalf("%q is missing or out of order", want)
		}
	}
}

func TestHTML_OnlyDataLossWarningsStandOut(t *testing.T) {
	r, recipe := upgradeResult(), &diagnosis.Recipe{}
	r.Diagnoses[0].Remediation = []diagnosis.Step{
		{Command: "backup", Danger: "slow"}, {Do: "Reset it:", Introduces: true, Danger: "loses data"},
		{Command: "stop", Danger: "offline", Impact: diagnosis.ImpactStop, Recipe: recipe},
		{Command: "move", Danger: "only copy", Impact: diagnosis.ImpactReset, Recipe: recipe},
	}
	var got []string
	for _, m := range regexp.MustCompile(`"danger"><b>Warning:</b> ([^<]+)`).FindAllStringSubmatch(renderHTML(t, Page{Result: r}), -1) {
		got = append(got, m[1])
	}
	if want := []string{"loses data.", "only copy."}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestLeaderNote_OnlyIfTheFirstElectionIsLate(t *testing.T) {
	for elected, want := range map[int]int{5: 0, 3600: 2} {
		span := diagnosis.Span{State: "leader", From: diagnosis.Time{Time: secondsAfterMidnight(elected)}}
		spec := chartSpec{from: secondsAfterMidnight(0), lanes: []diagnosis.Lane{{Spans: []diagnosis.Span{span}}}}
		if got := leaderNote(&spec); len(got) != want {
			t.Errorf("elected after %d s: got %q", elected, got)
		}
	}
}

func TestTimeline_ShowsAShutdownAtTheEndOfTheLogs(t *testing.T) {
	r := upgradeResult()
	r.Diagnoses, r.Verdict, r.Nodes = nil, diagnosis.Healthy, []diagnosis.Node{{Name: "a", LastState: "stopped"}}
	up := []diagnosis.Span{{State: "up", From: r.Timeline.From, To: r.Timeline.To}}
	r.Timeline.Lanes = []diagnosis.Lane{{Node: "a", Spans: up}, {Node: "b", Spans: up}}
	c := timelinesOf(r)[0].Charts[0]
	if !c.States["down"] || c.Lanes[0].Detail != "stopped at end of log" || c.Lanes[1].Detail != "" {
		t.Errorf("got the symbols %v and the lanes %+v", c.States, c.Lanes)
	}
}
