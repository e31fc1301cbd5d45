package rules

import (
	"reflect"
	"strings"
	"testing"
)

func TestLazy_GetReturnsACopy(t *testing.T) {
	want := []RemediationStep{{Do: "Restart it.", If: &Precondition{Platform: []string{"linux"}}, For: []string{"stopped"}}}
	var steps Lazy[[]RemediationStep]
	if got := steps.Get(); got != nil {
		t.Errorf("unset: got %v", got)
	}

	steps.set(want)
	steps.Get()[0].If.Platform[0] = "windows"
	if got := steps.Get(); !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

// A compiled pack must become stale when a field is added to a type that only a Lazy holds.
func TestLazy_ValueIsPartOfTheLayout(t *testing.T) {
	if layout := string(packCodecs().layout); !strings.Contains(layout, " rules.Samples Match ") {
		t.Errorf("the layout lacks the fields of Samples: %s", layout)
	}
}
