package cluster

import "testing"

func TestOutage_DescribeCause(t *testing.T) {
	for want, o := range map[string]outage{
		" (connection refused)":                  {refused: 5},
		" (connection refused and other errors)": {refused: 2, otherErrors: 5},
		" (timeout)":                             {timeouts: 2},
		"":                                       {otherErrors: 2},
	} {
		if got := o.describeCause(); got != want {
			t.Errorf("%+v: got %q, want %q", o, got, want)
		}
	}
}
