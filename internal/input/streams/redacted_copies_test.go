package streams_test

import (
	"fmt"
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
	"zlog/internal/input/streams"
	"zlog/parser"
)

func TestFindOverlaps_RedactedCopies(t *testing.T) {
	var tunneler strings.Builder // logs at the same moments as the routers
	for minute := range 60 {
		fmt.Fprintf(&tunneler, "[2026-03-02T00:%02d:00.005Z]    INFO tunnel-cbs:a.c:1 on_connect() incoming\n", minute)
	}
	type file struct {
		name, text string
		copy       bool
	}
	a, b := records("router", "a", 0, 60), records("router", "b", 0, 60)
	for _, c := range []struct {
		name  string
		files []file
		want  string
	}{
		{"two nodes in a directory", []file{{"r/a.log", a, true}, {"r/b.log", b, true}}, ""},
		{"two nodes in a bundle", []file{
			{"t.zip/ticket/logs/a/x.log", a, true}, {"t.zip/ticket/logs/b/x.log", b, true},
		}, ""},
		{"one log copied twice", []file{{"r/a.log", a, true}, {"r/b.log", a, true}}, "r/b.log=r/a.log "},
		{"a copy with other aliases", []file{{"r/a.log", a, true}, {"s/b.log", b, true}}, "s/b.log=r/a.log "},
		{"a copy beside its original and a peer", []file{
			{"a.log", a, false}, {"host.log", tunneler.String(), false},
			{"r/t.log", strings.ReplaceAll(tunneler.String(), "incoming", "word-1"), true},
		}, "r/t.log=host.log "},
	} {
		var edges streams.Edges
		var sources []diagnosis.Source
		for _, f := range c.files {
			input, _ := parser.Expand([]string{"-"}, strings.NewReader(f.text), parser.DefaultLimits())
			input[0].Name = f.name
			source := input[0].Read(t.Context(), parser.Options{}, edges.Add)[0]
			source.Copy = f.copy
			sources = append(sources, source)
		}
		streams.Arrange(sources, streams.FindOverlaps(sources, &edges)).Annotate(sources)
		got := ""
		for _, s := range sources {
			if s.Repeats != "" {
				got += s.Name + "=" + s.Repeats + " "
			}
		}
		if got != c.want {
			t.Errorf("%s: repeats %q, want %q", c.name, got, c.want)
		}
	}
}
