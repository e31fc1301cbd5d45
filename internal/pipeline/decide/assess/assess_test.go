package assess

import (
	"fmt"
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/decide/finding"
	"zlog/parser"
	"zlog/rules"
	"zlog/rules/solve"
)

type result = diagnosis.Result

func readableLog() []diagnosis.Source {
	return []diagnosis.Source{{Format: "json", Lines: 10, Events: 10}}
}

func scope(cluster, node string) *finding.Scope {
	s := finding.NewScope(&rules.Set{}, solve.Input{Nodes: []diagnosis.Node{{Name: node}}})
	s.Cluster, s.Sources = cluster, readableLog()
	return s
}

func unchanged(*result) {}

func limited(id string) func(*result) {
	return func(r *result) { r.Limitations = []diagnosis.Limitation{{ID: id}} }
}

func found(severity diagnosis.Severity, cluster string, nodes ...string) func(*result) {
	return func(r *result) {
		r.Diagnoses = []diagnosis.Diagnosis{{Severity: severity, Cluster: cluster, Nodes: nodes}}
	}
}

func unrecognized(level string, nodes ...string) func(*result) {
	return func(r *result) { r.Unrecognized = []diagnosis.Unknown{{Level: level, Nodes: nodes}} }
}

func crashed(node string) func(*result) {
	return func(r *result) { r.Crashes = []diagnosis.Crash{{Node: node}} }
}

func TestRun_Reason(t *testing.T) {
	for _, tc := range []struct {
		name string
		edit func(*result)
		want diagnosis.Reason
	}{
		{"a readable log", unchanged, diagnosis.NothingFound},
		{"information is no problem", found(diagnosis.Info, ""), diagnosis.NothingFound},
		{"a warning is a problem", found(diagnosis.Warning, ""), diagnosis.ProblemFound},
		{"a problem outranks a read error", func(r *result) { found(diagnosis.Error, "")(r); r.Sources[0].Error = "EOF" }, diagnosis.ProblemFound},
		{"one source is unreadable", func(r *result) { r.Sources = append([]diagnosis.Source{{Error: "EOF"}}, r.Sources...) }, diagnosis.Unreadable},
		{"no lines", func(r *result) { r.Sources = nil }, diagnosis.EmptyInput},
		{"no lines in the range", func(r *result) { r.Filters.Empty = true }, diagnosis.EmptyRange},
		{"no records", func(r *result) { r.Sources[0].Events = 0 }, diagnosis.NoRecords},
		{"mostly unparsed", func(r *result) { r.Sources[0].Unparsed = 11 }, diagnosis.PoorlyParsed},
		{"an incomplete line", func(r *result) { r.Sources[0].Lost = []string{parser.IncompleteLine} }, diagnosis.PoorlyParsed},
		{"only plain text", func(r *result) { r.Sources[0].Format = diagnosis.FormatPlainText }, diagnosis.TooShort},
		{"a doubt outranks a limitation", func(r *result) { limited(diagnosis.EventsOnly)(r); r.Inconclusive = []diagnosis.Diagnosis{{}} }, diagnosis.TooShort},
		{"an unreachable member", limited(diagnosis.MemberUnreachable), diagnosis.MemberLogMissing},
		{"only events", limited(diagnosis.EventsOnly), diagnosis.OnlyEvents},
		{"only warnings", limited(diagnosis.WarningsOnly), diagnosis.OnlyWarnings},
		{"a log was not collected", limited(diagnosis.NotCollected), diagnosis.Incomplete},
		{"mixed lines", limited(diagnosis.LinesMixed), diagnosis.Incomplete},
		{"an unobserved period", limited(diagnosis.Unobserved), diagnosis.Incomplete},
		{"a skipped file", limited(diagnosis.NotChecked), diagnosis.FilesSkipped},
		{"a crash", crashed("c1"), diagnosis.NodeCrashed},
		{"a log without records", func(r *result) {
			r.Sources = []diagnosis.Source{{Format: "json"}, {Format: diagnosis.FormatPlainText, Lines: 9, Events: 9}}
		}, diagnosis.TooShort},
		{"duplicates hide nothing", limited(diagnosis.LinesDuplicated), diagnosis.NothingFound},
		{"an unknown error", unrecognized("error"), diagnosis.UnknownErrors},
		{"an unknown warning", unrecognized("warning"), diagnosis.NothingFound},
		{"an unknown warning in an excerpt", func(r *result) { unrecognized("warning")(r); r.Excerpt = &diagnosis.Excerpt{} }, diagnosis.TooShort},
		{"a clean excerpt", func(r *result) { r.Excerpt = &diagnosis.Excerpt{} }, diagnosis.NothingFound},
		{"a filtered excerpt", func(r *result) { r.Excerpt = &diagnosis.Excerpt{Filtered: true} }, diagnosis.TooShort},
	} {
		r := &result{Sources: readableLog()}
		tc.edit(r)

		if Run(r, []Open{{Scope: scope("", "c1")}}, nil); r.Reason != tc.want || r.Verdict != tc.want.Verdict() || r.Clusters != nil {
			t.Errorf("%s: got %s (%s) and clusters %v, want %s", tc.name, r.Reason, r.Verdict, r.Clusters, tc.want)
		}
	}
}

func TestRun_Clusters(t *testing.T) {
	for _, tc := range []struct {
		name string
		edit func(*result)
		west []diagnosis.Source
		want string // the overall reason, and the verdicts of east and west
	}{
		{"both are healthy", unchanged, readableLog(), "nothing-found healthy healthy"},
		{"an unassessable cluster prevents an all-clear", unchanged, nil, "empty-input healthy not-assessable"},
		{"a problem outranks it", found(diagnosis.Error, "east"), nil, "problem-found problem not-assessable"},
		{"a finding stays in its cluster", found(diagnosis.Error, "east", "w1"), readableLog(), "problem-found problem healthy"},
		{"without a cluster it follows its nodes", found(diagnosis.Error, "", "w1"), readableLog(), "problem-found healthy problem"},
		{"so does an unknown error", unrecognized("error", "e1"), readableLog(), "unknown-errors not-assessable healthy"},
		{"and an unexplained message", func(r *result) {
			r.Signatures = []diagnosis.Signature{{Severity: diagnosis.Error, Disposition: diagnosis.Unexplained, Nodes: []string{"e1"}}}
		}, readableLog(), "unknown-errors not-assessable healthy"},
		{"and a crash", crashed("w1"), readableLog(), string(diagnosis.NodeCrashed) + " healthy not-assessable"},
		{"a limitation concerns all", limited(diagnosis.LinesMixed), readableLog(), "incomplete not-assessable not-assessable"},
	} {
		r, west := &result{Sources: readableLog()}, scope("west", "w1")
		west.Sources = tc.west
		tc.edit(r)
		Run(r, []Open{{Scope: scope("east", "e1")}, {Scope: west}}, nil)
		if got := fmt.Sprintf("%s %s %s", r.Reason, r.Clusters[0].Verdict, r.Clusters[1].Verdict); got != tc.want {
			t.Errorf("%s: got %q, want %q", tc.name, got, tc.want)
		}
	}
}

func TestRun_OpenQuestions(t *testing.T) {
	for _, tc := range []struct {
		name    string
		edit    func(*result)
		unknown diagnosis.Severity
		want    string // what is inconclusive, and then the limitations
	}{
		{"an unknown error precedes doubts", unchanged, diagnosis.Error, "unknown doubt short-excerpt blind"},
		{"an unknown warning follows them", unchanged, diagnosis.Warning, "doubt unknown short-excerpt blind"},
		{"a problem leaves nothing open", found(diagnosis.Error, ""), diagnosis.Error, ""},
		{"unreadable input has no doubts", func(r *result) { r.Sources[0].Error = "EOF" }, diagnosis.Error, "unknown blind"},
		{"nor has an empty range", func(r *result) { r.Filters.Empty = true }, diagnosis.Error, "unknown blind"},
		{"a hidden finding settles no other doubt", func(r *result) { r.Filters.LeftOut = 1 }, diagnosis.Error, "unknown doubt short-excerpt blind"},
	} {
		r, s := &result{Sources: readableLog()}, scope("", "c1")
		s.Blind = []diagnosis.Limitation{{ID: "blind"}}
		tc.edit(r)

		Run(r, []Open{{Scope: s, Doubts: []diagnosis.Diagnosis{{ID: "doubt"}}}}, &diagnosis.Diagnosis{ID: "unknown", Severity: tc.unknown})

		var ids []string
		for _, d := range r.Inconclusive {
			ids = append(ids, d.ID)
		}
		for _, u := range r.Limitations {
			ids = append(ids, u.ID)
		}
		if got := strings.Join(ids, " "); got != tc.want {
			t.Errorf("%s: got %q, want %q", tc.name, got, tc.want)
		}
	}
}

// The log ends at minute 60.
func TestRun_UnknownMessages(t *testing.T) {
	for _, tc := range []struct {
		name, level, because string
		count                int
		first, last          float64
		want                 diagnosis.Disposition
	}{
		{"an old error", "error", "", 1, 1, 1, diagnosis.Unexplained},
		{"a known reason, and it has stopped", "error", "timeout", 1, 45, 45, diagnosis.Isolated},
		{"too recent to have stopped", "error", "timeout", 1, 46, 46, diagnosis.Unexplained},
		{"a warning that keeps coming", "warning", "", 10, 1, 60, diagnosis.Unexplained},
		{"too few", "warning", "", 9, 1, 60, diagnosis.Isolated},
		{"one burst", "warning", "", 10, 59.5, 60, diagnosis.Isolated},
		{"it has stopped", "warning", "", 10, 1, 45, diagnosis.Isolated},
	} {
		r := &result{Sources: readableLog(), Unrecognized: []diagnosis.Unknown{
			{Level: tc.level, Because: tc.because, Count: tc.count, First: stamp(tc.first), Last: stamp(tc.last)},
		}}
		r.Sources[0].Last = stamp(60)
		if Run(r, nil, nil); r.Unrecognized[0].Disposition != tc.want {
			t.Errorf("%s: got %s, want %s", tc.name, r.Unrecognized[0].Disposition, tc.want)
		}
	}
}
