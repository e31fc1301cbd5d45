package tui

import (
	"errors"
	"html"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode"

	tea "github.com/charmbracelet/bubbletea"

	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/analysis"
	"zlog/internal/pipeline/builtin"
	"zlog/internal/report"
	"zlog/internal/report/summary"
	"zlog/parser"
)

// branchPointer matches what --verbose adds to a step whose parts follow the plan.
var branchPointer = regexp.MustCompile(`See\s+"If\s[^"]+"\s+below\.`)

// unlimitedWidth is so wide that no layout has to shorten a text.
const unlimitedWidth = 6000

func TestFormats_ShowTheAssembledContent(t *testing.T) {
	testscope.SkipUnlessExhaustiveOrRace(t)

	set, err := builtin.Load(os.DirFS(".."), nil)
	if err != nil {
		t.Fatal(err)
	}

	fixtures, _ := filepath.Glob("../testdata/logs/*/expect.json")
	if len(fixtures) == 0 {
		t.Fatal("no fixtures")
	}
	dirs := []string{"../testdata/networks/backend-stopped", "../testdata/networks/partial-upgrade"}
	if testing.Short() {
		dirs, fixtures = nil, fixtures[:3]
	}
	for _, file := range fixtures {
		dirs = append(dirs, filepath.Dir(file))
	}

	for _, dir := range testscope.Sample(t, dirs, 3) {
		t.Run(filepath.Base(dir), func(t *testing.T) {
			sources, errs := parser.Expand([]string{dir}, nil, parser.DefaultLimits())
			outcome, err := (&analysis.Analyzer{Rules: set}).Analyze(t.Context(), sources, nil)
			if err := errors.Join(append(errs, err)...); err != nil {
				t.Fatal(err)
			}

			shown := outcome.Result.ForPeople()
			appendices := assembledAppendices(shown)
			for format, out := range renderFormats(t, outcome.Result) {
				answer := assembledAnswer(shown, format)
				wants := slices.Clone(answer)
				if !strings.Contains(out, "shortened to fit into a comment") {
					wants = append(wants, appendices...)
					for _, row := range summary.NewCiter(shown).SourceTable().Limit(10, 0).Rows {
						if format != "text" || strings.HasSuffix(row.Detail, " unparsed") ||
							strings.Contains(row.Detail, "overlaps") {
							wants = append(wants, row.Detail)
						}
					}
				}
				if !strings.Contains(format, "TUI") && len(wants) > len(answer) { // the TUI shows one finding at a time
					wants = append(wants, assembledIntroductions(shown)...)
				}
				if format == "TUI" { // it lists those under "What changed"
					wants = slices.DeleteFunc(wants, func(want string) bool {
						return slices.Contains(coincidences(shown), want)
					})
				}

				got := withoutLayout(branchPointer.ReplaceAllString(out, ""))
				for _, want := range wants {
					if clue := citedClue.FindStringSubmatch(want); clue != nil && strings.Contains(got, withoutLayout(clue[1])) {
						continue // a report does not repeat a line that it quotes as evidence
					}
					if !strings.Contains(got, withoutLayout(want)) {
						t.Errorf("%s lacks %q", format, want)
					}
				}
			}
		})
	}
}

// assembledAnswer returns the notes on r, and the explanation, evidence and sections of its leading finding.
func assembledAnswer(r *diagnosis.Result, format string) []string {
	a, cite := summary.ForResult(r), summary.NewCiter(r)
	texts := slices.Concat([]string{a.Headline}, a.Alerts, a.Notes, a.Details, a.Limitations)
	if len(summary.Findings(r)) == 0 {
		return append(texts, a.Explanation)
	}
	d := a.Finding
	texts = append(texts, a.Cause, a.Impact, d.Label())
	for _, q := range cite.KeyEvidence(a) {
		if q.Source != "" {
			texts = append(texts, q.Location, q.Phrase)
		}
	}

	plan := summary.Actions(d)
	if format == "Markdown" {
		plan = summary.ForFinding(r, d).RecommendedPlan("which the HTML report and `zlog --verbose` list")
	}
	for _, s := range slices.Concat(plan, summary.Causes(d), cite.Reasoning(d), summary.Background(d)) {
		for _, item := range s.Items {
			texts = append(texts, item.Label+item.Text, item.Warning, item.Check)
		}
	}
	return texts
}

// coincidences returns the changes and new messages that are not known to be related to the leading finding of r.
func coincidences(r *diagnosis.Result) (texts []string) {
	d := summary.ForResult(r).Finding
	if d == nil {
		return nil
	}

	unrelated := slices.DeleteFunc(slices.Clone(d.Changes), func(e diagnosis.Evidence) bool { return e.Key })
	for _, s := range summary.NewCiter(r).Reasoning(&diagnosis.Diagnosis{Changes: unrelated, NewMessages: d.NewMessages}) {
		for _, item := range s.Items {
			texts = append(texts, item.Text)
		}
	}
	return texts
}

// citedClue captures the position in a clue or a new message.
var citedClue = regexp.MustCompile(`^\d+ \w+ [\d:]+ (\S+:\d+): `)

// assembledIntroductions returns the cause and impact of each problem, up to the number that Markdown allows.
func assembledIntroductions(r *diagnosis.Result) (texts []string) {
	all := summary.AllDiagnoses(r)
	for _, d := range all[:min(len(all), 11)] {
		if a := summary.ForFinding(r, d); d.Role != diagnosis.Transient {
			texts = append(texts, a.Cause, a.Impact)
		}
	}
	return texts
}

// assembledAppendices returns the tables and lists of r, up to the length that Markdown allows.
func assembledAppendices(r *diagnosis.Result) (texts []string) {
	const maxRows = 10
	cite := summary.NewCiter(r)
	for _, table := range []summary.Table{summary.NodeTable(r.Nodes), cite.SourceTable()} {
		texts = append(texts, table.Notes...)
		for _, row := range table.Limit(maxRows, 0).Rows {
			texts = slices.Concat(texts, row.Cells, row.Warnings)
		}
	}
	for _, list := range append(cite.KnownMessages(), cite.UnrecognizedMessages()) {
		for _, m := range list.Limit(maxRows).Types {
			if texts = append(texts, list.Title); m.Record == "" { // Markdown quotes the record instead
				texts = append(texts, m.Text)
			}
		}
	}
	for _, s := range summary.MissingData(r) {
		for _, item := range s.Items {
			texts = append(texts, item.Text)
		}
	}
	return texts
}

// renderFormats returns the text that each format shows for r.
func renderFormats(t *testing.T, r *diagnosis.Result) map[string]string {
	t.Helper()
	update := Update{Result: r, Share: 1}
	updates := make(chan Update, 1)
	updates <- update
	commands := strings.NewReader("evidence\nunrecognized\nknown\nsources\n")
	var text, markdown, page, plain strings.Builder
	if err := errors.Join(
		report.Text(&text, r, report.TextOptions{Verbose: true, Complete: true, Width: unlimitedWidth}),
		report.Markdown(&markdown, report.Page{Result: r}),
		report.HTML(&page, report.Page{Result: r}),
		RunPlain(t.Context(), Options{Log: noLog{}, Updates: updates}, commands, &plain),
	); err != nil {
		t.Fatal(err)
	}

	s := &testScreen{t: t, m: New(Options{Log: noLog{}})}
	s.send(tea.WindowSizeMsg{Width: 1000, Height: 600})
	s.send(updateMsg{update, true})
	for i := 0; i < len(s.m.answer.items); i++ {
		if len(s.m.answer.items[i].procedure) > 0 {
			s.m.answer.cur = i
			s.press("enter")
		}
	}
	screens := []string{s.text()}
	s.press("R")
	screens = append(screens, s.text())
	s.press("esc", "4")
	for range r.Sources {
		screens = append(screens, s.text())
		s.press("down")
	}
	return map[string]string{
		"text":      text.String(),
		"Markdown":  html.UnescapeString(markdown.String()),
		"HTML":      html.UnescapeString(regexp.MustCompile(`<[^>]*>`).ReplaceAllString(page.String(), "")),
		"TUI":       strings.Join(screens, "\n"),
		"plain TUI": plain.String(),
	}
}

// withoutLayout keeps only the letters and digits of s, in lower case.
func withoutLayout(s string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) || unicode.IsDigit(r) {
			return unicode.ToLower(r)
		}
		return -1
	}, s)
}
