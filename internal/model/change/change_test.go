package change

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"zlog/internal/data/event"
)

func minute(n int) time.Time { return time.Date(2026, 4, 2, 12, n, 0, 0, time.UTC) }

// made returns count changes of one kind, the first at a minute and the others every step minutes before it.
func made(description string, at, count, step int) (all []Change) {
	for i := range count {
		all = append(all, Change{Description: description, Line: &event.Match{At: minute(at - i*step), Count: 1}})
	}
	return all
}

func TestList_Between(t *testing.T) {
	folded := made("a", -600, 1, 0)
	folded[0].Line.Count, folded[0].Line.LastAt = 50, minute(-10)
	for name, c := range map[string]struct {
		others []Change
		want   string
	}{
		"both ends count":          {made("b", 20, 4, 10), "b0 a5 b10"},
		"hourly changes":           {made("a", -10, 13, 60), "a5:routine"},
		"one too few":              {made("a", -10, 12, 60), "a5"},
		"those of another kind":    {made("b", -10, 13, 60), "a5"},
		"one earlier burst":        {made("a", -10, 30, 1), "a5"},
		"more than a day ago":      {made("a", -1441, 13, 60), "a5"},
		"folded into one line":     {folded, "a5:routine"},
		"two lines about one edit": {made("a", 5, 1, 0), "a5 a5:repeat"},
	} {
		var got []string
		for _, f := range NewList(made("a", 5, 1, 0), c.others).Between(minute(0), minute(10)) {
			text := fmt.Sprint(f.Description, f.Line.At.Minute())
			if f.IsRoutine {
				text += ":routine"
			}
			if f.IsRepeat {
				text += ":repeat"
			}
			got = append(got, text)
		}
		if got := strings.Join(got, " "); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
