package fleet

import (
	"slices"
	"time"

	"zlog/internal/base/textutil"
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
	findings []string // rule IDs, each also with every service at which it began
	metrics  prometheus.Metrics
}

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
func (c *Cluster) summarize(r *diagnosis.Result) {
	c.Verdict = r.Verdict
	c.metrics = prometheus.MetricsOf(r)

	shown := r.ForPeople()
	answer := summary.ForResult(shown)
	c.mark = answer.Status
	c.Headline = answer.Headline
	c.Status = answer.Subtitle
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
	if findings := summary.Findings(shown); len(findings) > 1 {
		first := summary.ForFinding(shown, findings[0])
		c.Headline = first.Headline
		c.Status = first.Subtitle + " · " + textutil.Count(len(findings)-1, "more finding", "more findings")
	}

	for i := range r.Nodes {
		c.Nodes = append(c.Nodes, r.Nodes[i].Name)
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
