package summary

import (
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
)

func TestRecommendedPlan(t *testing.T) {
	for _, c := range []struct {
		name   string
		change func(steps []diagnosis.Step)
		want   string
	}{
		{"the other alternative loses its parts", func([]diagnosis.Step) {}, "1 1a 1b 2 2.1"},
		{"without a recommendation, both are whole", func(s []diagnosis.Step) { s[0].Recommended = false }, "1 1a 1b 1b.1 1b.2 2 2.1"},
		{"the recommended one is whole", func(s []diagnosis.Step) { s[0].Recommended, s[1].Recommended = false, true }, "1 1a 1b 1b.1 1b.2 2 2.1"},
		{"a later step needs its parts", func(s []diagnosis.Step) { s[1].Procedure, s[5].SameAs = 1, 1 }, "1 1a 1b 1b.1 1b.2 2 2.1"},
	} {
		part := diagnosis.Outline{Level: 1}
		steps := []diagnosis.Step{
			{Do: "To keep a, go on.", Case: "to keep a", Recommended: true},
			{Do: "To keep b, restore it.", Case: "to keep b", PartsWarning: "data is lost."},
			{Do: "Stop.", Outline: part}, {Do: "Restore.", Outline: part},
			{Do: "Reset."}, {Do: "Start.", Outline: part},
		}
		c.change(steps)

		a := Answer{Finding: &diagnosis.Diagnosis{}, Steps: steps}
		items := a.RecommendedPlan("elsewhere")[0].Items
		var labels []string
		for _, item := range items {
			labels = append(labels, item.Position.Label())
		}
		if got := strings.Join(labels, " "); got != c.want {
			t.Errorf("%s: got %s, want %s", c.name, got, c.want)
		}
		if other := items[2]; other.Parts == 0 && other.Warning != "data is lost." {
			t.Errorf("%s: %q has the warning %q", c.name, other.Text, other.Warning)
		}
	}
}
