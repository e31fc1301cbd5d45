package summary

import (
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
)

func TestCommonDir(t *testing.T) {
	for _, c := range []struct {
		names []string
		want  string
	}{
		{nil, ""},
		{[]string{"ctrl1.log"}, ""},
		{[]string{"-"}, ""},
		{[]string{"/var/log/ctrl1.log"}, "/var/log/"},
		{[]string{"/var/log/ctrl1.log", "/var/log/ctrl2.log"}, "/var/log/"},
		{[]string{"a/ctrl1/z.log", "a/ctrl2/z.log"}, "a/"},
		{[]string{"/a.log", "b.log"}, ""},
		{[]string{"/a.log", "/b.log"}, "/"},
		{[]string{"logs/", "logs/a.log"}, "logs/"},
	} {
		r := &diagnosis.Result{}
		for _, n := range c.names {
			r.Sources = append(r.Sources, diagnosis.Source{Name: n})
		}
		if got := CommonDir(r); got != c.want {
			t.Errorf("%q: %q, want %q", c.names, got, c.want)
		}
	}
}

// The evidence that ctrl3 exited is in the log of ctrl1, but must be attributed to ctrl3.
func TestEvidence_NamesAffectedPeer(t *testing.T) {
	r := &diagnosis.Result{
		Events: []diagnosis.Moment{{Node: "ctrl3", What: "stopped, no trace; its peers find the port closed", Source: "ctrl1.log", Line: 143}},
		Diagnoses: []diagnosis.Diagnosis{{ID: "killed-without-trace", Nodes: []string{"ctrl3"},
			Evidence: []diagnosis.Evidence{{Node: "ctrl1", Source: "ctrl1.log", Line: 143, Label: "Nothing listens on the peer's control port", Count: 12}}}},
	}
	proof := ForFinding(r, &r.Diagnoses[0]).Evidence
	if len(proof) != 1 || proof[0].Description != "ctrl3 stopped, no trace; its peers find the port closed" {
		t.Errorf("%+v", proof)
	}
}

func TestTitle_LabelsResolvedFindingOnce(t *testing.T) {
	for want, d := range map[string]diagnosis.Diagnosis{
		"Disk was full":                 {Title: "Disk is full"},
		"Resolved: Disk fills up":       {Title: "Disk fills up"},
		"Disk was full (er1)":           {Headline: "Disk was full (er1)", HeadlineLacksStatus: true},
		"Disk was full for 2m":          {Headline: "Disk was full for 2m"},
		"Resolved: Disk was full (er2)": {Headline: "Resolved: Disk was full (er2)"}, // as earlier builds saved it
	} {
		d.Status = diagnosis.Resolved
		if got := Title(&d); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestListFindings_DatesConcurrentFault(t *testing.T) {
	since := func(minute int) *diagnosis.Diagnosis {
		d := &diagnosis.Diagnosis{Title: "Dials fail", Count: 9}
		d.Status, d.From.Time = diagnosis.Ongoing, time.Date(2026, 6, 1, 10, minute, 0, 0, time.UTC)
		d.First, d.Last.Time = d.From, d.From.Add(time.Hour)
		return d
	}
	for minute, want := range map[int]string{0: "Dials fail", 3: "Dials fail, since 10:03:00"} {
		var a Answer
		a.listFindings(&diagnosis.Result{}, []*diagnosis.Diagnosis{since(0), since(minute)})
		if got := a.Rows[1].Title; got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
