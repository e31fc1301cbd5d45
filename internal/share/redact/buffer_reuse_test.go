package redact

import (
	"fmt"
	"strings"
	"testing"
)

// Callers reuse their line buffers. Overwriting a buffer after a call must not change any later output.
func TestStream_DoesNotRetainLineBuffers(t *testing.T) {
	lines := []string{
		`{"level":"info","msg":"router already connected","routerId":"north-hall","name":"Petra's laptop","time":"2026-11-22T19:32:09.475Z"}`,
		`Nov 22 19:32:09 edge-box ziti[711]: [   0.512]    INFO ziti/router.run: {peer=[north-hall]} connected to tls:hera.acme.com:6262`,
		`{"level":"info","msg":"x","password":`,
		`"violet lantern","time":"2026-11-22T19:32:09.475Z"}`,
		`2026-11-22T19:32:09.475123456Z stdout P {"level":"info","msg":"token eyJhb`,
		`2026-11-22T19:32:09.475123457Z stdout P GciOiJSUzI1NiJ9.eyJzdWIiOiJwZXRyYSJ9`,
		`2026-11-22T19:32:09.475123458Z stdout F .c2lnbmF0dXJl"}`,
		`the job of Petra's laptop in north-hall on hera ended with 3`,
	}
	redacted := func(overwrite bool) string {
		r, err := New(Standard, mustLoadStatements(t))
		if err != nil {
			t.Fatal(err)
		}
		var out strings.Builder
		for range 3 {
			for _, call := range []func(*Stream, []byte) []byte{func(s *Stream, l []byte) []byte { s.Learn(l); return nil }, (*Stream).Line} {
				s := r.RewoundStream("a")
				for _, line := range lines {
					lent := []byte(line)
					fmt.Fprintf(&out, "%s\n", call(s, lent))
					if overwrite {
						copy(lent, strings.Repeat("#", len(lent)))
					}
				}
			}
		}
		return out.String() + fmt.Sprint(r.Map(), r.Summary(), r.Review())
	}
	if got, want := redacted(true), redacted(false); got != want {
		t.Errorf("with overwritten buffers, got\n%s\nwant\n%s", got, want)
	}
}
