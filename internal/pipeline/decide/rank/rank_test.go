package rank

import (
	"strings"
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
)

// parseFinding returns an error that differs from the default by some traits.
func parseFinding(id, traits string) diagnosis.Diagnosis {
	start := diagnosis.Time{Time: time.Date(2026, 3, 2, 8, 0, 0, 0, time.UTC)}
	d := diagnosis.Diagnosis{ID: id, Severity: diagnosis.Error, Confidence: diagnosis.Likely, Role: diagnosis.Contributing, First: start, Count: 1}
	for trait := range strings.FieldsSeq(traits) {
		switch trait {
		case "info", "warning", "critical":
			d.Severity = diagnosis.Severity(trait)
		case "root-cause", "consequence", "transient":
			d.Role = diagnosis.Role(trait)
		case "ongoing", "over":
			d.Status = diagnosis.Status(trait)
		case "certain":
			d.Confidence = diagnosis.Certain
		case "unmatched":
			d.Unmatched = true
		case "locates":
			d.LocatesOutage = true
		case "stale":
			d.Stale = true
		case "untimed":
			d.First = diagnosis.Time{}
		case "older":
			d.First.Time = start.Add(-time.Hour)
		case "dense":
			d.Count = 1000
		case "long":
			end := diagnosis.Time{Time: start.Add(3 * time.Hour)}
			d.Occurrences = []diagnosis.Occurrence{{From: start, Last: end, Until: end}}
		case "outage":
			d.Impact = &diagnosis.Impact{Services: []string{"wiki"}}
		case "elsewhere":
			d.Cluster = "other"
		default:
			panic(trait)
		}
	}
	return d
}

func TestFindings_Order(t *testing.T) {
	for _, tc := range []struct{ name, first, second string }{
		{"current before resolved", "warning", "critical over"},
		{"current before stale", "warning", "critical stale"},
		{"resolved before information", "over", "info root-cause"},
		{"information before consequences", "info", "consequence critical"},
		{"consequences before transient events", "consequence info", "transient critical"},
		{"an ongoing outage before a root cause", "outage ongoing", "root-cause ongoing"},
		{"the place of an outage before its symptom", "locates ongoing", "outage ongoing certain"},
		{"an outage must be ongoing to lead", "root-cause", "outage"},
		{"a root cause before a finding with a rule", "root-cause unmatched", ""},
		{"a rule before severity", "warning", "unmatched"},
		{"critical before error", "critical", "certain older"},
		{"error before warning", "", "warning certain older"},
		{"confidence before age", "certain", "older"},
		{"timed before untimed", "", "untimed"},
		{"current problems by age, not impact", "older", "dense long"},
		{"past: the longer", "over long", "over older"},
		{"past: dense before long", "over dense", "over long"},
		{"past: a dense warning before one error", "over warning dense", "over"},
		{"past: critical before all others", "over critical", "over dense long"},
	} {
		a, b := parseFinding("z", tc.first), parseFinding("a", tc.second) // the IDs favor the wrong order
		for _, all := range [][]diagnosis.Diagnosis{{a, b}, {b, a}} {
			if Findings(all); all[0].ID != a.ID {
				t.Errorf("%s: %q precedes %q", tc.name, tc.second, tc.first)
			}
		}
	}
}

func TestFindings_ConsequencesCountForTheirCause(t *testing.T) {
	for _, tc := range []struct{ name, effect, rival, want string }{
		{"its lines add to the impact", "over dense", "over long", "cause"},
		{"the ID breaks a tie", "elsewhere", "over", "another"},
	} {
		all := []diagnosis.Diagnosis{parseFinding("effect", "consequence "+tc.effect), parseFinding("cause", "over"), parseFinding("another", tc.rival)}
		all[0].ExplainedBy = "cause"
		if Findings(all); all[0].ID != tc.want {
			t.Errorf("%s: %s leads, want %s", tc.name, all[0].ID, tc.want)
		}
	}
}
