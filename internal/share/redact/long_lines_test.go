package redact

import (
	"encoding/json"
	"math/rand/v2"
	"sort"
	"strings"
	"testing"

	"zlog/internal/base/testscope"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
)

// Evidence can be clipped at any offset. The result must never contain the beginning of a secret.
func TestRedactClipped_LeavesNoPartialSecret(t *testing.T) {
	quoted := func(s string) string {
		b, err := json.Marshal(s)
		if err != nil {
			t.Fatal(err)
		}
		return string(b)
	}
	type planted struct {
		line string
		find []string
	}
	var all []planted
	for _, c := range canaries() {
		if c.class != Secret {
			continue
		}
		all = append(all, planted{`{"level":"error","msg":` + quoted(c.text) + `,"peerId":"ctrl2"}`, c.forbidden})
		all = append(all, planted{`{"level":"error","msg":"x",` + quoted(c.field) + `:` + quoted(c.value) + `,"peerId":"ctrl2"}`, c.forbidden})
	}
	words, long := "quokka jumps over wombat", strings.Repeat("kangaroo7", 100)
	for _, of := range []string{`["` + words + `","b"]`, `{"a":["` + words + `"],"b":"c"}`, `{"a":{"b":"` + words + `"}}`, `"` + words + `"`, `{"a":["` + long + `"]}`, `{"a":"` + long + ` ` + long + `"}`} {
		find := []string{"quokka", "wombat", "kangaroo7"}
		all = append(all, planted{`{"level":"error","msg":"x","password":` + of + `,"peerId":"ctrl2"}`, find})
		all = append(all, planted{`{"level":"error","msg":` + quoted(`{"password":`+of+`}`) + `,"peerId":"ctrl2"}`, find})
	}
	all = append(all, planted{`{"level":"error","msg":"it said quokka jumps over wombat","password":"quokka jumps over wombat"}`, []string{"quokka", "wombat"}})
	for _, p := range testscope.Sample(t, all, 10) {
		r, err := New(Standard, mustLoadStatements(t))
		if err != nil {
			t.Fatal(err)
		}
		r.RewoundStream("x").Learn([]byte(p.line))
		for at := range p.line {
			res := &diagnosis.Result{Diagnoses: []diagnosis.Diagnosis{{Evidence: []diagnosis.Evidence{{Text: p.line[:at] + textutil.ClipMark}}}}}
			r.RedactResult(res)
			got := res.Diagnoses[0].Evidence[0].Text
			for _, f := range p.find {
				if head := f[:min(len(f), 5)]; strings.Contains(got, head) {
					t.Fatalf("%s\ncut at %d, %q leaked: %s", p.line, at, head, got)
				}
			}
			if !strings.HasSuffix(got, textutil.ClipMark) {
				t.Fatalf("cut at %d, the clip marker is missing: %s", at, got)
			}
		}
	}
}

// Neither the head of an omitted line nor the rest of a PEM block that starts in it may appear in the output.
func TestOmitLongLine_LeaksNothing(t *testing.T) {
	lines := []string{`{"msg":"before"}`, "", "MHcCAQEEIBkg4LVWM9nuwNSk3yByxZpYRTBnVJk5GkMuMbCRnVeEoAoGCCqGSM49", "AwEHoUQDQgAEsecretsecretPEMbody==",
		"-----END EC PRIVATE KEY----- done", `{"level":"info","msg":"raft entered follower state"}`}
	for _, mode := range []Mode{Secrets, Standard, Strict} {
		r, err := New(mode, mustLoadStatements(t))
		if err != nil {
			t.Fatal(err)
		}
		var out []string
		for _, learn := range []bool{true, false} {
			s := r.RewoundStream("x")
			for i, l := range lines {
				var got []byte
				switch {
				case i == 1:
					got = s.OmitLongLine([]byte(`{"password":["hunter2`), 12345)
				case learn:
					s.Learn([]byte(l))
				default:
					got = s.Line([]byte(l))
				}
				if !learn {
					out = append(out, string(got))
				}
			}
		}
		all := strings.Join(out, "\n")
		for _, v := range []string{"hunter2", "MHcCAQ", "AwEHoUQ"} {
			if strings.Contains(all, v) {
				t.Errorf("%v: %q leaked:\n%s", mode, v, all)
			}
		}
		if out[1] != LongLineNotice(12345) || out[5] != lines[5] || !strings.HasSuffix(out[4], " done") {
			t.Errorf("%v:\n%s", mode, all)
		}
	}
}

// A very long value is abbreviated in the table but remains distinct from similar values.
func TestAliasTable_AbbreviatesLongValues(t *testing.T) {
	b := newAliasTable()
	one, two := strings.Repeat("a", 1<<20), strings.Repeat("a", 1<<20)+"b"
	if b.aliasFor(Secret, one) != b.aliasFor(Secret, strings.Clone(one)) || b.aliasFor(Secret, one) == b.aliasFor(Secret, two) {
		t.Error("want one alias per distinct value")
	}
	for _, e := range b.entries {
		if len(e.text) > 300 {
			t.Errorf("%d bytes are kept", len(e.text))
		}
	}
}

// The indexed search for known values must agree with trying each value at each position, longest first.
func TestValueIndex_MatchesLinearSearch(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	rnd := rand.New(rand.NewPCG(7, 1))
	text := func(most int) string {
		b := make([]byte, rnd.IntN(most))
		for i := range b {
			b[i] = "abAB1-. "[rnd.IntN(8)]
		}
		return string(b)
	}
	found := 0
	rounds := testscope.Choose(300, 3000)
	for range rounds {
		r, err := New(Standard, mustLoadStatements(t))
		if err != nil {
			t.Fatal(err)
		}
		var values []string
		for range 1 + rnd.IntN(12) {
			v := "ab" + text(6)
			r.addKnownValue(Host, v)
			if v = strings.ToLower(v); len(v) >= minSearchBytes {
				values = append(values, v)
			}
		}
		if len(values) == 0 {
			continue
		}
		sort.SliceStable(values, func(i, j int) bool { return len(values[i]) > len(values[j]) })
		s := ""
		for range rnd.IntN(6) {
			s += text(6) + values[rnd.IntN(len(values))]
		}
		want, low := "", strings.ToLower(s)
	next:
		for i := 0; i < len(s); {
			if i == 0 || !isWordByte(s[i]) || !isWordByte(s[i-1]) {
				for _, v := range values {
					end := i + len(v)
					if strings.HasPrefix(low[i:], v) && (end == len(s) || !isWordByte(s[end]) || !isWordByte(s[end-1])) {
						want += r.aliases.aliasFor(Host, v)
						i = end
						found++
						continue next
					}
				}
			}
			want += s[i : i+1]
			i++
		}
		if got := r.redactKnownValues(s); got != want {
			t.Fatalf("%q of %q: %q, want %q", s, values, got, want)
		}
	}
	if found < rounds/3 {
		t.Errorf("only %d were found", found)
	}
}
