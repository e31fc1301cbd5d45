package redact

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"zlog/internal/diagnosis"
)

// A shared line must be redacted the same way with a filter as without one, while far fewer values are learned.
func TestLearnFilter_SameOutputWithFewerValues(t *testing.T) {
	lines := []string{
		`{"level":"info","msg":"router already connected","routerId":"north-hall","name":"Petra's laptop","time":"2026-11-22T19:32:09.475Z"}`,
		`{"level":"info","msg":"dialing","address":"tls:hera-2.acme.com:6262","service":"git","time":"2026-11-22T19:32:09.475Z"}`,
		`{"level":"info","msg":"dialing","address":"tls:10.0.7.1:6262","identity":"violet lantern","time":"2026-11-22T19:32:09.475Z"}`,
		`{"level":"info","msg":"router already connected id: 3waMmq7w7, name: kappa","time":"2026-11-22T19:32:09.475Z"}`,
		`Nov 22 19:32:09 edge-box ziti[711]: [   0.512]    INFO ziti/router.run: {peer=[west]} connected to tls:hera.acme.com:6262`,
		`the job of Petra's laptop in north-hall on hera-2 ended with 3`,
		`could not reach 10.0.7.1, ask violet lantern or edge-box`,
		`GET /edge/client?name=violet%20lantern&host=hera%2D2 by kappa`,
		`{"level":"error","msg":"failed\nkappa: \u003cwest\u003e is gone","time":"2026-11-22T19:32:10.475Z"}`,
		`body dmlvbGV0IGxhbnRlcm4gaXMgbm90IGF0IGhlcmEtMg==`,
	}
	for range 200 {
		lines = append(lines, fmt.Sprintf(`{"level":"info","msg":"dialing","address":"tls:site-%d.example.com:6262","time":"2026-11-22T19:32:11.475Z"}`, len(lines)))
	}
	logs, _ := filepath.Glob("../../testdata/logs/two-bootstrapped-join/*.log")
	for _, name := range logs {
		data, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		lines = append(lines, strings.Split(strings.TrimSpace(string(data)), "\n")...)
	}
	shown := func(at int, expect bool) (string, int) {
		r, err := New(Standard, mustLoadStatements(t))
		if err != nil {
			t.Fatal(err)
		}
		var held *SavedLine
		for i, s := 0, r.NewStream(); i <= at; i++ {
			held = s.SaveForRedaction([]byte(lines[i]))
		}
		title := "see kappa on 10.0.7.1"
		if expect {
			x := r.NewLearnFilter(&diagnosis.Result{Diagnoses: []diagnosis.Diagnosis{{Title: title}}})
			x.AddLine(held)
			r.SetLearnFilter(x)
		}
		s := r.RewoundStream("a")
		for _, l := range lines {
			s.Learn([]byte(l))
		}
		return r.RewoundStream("a").RedactSaved(held) + "\n" + r.RedactKnown(title), len(r.aliases.entries)
	}
	for at := 0; at < len(lines); at += 1 + at/10*at/8 {
		want, all := shown(at, false)
		got, some := shown(at, true)
		if stripAliasNumbers(got) != stripAliasNumbers(want) || some > all/4 {
			t.Errorf("line %d: learned %d of %d values, got\n%s\nwant\n%s", at, some, all, got, want)
		}
	}
}

// stripAliasNumbers removes the numbers from the aliases in s, since they depend on which other values were learned.
func stripAliasNumbers(s string) string {
	for _, c := range append([]Class{"net"}, builtinClasses...) {
		class := string(c)
		parts := strings.Split(s, class+"-")
		for i := range parts[1:] {
			parts[i+1] = strings.TrimLeft(parts[i+1], "0123456789")
		}
		s = strings.Join(parts, class+"-")
	}
	return s
}

func TestHashIgnoringTimes(t *testing.T) {
	for _, c := range []struct {
		a, b string
		same bool
	}{
		{`{"msg":"started","time":"2026-11-22T19:32:09.475Z"}`, `{"msg":"started","time":"2026-11-22T20:01:10.1Z"}`, true},
		{`Nov 22 19:32:09 box ziti[1]: x`, `Nov 22 19:33:10 box ziti[1]: x`, true},
		{`Nov 22 19:32:09 box ziti[1]: x`, `Nov 22 19:32:09 hera ziti[1]: x`, false},
		{`19:32:09 west 19:32:10`, `19:32:09 east 19:32:10`, false},
		{`device 02:42:10:11:00:02`, `device 02:42:10:11:00:03`, false},
		{`peer fd00:10:20:30::1`, `peer fd00:10:20:31::1`, false},
		{`19:32:09`, `19:32:10`, true},
		{`a:`, `b:`, false},
	} {
		if got := hashIgnoringTimes(c.a) == hashIgnoringTimes(c.b); got != c.same {
			t.Errorf("%s and %s: equal hashes = %v, want %v", c.a, c.b, got, c.same)
		}
	}
}
