package summary

import (
	"testing"

	"zlog/internal/data/diagnosis"
)

func TestUTCNote_OnlyForAnotherOffset(t *testing.T) {
	for text, want := range map[string]bool{
		`{"time":"2026-03-01T10:25:00.123+08:00"}`: true,
		"2026-03-01 10:25:00 -0500 failed":         true,
		`{"time":"2026-03-01T10:25:00+00:00"}`:     false,
		`{"time":"2026-03-01T10:25:00Z"}`:          false,
		"open 10:25:00-10:30:00":                   false,
	} {
		a := &Answer{Evidence: []EvidenceLine{{Evidence: diagnosis.Evidence{Text: text}}}}
		if note := a.UTCNote(&diagnosis.Result{}); (note != "") != want {
			t.Errorf("%s: the note is %q", text, note)
		}
	}
}
