package query

import (
	"slices"
	"strings"
	"testing"

	"zlog/internal/base/fuzzseed"
	"zlog/internal/data/event"
)

// matchesLine reports whether q matches a record that has only a raw line.
func matchesLine(q *Query, line string) bool {
	confirm := q.recordFilter()
	return q.lineFilter()([]byte(line)) && (confirm == nil || confirm(&event.Event{}, []byte(line)))
}

func TestFieldFilters(t *testing.T) {
	for _, test := range []struct {
		filter, line string
		want         bool
	}{
		{"peerId=ctrl3", `{"level":"info","msg":"x","peerId":"ctrl3"}`, true},
		{"peerid=CTRL3", `{"level":"info","msg":"x","peerId":"ctrl3"}`, true},
		{"peerId=ctrl3", `time="…" level=info msg="x" peerId=ctrl3`, true},
		{"peerId=ctrl3", `[   0.123]    INFO ziti/controller: {peerId=[ctrl3]} x`, true},
		{"peerId=ctrl3", `{"msg":"{\"peerId\":\"ctrl3\"}"}`, true},
		{"peerId=ctrl3", `{"peerId":"ctrl30"}`, false},
		{"peerId=ctrl3", `{"xpeerId":"ctrl3"}`, false},
		{"peerId=ctrl3", `{"peerId":"ctrl1","to":"ctrl3"}`, false},
		{"peerId=ctrl*", `{"peerId":"ctrl30"}`, true},
		{"peerId!=ctrl3", `{"peerId":"ctrl3"}`, false},
		{"!peerId=ctrl3", `{"peerId":"ctrl3"}`, false},
		{"peerId!=ctrl3", `{"peerId":"ctrl1"}`, true},
		{"term=2", `{"term":2,"votes":3}`, true},
		{"term=2", `{"term":21}`, false},
		{"fields.time=5", `{"fields":{"time":5}}`, true},
		{`error="connection refused"`, `{"error":"connection refused"}`, true},
		{`error="connection refused" term=2`, `{"error":"connection refused","term":2}`, true},
		{`error="connection refused" term=2`, `{"error":"connection refused","term":3}`, false},
		{"address=tls:127.0.1.2:6262", `{"address":"tls:127.0.1.2:6262"}`, true},
		{"peer=*", `{"peer":"x"}`, true},
		{"peer=*", `{"level":"info"}`, false},
		{"peer.ID=ctrl1", `{"peer":{"Suffrage":0,"ID":"ctrl1"}}`, true},
		{"peer.ID=ctrl1", `level=info peer="{\"ID\":\"ctrl1\"}"`, true},
		{"peer.ID=ctrl1", `INFO x: {peer=[{Suffrage:Voter ID:ctrl1}]} y`, true},
		{"peer.ID=ctrl1", `{"peer.ID":"ctrl1"}`, true},
		{"peer.ID=ctrl1", `{"peer":{"ID":"ctrl2"},"target":{"ID":"ctrl1"}}`, false},
		{"peer.ID=ctrl1", `{"peer":{"via":{"ID":"ctrl1"}}}`, false},
		{"peer.ID=ctrl1", `{"peer":"x","ID":"ctrl1"}`, false},
		{"peers.id=b", `{"peers":[{"id":"a"},{"id":"b"}]}`, true},
		{"peers.1.id=b", `{"peers":[{"id":"a"},{"id":"b"}]}`, true},
		{"peers.0.id=b", `{"peers":[{"id":"a"},{"id":"b"}]}`, false},
		{"fields.term=2", `{"term":2}`, true},
		{"fields.peer.ID=ctrl1", `{"peer":{"ID":"ctrl1"}}`, true},
		{`error="*refused*"`, `{"error":"Get \"https://[::1]\": connection refused"}`, true},
		{`error="*refused*"`, `ERROR x: {error=[dial [::1]:1: refused]} y`, true},
		{`error="*refused*"`, `{"error":"EOF","msg":"refused"}`, false},
		{"mode=a|b", `{"mode":"a"}`, false},
		{"mode=a|b", `{"mode":"a|b"}`, true},
		{"peer.ID=ctrl1", `{"peer":{"Tag":"x}","ID":"ctrl1"}}`, true},
		{`error="a b"|"c d" term=2`, `{"error":"c d","term":2}`, true},
		{`error="a b"|"c d"`, `{"error":"EOF","msg":"c d"}`, false},
	} {
		q, err := Parse(test.filter, Names{})
		if err != nil || q.Terms[0].Description != "field match" {
			t.Errorf("%s: %v, %+v", test.filter, err, q)
			continue
		}
		if got := matchesLine(q, test.line); got != test.want {
			t.Errorf("%s of %s: %t", test.filter, test.line, got)
		}
		if need := string(q.requiredText()); test.want && !strings.Contains(strings.ToLower(test.line), need) {
			t.Errorf("%s needs %q, which %s lacks", test.filter, need, test.line)
		}
	}
}

func TestQuery_ComparesNumbers(t *testing.T) {
	for _, test := range []struct {
		filter, line string
		want         bool
	}{
		{"term>2", `{"term":10}`, true},
		{"term>2", `{"term":2}`, false},
		{"term>=2", `level=info term=2 msg=x`, true},
		{"lastIndex<2.5", `INFO x: {lastIndex=[-3]} y`, true},
		{"term<=3", `{"msg":"{\"term\":\"3\"}"}`, true},
		{"term>2", `{"last-term":9,"terminator":9,"term":1}`, false},
		{"term>2", `{"msg":"long term","term":3}`, true},
		{"peer.port>80", `{"peer":{"port":443}}`, true},
		{"peer.port>80", `{"peer":{"ID":1},"port":443}`, false},
		{"took>2", `{"took":"3ms"}`, false},
		{"v>1", `{"v":"1.6.8"} v=19:30:00 v=inf`, false},
		{"term>2", `{"msg":"expected term\u003e2"}`, true},
		{"!term>2", `{"term":3}`, false},
		{"a>b", `a>b`, true},
	} {
		q, err := Parse(test.filter, Names{})
		if err != nil {
			t.Fatal(err)
		}
		if got := q.lineFilter()([]byte(test.line)); got != test.want {
			t.Errorf("%s of %s: %t", test.filter, test.line, got)
		}
	}
}

// FuzzQuery checks that no input panics, and that every line a query matches contains the query's required text.
func FuzzQuery(f *testing.F) {
	for _, s := range []string{"level>=warn node=x", `a="b c" d!=e*`, "\xff=\xfe", `"`, "!", "=", "a=*", "since:", "a.b=[(", "\\", "rule:[", "x=\"", "(?i"} {
		fuzzseed.Add(f, s, `{"level":"warn","a":"b c","msg":"x"}`)
	}
	f.Fuzz(func(t *testing.T, s, line string) {
		q, err := Parse(s, Names{})
		if err != nil || q == nil {
			return
		}
		_ = q.Warning(Names{})
		_ = q.Suggestions()
		if match := q.lineFilter(); match != nil && match([]byte(line)) && !strings.Contains(strings.ToLower(line), string(q.requiredText())) {
			t.Errorf("%q keeps %q, which lacks %q", s, line, q.requiredText())
		}
	})
}

func TestQuery_TextAndRegexpTerms(t *testing.T) {
	for text, want := range map[string]bool{"no quorum": true, "NO QUORUM": true, "(quorum|leader)": true, "quo.um": false, "/quo.um/": true, `q[u]orum`: true, "(": false,
		"leader|quorum": true, "leader|member": false, "!leader": true, "there !quorum": false, "~qrm": true,
		`"no leader"|"no quorum"`: true, `leader|"is no"`: true, `"is no"|leader there`: true, `"no leader"|"quorum no"`: false, `!"no leader"|"no quorum"`: false} {
		q, err := Parse(text, Names{})
		if err != nil {
			t.Fatal(err)
		}
		if got := q.lineFilter()([]byte("there is no quorum")); got != want {
			t.Errorf("%q found: %t", text, got)
		}
	}
}

func TestQuery_PastedLineIsLiteral(t *testing.T) {
	for _, line := range []string{`{"level":"error","msg":"a|b !c (d","peer":"x"}`, `time="2026-11-27T04:16:52Z" level=warning msg="[edge] defaulted to 30m0s"`} {
		q, err := Parse(line, Names{})
		if err != nil || len(q.Terms) != 1 || !q.lineFilter()([]byte("prefix: "+line)) || q.lineFilter()([]byte("another")) {
			t.Errorf("%s: %v", line, err)
		}
	}
}

func BenchmarkFuzzyWord(b *testing.B) {
	line := []byte(strings.Repeat(`{"file":"github.com/openziti/ziti/controller/raft/raft.go:737","level":"info","msg":"leader changed"} `, 3))
	q, _ := Parse("~ldrchg", Names{})
	match := q.lineFilter()
	b.SetBytes(int64(len(line)))
	for b.Loop() {
		match(line)
	}
}

func TestQuery_SuggestsWhatWasMeant(t *testing.T) {
	for filter, want := range map[string]string{
		`term=2 error="connection refused"`: `term=2 error="*connection refused*"`,
		`a OR "b c" AND NOT d`:              `a|"b c" !d`,
		`leadership lost\|log not found`:    `"leadership lost"|"log not found"`,
		`failed.*beat|election timeout`:     `/failed.*beat|election timeout/`,
		`term=1 OR term=2 peer=a|b`:         `term="1"|"2" peer="a"|"b"`,
		`renew error`:                       `renew "error"`,
	} {
		q, err := Parse(filter, Names{})
		if err != nil {
			t.Fatal(err)
		}
		if !slices.ContainsFunc(q.Suggestions(), func(s Suggestion) bool { return s.Filter == want }) {
			t.Errorf("%s: %v", filter, q.Suggestions())
		}
	}
}

func TestParse_RejectsFieldAsAlternative(t *testing.T) {
	for filter, want := range map[string]bool{`"a b"|term=2`: true, `a="b"|c="d"`: true, `a|b="c d"`: true, `"a|b=c"`: false, `"a"|"b=c"`: false, `/"a"|b=c/`: false} {
		if _, err := Parse(filter, Names{}); (err != nil) != want {
			t.Errorf("%s: %v", filter, err)
		}
	}
}
