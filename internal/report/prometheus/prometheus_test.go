package prometheus

import (
	"fmt"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"zlog/internal/data/diagnosis"
)

func prometheusText(t *testing.T, r *diagnosis.Result) string {
	t.Helper()
	var out strings.Builder
	if err := Write(&out, MetricsOf(r)); err != nil {
		t.Fatal(err)
	}
	return out.String()
}

func TestPrometheus(t *testing.T) {
	end := time.Date(2026, 11, 22, 19, 36, 11, 250e6, time.UTC)
	full := diagnosis.Diagnosis{
		ID: "disk-full", Severity: diagnosis.Critical, Status: diagnosis.Ongoing, Role: diagnosis.RootCause,
	}
	unmatched := diagnosis.Diagnosis{ID: "x", Unmatched: true, Severity: diagnosis.Error, Role: diagnosis.RootCause}
	text := prometheusText(t, &diagnosis.Result{
		Verdict:   diagnosis.Problem,
		Diagnoses: []diagnosis.Diagnosis{full, unmatched, full},
		Sources: []diagnosis.Source{
			{Name: "a.log", Last: diagnosis.Time{Time: end}},
			{Name: "a.log.1", Last: diagnosis.Time{Time: end.Add(-time.Hour)}},
			{Name: "b.log", Error: "permission denied"},
		},
		Nodes: []diagnosis.Node{
			{Name: `a"} 1`, Sources: []string{"a.log", "a.log.1"}},
			{Name: "without-timestamps", Sources: []string{"b.log"}},
			{Name: "without-log"},
		},
	})
	var got strings.Builder
	for line := range strings.Lines(text) {
		if !strings.HasPrefix(line, "#") {
			got.WriteString(line)
		}
	}
	const want = `zlog_verdict{verdict="healthy"} 0
zlog_verdict{verdict="not-assessable"} 0
zlog_verdict{verdict="problem"} 1
zlog_incidents{id="disk-full",severity="critical",status="ongoing"} 2
zlog_incidents{id="unmatched",severity="error",status="unknown"} 1
zlog_findings{id="disk-full",severity="critical",status="ongoing",role="root-cause"} 2
zlog_findings{id="unmatched",severity="error",status="unknown",role="root-cause"} 1
zlog_node_last_log_timestamp_seconds{node="a\"} 1"} 1795376171.25
zlog_nodes 2
zlog_source_errors 1
`
	if got.String() != want {
		t.Errorf("got\n%swant\n%s", &got, want)
	}
}

func TestPrometheus_BoundsLabels(t *testing.T) {
	r := &diagnosis.Result{Sources: []diagnosis.Source{{Name: "log", Last: diagnosis.Time{Time: time.Unix(1, 0)}}}}
	for i := range 2 * maxNodeMetrics {
		name := fmt.Sprint("\xff\n\x1b", strings.Repeat("é", 500), i)
		r.Nodes = append(r.Nodes, diagnosis.Node{Name: name, Sources: []string{"log"}})
	}
	series := 0
	for line := range strings.Lines(prometheusText(t, r)) {
		if strings.HasPrefix(line, metricLastLog) {
			series++
		}
		if len(line) > 2*maxLabelBytes || !utf8.ValidString(line) || strings.Contains(line, "\x1b") {
			t.Fatalf("unsafe line %q", line)
		}
	}
	if series != maxNodeMetrics {
		t.Errorf("%d node series, want %d", series, maxNodeMetrics)
	}
}

func TestPrometheus_IncidentStatus(t *testing.T) {
	finding := func(id string, status diagnosis.Status, role diagnosis.Role, cause string) diagnosis.Diagnosis {
		return diagnosis.Diagnosis{ID: id, Severity: diagnosis.Error, Status: status, Role: role, ExplainedBy: cause}
	}
	recent := finding("recent", diagnosis.Ongoing, diagnosis.RootCause, "")
	recent.ProvisionalAt = time.Unix(1, 0)
	text := prometheusText(t, &diagnosis.Result{Diagnoses: []diagnosis.Diagnosis{
		recent,
		finding("past", diagnosis.Resolved, diagnosis.RootCause, ""),
		finding("cause", diagnosis.Ongoing, diagnosis.RootCause, ""),
		finding("effect", diagnosis.Ongoing, diagnosis.Consequence, "cause"),
	}})
	const want = `gauge
zlog_incidents{id="cause",severity="error",status="ongoing"} 1
zlog_incidents{id="recent",severity="error",status="provisional"} 1
#`
	if !strings.Contains(text, want) {
		t.Errorf("got\n%s", text)
	}
}
