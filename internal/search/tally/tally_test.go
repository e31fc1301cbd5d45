package tally

import (
	"slices"
	"strconv"
	"testing"
)

func TestCounter_ExactWithinBudget(t *testing.T) {
	c := New(1 << 10)
	for _, value := range []string{"b", "c", "a", "c"} {
		c.Add(value)
	}
	if want := []Row{{"c", 2}, {"a", 1}, {"b", 1}}; !slices.Equal(c.Rows(), want) || c.MaxMissed() != 0 {
		t.Errorf("got %v, up to %d too low", c.Rows(), c.MaxMissed())
	}
}

func TestCounter_KeepsLateFrequentValueBeyondBudget(t *testing.T) {
	const room, frequent = 50, 500
	c := New(room * entryBytes)
	for i := range 5000 {
		c.Add(strconv.Itoa(i))
		if i >= 5000-frequent {
			c.Add("late")
		}
	}

	rows := c.Rows()
	if len(rows) > room || c.MaxMissed() == 0 {
		t.Errorf("%d values, up to %d too low", len(rows), c.MaxMissed())
	}
	if top := rows[0]; top.Value != "late" || top.Count > frequent || top.Count+c.MaxMissed() < frequent {
		t.Errorf("got %v, up to %d too low", top, c.MaxMissed())
	}
}
