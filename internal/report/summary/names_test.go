package summary

import (
	"slices"
	"testing"

	"zlog/internal/data/diagnosis"
)

func threeNodeResult() *diagnosis.Result {
	return &diagnosis.Result{
		Verdict: diagnosis.Problem,
		Sources: []diagnosis.Source{{Name: "logs/ctrl1.log"}, {Name: "logs/a.log"}, {Name: "logs/b.log"}},
		Nodes: []diagnosis.Node{
			{Name: "ctrl1", Sources: []string{"logs/ctrl1.log"}},
			{Name: "er-east", Sources: []string{"logs/a.log"}},
			{Name: "er-west", Sources: []string{"logs/b.log"}},
		},
	}
}

func TestNotes_NameFileOfRenamedNode(t *testing.T) {
	for _, x := range []struct {
		node, headline string
		want           []string
	}{
		{"ctrl1", "ctrl1 failed", nil},
		{"er-east", "A link is down", []string{"Logs: er-east is in a.log."}},
		{"er-east", "The link to er-west is down", []string{"Logs: er-east is in a.log and er-west is in b.log."}},
	} {
		r := threeNodeResult()
		r.Diagnoses = []diagnosis.Diagnosis{{Severity: diagnosis.Error, Nodes: []string{x.node}, Headline: x.headline}}
		if got := ForResult(r).Notes; !slices.Equal(got, x.want) {
			t.Errorf("%s: notes %q, want %q", x.headline, got, x.want)
		}
	}
}

func TestLimitations_CapitalizedUnlessName(t *testing.T) {
	for reason, want := range map[string]string{
		"could not collect the log": "Could not collect the log.",
		"ctrl1 dropped log lines":   "ctrl1 dropped log lines.",
		"logs/a.log is empty":       "logs/a.log is empty.",
		"b.log: ignored 2 lines":    "b.log: ignored 2 lines.",
	} {
		r := threeNodeResult()
		r.Limitations = []diagnosis.Limitation{{ID: diagnosis.NotCollected, Reason: reason, Need: "the log"}}
		if got := (&Answer{}).listLimitations(r); !slices.Equal(got, []string{want}) {
			t.Errorf("limitations %q, want %q", got, want)
		}
	}
}
