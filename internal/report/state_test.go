package report

import (
	"strings"
	"testing"
	"time"
	"zlog/internal/data/diagnosis"
)

func TestStates_UndatedLogs(t *testing.T) {
	var b strings.Builder
	end := time.Date(1970, 1, 1, 19, 54, 35, 0, time.UTC)
	if err := States(&b, &diagnosis.Result{Overview: &diagnosis.Overview{}}, nil, end, end, end, TextOptions{Width: 80}); err != nil {
		t.Fatal(err)
	}
	if !strings.HasPrefix(b.String(), "State at 19:54:35.000\n") {
		t.Error(b.String())
	}
}
