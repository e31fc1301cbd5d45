package report

import (
	"bytes"
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"
	"unicode"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
)

var update = flag.Bool("update", false, "rewrite the golden files")

// loadResult reads testdata/name.json.
func loadResult(t *testing.T, name string) *diagnosis.Result {
	t.Helper()
	data, err := os.ReadFile(filepath.Join("testdata", name+".json"))
	if err != nil {
		t.Fatal(err)
	}
	r := &diagnosis.Result{}
	if err := json.Unmarshal(data, r); err != nil {
		t.Fatalf("%s: %v", name, err)
	}
	for _, d := range r.Diagnoses { // JSON has no totals
		for i, e := range d.Evidence {
			for _, o := range d.Evidence {
				if total := &d.Evidence[i].Total; o.Signature == e.Signature && o.Node == e.Node && o.Phrase == e.Phrase {
					total.Count, total.Last = total.Count+o.Count, o.Last
				}
			}
		}
	}
	return r
}

func renderText(t *testing.T, r *diagnosis.Result, o TextOptions) string {
	t.Helper()
	var b bytes.Buffer
	if err := Text(&b, r, o); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

// checkGolden compares got with testdata/name.golden, or rewrites that file if -update is set.
func checkGolden(t *testing.T, name, got string) {
	t.Helper()
	file := filepath.Join("testdata", name+".golden")
	if *update {
		if err := os.WriteFile(file, []byte(got), 0o644); err != nil {
			t.Fatal(err)
		}
		return
	}
	want, err := os.ReadFile(file)
	if err != nil {
		t.Fatalf("%v; go test ./internal/report -update writes it", err)
	}
	if got != string(want) {
		t.Errorf("%s differs; go test ./internal/report -update rewrites it. Got:\n%s", file, got)
	}
}

var fixtureNames = []string{"two-bootstrapped-join", "quorum-loss", "healthy", "unreadable", "hostile", "multi-root"}

func TestText_Golden(t *testing.T) {
	for _, name := range fixtureNames {
		r := loadResult(t, name)
		for _, width := range []int{80, 120} {
			t.Run(fmt.Sprintf("%s at %d columns", name, width), func(t *testing.T) {
				checkGolden(t, fmt.Sprintf("%s-%d", name, width), renderText(t, r, TextOptions{Width: width}))
			})
		}
		t.Run(name+" verbose", func(t *testing.T) {
			checkGolden(t, name+"-verbose", renderText(t, r, TextOptions{Verbose: true}))
		})
		t.Run(name+" complete", func(t *testing.T) {
			checkGolden(t, name+"-complete", renderText(t, r, TextOptions{Verbose: true, Complete: true}))
		})
		t.Run(name+" quiet", func(t *testing.T) {
			checkGolden(t, name+"-quiet", renderText(t, r, TextOptions{Quiet: true}))
		})
	}
}

func TestText_FitsWidth(t *testing.T) {
	for _, name := range fixtureNames {
		r := loadResult(t, name)
		whole := map[string]bool{} // commands and references are never wrapped
		for _, d := range r.Diagnoses {
			for _, s := range d.Remediation {
				short, _ := shortenVariables(s.Command, map[string]bool{})
				whole[strings.TrimSpace(textutil.Escape(short))] = true
			}
			for _, c := range d.Confirm {
				whole[strings.TrimSpace(textutil.Escape(c.Command))] = true
			}
			for _, u := range d.References {
				whole[strings.TrimSpace(textutil.Escape(u))] = true
			}
		}
		for _, width := range []int{40, 63, 80, 120, 200} {
			for _, verbose := range []bool{false, true} {
				for i, line := range strings.Split(renderText(t, r, TextOptions{Width: width, Verbose: verbose}), "\n") {
					if textutil.Width(line) > width && !whole[strings.TrimSpace(line)] {
						t.Errorf("%s at %d columns: line %d is %d wide: %s", name, width, i+1, textutil.Width(line), line)
					}
				}
			}
		}
	}
}

func TestText_EscapesControlCharacters(t *testing.T) {
	for _, o := range []TextOptions{{}, {Verbose: true}, {Quiet: true}, {Width: 40}, {Color: true}, {Color: true, Verbose: true}, {Verbose: true, Complete: true}} {
		got := renderText(t, loadResult(t, "hostile"), o)
		for line := range strings.SplitSeq(got, "\n") {
			if o.Color {
				line = stripColor(line)
			}
			for _, c := range line {
				if unicode.IsControl(c) || unicode.Is(unicode.Cf, c) {
					t.Errorf("%+v lets %U through: %q", o, c, line)
				}
			}
		}
		if strings.Contains(got, "\x1b[2J") || strings.Contains(got, "\x1b[31mowned") {
			t.Errorf("%+v lets an escape sequence of the log through", o)
		}
	}
}

func TestText_ColorKeepsText(t *testing.T) {
	for _, name := range fixtureNames {
		r := loadResult(t, name)
		if got, want := stripColor(renderText(t, r, TextOptions{Color: true})), renderText(t, r, TextOptions{}); got != want {
			t.Errorf("%s differs in color:\n%s", name, got)
		}
	}
}

func TestText_DatesAfterClockIsSet(t *testing.T) {
	day := func(s string) diagnosis.Time {
		at, err := time.Parse(time.DateTime, s)
		if err != nil {
			t.Fatal(err)
		}
		return diagnosis.Time{Time: at}
	}
	r := &diagnosis.Result{Verdict: diagnosis.Problem, Sources: []diagnosis.Source{{Name: "a.log", First: day("1970-01-01 00:00:07"), Last: day("2026-11-23 08:00:00")}},
		Events: []diagnosis.Moment{{Time: day("2026-11-22 19:32:10"), What: "leads term 2"}, {Time: day("2026-11-23 07:00:00"), What: "leads term 3"}}}
	if got := renderText(t, r, TextOptions{Verbose: true}); !strings.Contains(got, "22 Nov 19:32:10.000  leads term 2") || !strings.Contains(got, "23 Nov 07:00:00.000  leads term 3") {
		t.Errorf("the events have no dates:\n%s", got)
	}
}

func TestText_InconclusiveHeadlines(t *testing.T) {
	at := func(reason diagnosis.Reason, s ...diagnosis.Source) *diagnosis.Result {
		return &diagnosis.Result{Verdict: diagnosis.NotAssessable, Reason: reason, Sources: s}
	}
	for _, c := range []struct {
		name, want string
		r          *diagnosis.Result
	}{
		{"no source", "? No logs to analyze\n", at(diagnosis.EmptyInput)},
		{"an empty file", "? The input is empty\n", at(diagnosis.EmptyInput, diagnosis.Source{Name: "a.log"})},
		{"a missing file", "? The input could not be read\n", at(diagnosis.Unreadable, diagnosis.Source{Name: "a.log", Error: "open a.log: no such file or directory"})},
		{"no log", "? No log records recognized in 2 lines\n", at(diagnosis.NoRecords, diagnosis.Source{Name: "a.log", Lines: 2, Unparsed: 2})},
		{"a truncated object", "? No log records recognized in 1 line\n", at(diagnosis.NoRecords, diagnosis.Source{Name: "a.log", Lines: 1, Events: 1})},
	} {
		t.Run(c.name, func(t *testing.T) {
			if got := renderText(t, c.r, TextOptions{Quiet: true}); got != c.want {
				t.Errorf("got %q, want %q", got, c.want)
			}
		})
	}
}

func TestText_ASCIIOnly(t *testing.T) {
	for _, name := range []string{"quorum-loss", "healthy", "unreadable", "multi-root"} {
		plain, usual := renderText(t, loadResult(t, name), TextOptions{ASCII: true, Verbose: true}), renderText(t, loadResult(t, name), TextOptions{Verbose: true})
		if i := strings.IndexFunc(plain, func(r rune) bool { return r > unicode.MaxASCII }); i >= 0 || strings.Count(plain, "\n") != strings.Count(usual, "\n") {
			t.Errorf("%s: %q is not ASCII", name, plain[max(i, 0):min(len(plain), max(i, 0)+20)])
		}
	}
}

var colorCode = regexp.MustCompile("\x1b\\[[0-9;]*m")

func stripColor(s string) string { return colorCode.ReplaceAllString(s, "") }
