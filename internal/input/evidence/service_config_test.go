package evidence

import (
	"fmt"
	"testing"
)

func TestWithoutPorts(t *testing.T) {
	for _, x := range []struct {
		ranges, allowed []PortRange
		want            string
	}{
		{[]PortRange{{443, 443}, {80, 80}}, []PortRange{{80, 443}}, "[]"},
		{[]PortRange{{8000, 8099}}, []PortRange{{8050, 8099}, {8000, 8049}}, "[]"},
		{[]PortRange{{8000, 8099}}, []PortRange{{22, 22}, {8010, 8019}, {9000, 9000}}, "[8000-8009 8020-8099]"},
		{[]PortRange{{80, 90}, {85, 95}}, []PortRange{{80, 88}}, "[89-90 91-95]"},
		{[]PortRange{{80, 80}}, nil, "[80]"},
	} {
		if got := fmt.Sprint(withoutPorts(x.ranges, x.allowed)); got != x.want {
			t.Errorf("%v without %v: %s, want %s", x.ranges, x.allowed, got, x.want)
		}
	}
}
