package report

import (
	"fmt"
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
)

func TestText_CountsManySources(t *testing.T) {
	r := &diagnosis.Result{Schema: diagnosis.Schema, Verdict: diagnosis.NotAssessable}
	for i := range 3000 {
		s := diagnosis.Source{Name: fmt.Sprintf("bundle.tar/%d.log", i), Lines: 1}
		if i%2 == 1 {
			s.Lines, s.Error = 0, s.Name+": not a log: binary data"
		}
		r.Sources = append(r.Sources, s)
	}
	short, long := renderText(t, r, TextOptions{}), renderText(t, r, TextOptions{Verbose: true})
	if n := strings.Count(short, "\n"); n > 30 || !strings.Contains(short, "1,497 more logs could not be read") {
		t.Errorf("%d lines\n%s", n, short)
	}
	if n := strings.Count(long, ".log"); n < 3000 {
		t.Errorf("--verbose lists %d", n)
	}
}
