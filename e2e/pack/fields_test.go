package pack

import (
	"slices"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/data/event"
	"zlog/rules/fill"
)

// explainsFields lists the signatures whose meaning is about how to read a field, or names a setting that is also one.
var explainsFields = []string{"defect-ziti-3648", "event-type-invalid", "private-key-in-log", "settings-sent"}

func TestMeanings_SayValuesAndNotFields(t *testing.T) {
	t.Parallel()
	for _, sig := range zlogtest.Rules(t).Signatures {
		meaning := sig.Meaning.Get() + " " + sig.ResolvedMeaning
		unfilled := slices.DeleteFunc(fill.Names(meaning), func(name string) bool { return !strings.HasPrefix(name, "field.") })

		for _, sample := range sig.Samples.Get().Match {
			zlogtest.ForEachRecord(sample, func(e *event.Event) {
				for _, f := range e.Fields {
					if strings.Contains(meaning, "`"+f.Key+"`") && !slices.Contains(explainsFields, sig.ID) {
						t.Errorf("%s: the meaning names the field %s instead of its value", sig.ID, f.Key)
					}
				}
				unfilled = slices.DeleteFunc(unfilled, func(name string) bool { return sig.ValuesIn(e).First(name) != "" })
			})
		}

		if len(unfilled) > 0 && len(sig.Samples.Get().Match) > 0 {
			t.Errorf("%s: no sample has %v", sig.ID, unfilled)
		}
	}
}
