package redact

import "testing"

// An alias must not depend on which lines are shared, even if learning alone would not have replaced its value.
func TestLearn_AliasesIndependentOfSharedLines(t *testing.T) {
	lines := []string{"ask lindqvist", "ask okonkwo", "the ledgerly job", "the payrollix job"}
	learned := func() *Stream {
		r, err := New(Standard, mustLoadStatements(t))
		if err != nil {
			t.Fatal(err)
		}
		r.Declare(Identity, "Lindqvist Okonkwo")
		r.Declare(Service, "ledgerly")
		r.Declare(Service, "payrollix")
		s := r.RewoundStream("a")
		for _, line := range lines {
			s.Learn([]byte(line))
		}
		return r.RewoundStream("a")
	}
	all := learned()
	for _, line := range lines {
		want := all.RedactLine([]byte(line))
		if got := learned().RedactLine([]byte(line)); got != want || got == line {
			t.Errorf("%q became %q alone, and %q after the other lines", line, got, want)
		}
	}
}

func TestLineShape(t *testing.T) {
	for _, c := range []struct {
		a, b string
		same bool
	}{
		{`{"msg":"started","time":"2026-11-22T19:32:09.475Z"}`, `{"msg":"started","time":"2026-11-22T20:01:10.100Z"}`, true},
		{`Nov 22 19:32:09 box ziti[1]: x`, `Nov 22 19:33:10 box ziti[1]: x`, true},
		{`Nov 22 19:32:09 box ziti[1]: x`, `Nov 22 19:32:09 hera ziti[1]: x`, false},
		{`19:32:09 west 19:32:10`, `19:32:09 east 19:32:10`, false},
		{`device 02:42:10:11:00:02`, `device 02:42:10:11:00:03`, false},
		{`peer fd00:10:20:30::1`, `peer fd00:10:20:31::1`, false},
		{`(7)[2026-11-22T19:32:09.475Z] INFO`, `(7)[2026-11-23T20:01:10.100Z] INFO`, true},
		{`19:32:09`, `19:32:10`, true},
		{`(5461)[      9.800] INFO src[tcp:100.64.0.1:37498]`, `(5461)[      8.000] INFO src[tcp:100.64.0.1:54556]`, true},
		{`ziti[7]: [  9.800] INFO x`, `ziti[7]: [  8.000] INFO x`, true},
		{`tcp:100.64.0.1:37498`, `tcp:100.64.0.2:37498`, false},
		{`{"user":37498}`, `{"user":54556}`, false},
		{`a:`, `b:`, false},
	} {
		if got := string(appendShape(nil, c.a)) == string(appendShape(nil, c.b)); got != c.same {
			t.Errorf("%s and %s: equal shapes = %v, want %v", c.a, c.b, got, c.same)
		}
	}
}

func TestLineShape_KnownValueInTheNumbers(t *testing.T) {
	lines := []string{`password="retry 77"`, "will retry 11", "will retry 12", "will retry 13", "will retry 77"}
	got := redactLines(t, Standard, lines)
	if got[3] != "will retry 13" || got[4] != "will secret-1" {
		t.Errorf("got %q", got)
	}
}

func TestLineShape_AddressInThePrefix(t *testing.T) {
	const rest = ` ziti[7]: {"level":"info","msg":"started"}`
	local := "Nov 22 19:32:09 127.0.0.1" + rest
	got := redactLines(t, Standard, []string{local, local, local, "Nov 22 19:32:10 10.1.2.3" + rest})
	if want := "Nov 22 19:32:10 net-1.ip-1" + rest; got[3] != want {
		t.Errorf("got %s, want %s", got[3], want)
	}
}
