package fleet

import (
	"slices"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/base/timefmt"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report/prometheus"
	"zlog/internal/report/summary"
)

// Cluster summarizes the diagnosis of one cluster. Its JSON form is part of Schema.
type Cluster struct {
	Name      string             `json:"cluster"`
	Verdict   diagnosis.Verdict  `json:"verdict"`
	RootCause string             `json:"root_cause"` // rule ID; empty if there is none
	Title     string             `json:"title"`
	Severity  diagnosis.Severity `json:"severity"`
	Since     diagnosis.Time     `json:"since"`
	Nodes     []string           `json:"nodes"`
	Fetched   int64              `json:"fetched"` // lines
	Stored    int64              `json:"stored"`  // lines
	Limits    []string           `json:"limits"`  // sorted IDs of the limits of the input
	Error     string             `json:"error,omitempty"`
	Headline  string             `json:"says"`
	Status    string             `json:"aside"`            // the line below the headline
	Silent    *diagnosis.Time    `json:"silent,omitempty"` // time of the last line, if logs have stopped arriving
	New       bool               `json:"new"`              // see State.MarkNew

	// Worst is the highest severity among the findings, or empty if there are none.
	Worst diagnosis.Severity `json:"-"`

	mark     summary.Status
	texts    map[timefmt.Zone]clusterText // in UTC and in Options.Zone
	findings []string                     // rule IDs, each also with every service at which it began
	metrics  prometheus.Metrics
}

// clusterText is the headline of a cluster and its status line, for a reader.
type clusterText struct{ headline, status string }

// Ranks for sorting. Clusters with a current problem come before these, in order of severity.
const (
	rankUnknown = iota + 4
	rankResolved
	rankHealthy
)

func newCluster(name string) Cluster {
	return Cluster{
		Name:    name,
		Verdict: diagnosis.NotAssessable,
		Nodes:   []string{},
		Limits:  []string{},
		mark:    summary.StatusInconclusive,
	}
}

func (c *Cluster) markSilent(since time.Time) { c.Silent = &diagnosis.Time{Time: since} }

// setError records the first error.
func (c *Cluster) setError(message string) {
	if c.Error == "" {
		c.Error = textutil.Escape(message)
	}
}

// summarize fills in c from its result, which is too large to keep for every cluster.
func (c *Cluster) summarize(r *diagnosis.Result, zone timefmt.Zone) {
	c.Verdict = r.Verdict
	c.metrics = prometheus.MetricsOf(r)

	answer := summary.ForResult(r.ForPeople())
	c.mark = answer.Status
	c.Headline, c.Status = headlineAndStatus(r)
	c.texts = map[timefmt.Zone]clusterText{}
	for _, zoned := range slices.Compact([]*diagnosis.Result{r, r.In(zone)}) {
		headline, status := headlineAndStatus(zoned)
		c.texts[zoned.Zone] = clusterText{headline, status}
	}
	if d := answer.Finding; d != nil {
		c.RootCause = d.ID
		c.Title = d.Title
		c.Severity = d.Severity
		c.Since = d.First
	}

	for _, d := range summary.Findings(r) {
		c.findings = append(c.findings, d.ID)
		for _, service := range d.FailingServices() {
			c.findings = append(c.findings, d.ID+serviceSeparator+service)
		}
	}

	for i := range r.Nodes {
		c.Nodes = append(c.Nodes, diagnosis.Unmarked(r.Nodes[i].Name))
	}
	for i := range r.Sources {
		c.Fetched += int64(r.Sources[i].Lines)
		c.Stored += r.Sources[i].Stored
		c.setError(r.Sources[i].Error)
	}

	for _, u := range r.Limitations {
		if u.IsOfInput() {
			c.Limits = append(c.Limits, u.ID)
		}
	}
	slices.Sort(c.Limits)
	c.Limits = slices.Compact(c.Limits)

	for i := range r.Diagnoses {
		d := &r.Diagnoses[i]
		if c.Worst == "" || d.Severity.Rank() > c.Worst.Rank() {
			c.Worst = d.Severity
		}
	}
}

// rank returns the position of c in the output. Lower is more urgent.
func (c *Cluster) rank() int {
	switch {
	case c.mark == summary.StatusProblem:
		return diagnosis.Critical.Rank() - c.Worst.Rank()
	case c.Silent != nil, c.Error != "", c.mark == summary.StatusInconclusive:
		return rankUnknown
	case c.mark == summary.StatusResolved:
		return rankResolved
	}
	return rankHealthy
}

// headlineAndStatus returns the two lines that sum up a result. With several findings, they are about the first.
func headlineAndStatus(r *diagnosis.Result) (headline, status string) {
	shown := r.ForPeople()
	if findings := summary.Findings(shown); len(findings) > 1 {
		first := summary.ForFinding(shown, findings[0])
		return first.Headline, first.Subtitle + " · " + textutil.Count(len(findings)-1, "more finding", "more findings")
	}
	answer := summary.ForResult(shown)
	return answer.Headline, answer.Subtitle
}
