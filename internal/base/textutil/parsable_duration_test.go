package textutil

import (
	"testing"
	"time"
)

func TestParseDuration_ReadsWhatIsWritten(t *testing.T) {
	for _, want := range []time.Duration{90 * time.Second, 47 * time.Hour, 48 * time.Hour, 49 * time.Hour, 9000 * time.Hour} {
		if got, err := ParseDuration(ParsableDuration(want)); got != want || err != nil {
			t.Errorf("%s: got %v, %v", ParsableDuration(want), got, err)
		}
	}
}

func TestParseDuration_RejectsOtherText(t *testing.T) {
	for _, text := range []string{"", "d", "added", "2dx", "2d1"} {
		if got, err := ParseDuration(text); err == nil {
			t.Errorf("%q: got %v", text, got)
		}
	}
}
