package follow

import (
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
)

func TestLedger_WaitsForLaggingLog(t *testing.T) {
	d := diagnosisAt("a", 9)
	d.Status, d.Last.Time = diagnosis.Ongoing, at(9)
	d.From.Time = at(0)
	crash, old, symptom, lasting := d, d, d, d
	lasting.From.Time = at(-300)
	aged := lasting
	aged.Last.Time = at(-150)
	crash.Layer = "process"
	old.Status, old.Last.Time = diagnosis.Resolved, at(1)
	symptom.ID, symptom.Role, symptom.ExplainedBy = "b", diagnosis.Consequence, "a"
	for name, c := range map[string]struct {
		evaluations [][]diagnosis.Diagnosis
		want        string
	}{
		"the late lines disprove it": {[][]diagnosis.Diagnosis{{d}, {d}, nil, nil}, ""},
		"the log stays quiet":        {[][]diagnosis.Diagnosis{{d, symptom}, {d, symptom}, {d, symptom}}, "6s open a"},
		"it has lasted for minutes":  {[][]diagnosis.Diagnosis{{lasting}}, "0s open a"},
		"only another log aged it":   {[][]diagnosis.Diagnosis{{aged}, {aged}, nil}, ""},
		"a crash":                    {[][]diagnosis.Diagnosis{{crash}}, "0s open a"},
		"every log has passed it":    {[][]diagnosis.Diagnosis{{old}}, "0s open a, 0s resolved a"},
		"the late lines restore it":  {[][]diagnosis.Diagnosis{{crash}, nil, nil, {crash}}, "0s open a"},
	} {
		l := NewLedger()
		l.laggingSince, l.logTime = at(5), at(9)
		if got := replay(l, c.evaluations...); got != c.want {
			t.Errorf("%s: %q, want %q", name, got, c.want)
		}
	}
}

func TestLaggingSince(t *testing.T) {
	log := func(node string, end int) diagnosis.Source {
		return diagnosis.Source{Node: node, Last: diagnosis.Time{Time: at(end)}}
	}
	for name, c := range map[string]struct {
		second diagnosis.Source
		want   time.Time
	}{
		"another node is behind": {log("ctrl2", 5), at(5)},
		"it has caught up":       {second: log("ctrl2", 9)},
		"a rotated file":         {second: log("ctrl1", 5)},
	} {
		if got := laggingSince([]diagnosis.Source{log("ctrl1", 9), c.second}); !got.Equal(c.want) {
			t.Errorf("%s: %v, want %v", name, got, c.want)
		}
	}
}

func TestLedger_LateLinesOfResolvedOutageDoNotPage(t *testing.T) {
	resolved := func(from, last int) []diagnosis.Diagnosis {
		d := diagnosisAt("a", last)
		d.Status, d.From.Time, d.Last.Time, d.Until.Time = diagnosis.Resolved, at(from), at(last), at(last)
		return []diagnosis.Diagnosis{d}
	}
	const once = "0s open a, 0s resolved a"
	for from, want := range map[int]string{0: once, 30: once + ", 3s open a, 3s resolved a"} {
		l := NewLedger()
		l.logTime = at(60)
		if got := replay(l, resolved(0, 9), resolved(from, 50)); got != want {
			t.Errorf("from %d: %q, want %q", from, got, want)
		}
	}
}
