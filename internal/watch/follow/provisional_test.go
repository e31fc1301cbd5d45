package follow

import (
	"strings"
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
)

func TestLedger_ProvisionalDiagnosis(t *testing.T) {
	provisional := func(logEnd int) diagnosis.Diagnosis {
		d := diagnosisAt("a", 1)
		d.ProvisionalAt = at(logEnd)
		return d
	}
	confirmed, crash := diagnosisAt("a", 1), diagnosisAt("crash", 2)
	crash.Role, crash.ExplainedBy = diagnosis.Consequence, "a"
	middle := provisional(2)
	middle.Role, middle.ExplainedBy = diagnosis.Consequence, "lead"
	type step struct {
		ds      []diagnosis.Diagnosis
		now     int // seconds
		want    string
		recheck time.Duration
	}
	first := step{one(provisional(1)), 0, "", maxSilence}
	for name, steps := range map[string][]step{
		"recovers":           {first, {nil, 10, "", 0}, {nil, 600, "", 0}},
		"outlasts its limit": {first, {one(confirmed), 1, "open a", 0}},
		"log continues":      {first, {one(provisional(400)), 400, "", maxSilence}},
		"log falls silent": {
			first,
			{one(provisional(1)), 240, "", time.Minute},
			{one(provisional(1)), 300, "open a", 0},
			{one(provisional(310)), 310, "", 0},
			{one(provisional(320)), 320, "", 0},
		},
		"links a consequence to its lead": {
			{[]diagnosis.Diagnosis{diagnosisAt("lead", 0), middle, crash}, 0, "open lead", maxSilence},
		},
		"does not hide a crash": {{[]diagnosis.Diagnosis{provisional(2), crash}, 0, "open crash", maxSilence}},
	} {
		l := NewLedger()
		for i, s := range steps {
			events, recheck := l.Observe(s.ds, func(*diagnosis.Diagnosis) string { return "" }, at(s.now))
			var got []string
			for _, e := range events {
				got = append(got, e.Event+" "+e.Diagnosis.ID)
			}
			if strings.Join(got, ", ") != s.want || recheck != s.recheck {
				t.Errorf("%s, step %d: events %q, recheck after %v; want %q, %v", name, i, got, recheck, s.want, s.recheck)
			}
		}
	}
}

func TestLedger_ResolvedCauseKeepsExplainingItsConsequence(t *testing.T) {
	cause, consequence := diagnosisAt("a", 1), diagnosisAt("b", 1)
	cause.Status, cause.Last.Time, cause.Until.Time = diagnosis.Resolved, at(1), at(2)
	consequence.Role, consequence.ExplainedBy = diagnosis.Consequence, "a"
	l := NewLedger()
	for i, want := range []int{2, 0} {
		events, _ := l.Observe([]diagnosis.Diagnosis{cause, consequence},
			func(*diagnosis.Diagnosis) string { return "recovered" }, at(i))
		if len(events) != want {
			t.Errorf("evaluation %d: %d events, want %d", i, len(events), want)
		}
		cause.ProvisionalAt = at(3)
	}
}
