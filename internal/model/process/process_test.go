package process_test

import (
	"testing"

	"zlog/internal/pipeline/logtest"
)

func TestLifetimes_DuplicateStartupLine(t *testing.T) {
	for name, c := range map[string]struct {
		lines []string
		want  int
	}{
		"in one millisecond":              {[]string{"started@ctrl1 0.017s id=ctrl1", "started@ctrl1 0.017s id=ctrl1", "became-follower@ctrl1 9s"}, 1},
		"with other lines between":        {[]string{"started@ctrl1 0.017s id=ctrl1", "blank@ctrl1 0.017s", "started@ctrl1 0.017s id=ctrl1"}, 1},
		"a start that failed":             {[]string{"start-failed@ctrl1 0.017s", "start-failed@ctrl1 0.017s"}, 1},
		"a millisecond later":             {[]string{"started@ctrl1 0.017s id=ctrl1", "started@ctrl1 0.018s id=ctrl1"}, 2},
		"on a clock that counts seconds":  {[]string{"started@ctrl1 1s id=ctrl1", "started@ctrl1 1s id=ctrl1"}, 2},
		"another start, after it stopped": {[]string{"started@ctrl1 0.017s id=ctrl1", "stopped@ctrl1 0.017s", "started@ctrl1 0.9s id=ctrl1"}, 2},
	} {
		if got := len(logtest.Build(c.lines...).Nodes[0].Lifetimes); got != c.want {
			t.Errorf("%s: %d runs, want %d", name, got, c.want)
		}
	}
}
