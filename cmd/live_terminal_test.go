package cmd

import (
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"zlog/internal/data/diagnosis"
	"zlog/internal/watch/follow"
)

const refusedByBackend = "(1)[2026-03-02T10:00:00.000Z]   ERROR tunnel-cbs:ziti_hosting.c:275 on_hosted_tcp_connector_connect() hosted_service[wiki] client[anna]: connect to 10.0.0.5:80 failed: connection refused\n"

func TestPipePreview_AnswersOncePerPause(t *testing.T) {
	t.Parallel()
	e, in := testEnv(nil), &inputFlags{}
	in.register(e, &cobra.Command{})
	a, err := e.newAnalyzer(in)
	if err != nil {
		t.Fatal(err)
	}
	p := pipePreview{analyzer: *a}
	for i, want := range []bool{false, true, false} { // arriving, paused, already shown
		text := p.check(t.Context(), []byte(refusedByBackend+"(1)[2026-03"))
		if got := strings.Contains(text, "refus") && strings.Contains(text, "add -f"); got != want {
			t.Errorf("check %d: %q", i, text)
		}
	}
}

func TestFollowScreen_StateThenChanges(t *testing.T) {
	t.Parallel()
	_, r := diagnoseStdin(t, refusedByBackend)
	var out strings.Builder
	s := followScreen{w: &out}
	evaluate := func(r *diagnosis.Result) string {
		out.Reset()
		s.observe(r)
		for _, d := range r.Diagnoses {
			if err := s.print(follow.Event{Event: follow.Open, Diagnosis: d}); err != nil {
				t.Fatal(err)
			}
		}
		return out.String()
	}
	if text := evaluate(&diagnosis.Result{}); !strings.Contains(text, "Waiting") {
		t.Errorf("without input: %s", text)
	}
	if text := evaluate(&r); !strings.Contains(text, "Following") || strings.Contains(text, "OPEN") {
		t.Errorf("at the start: %s", text)
	}
	if text := evaluate(&r); !strings.Contains(text, "OPEN") || !strings.Contains(text, "First step") {
		t.Errorf("later: %s", text)
	}
}
