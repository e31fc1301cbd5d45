package e2e

import (
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

const (
	terminalWidth      = 80
	maxLinesPerFinding = 32
	linesForSteps      = 7 // of those; steps that need more are not cut
	linesForLongRepair = 4 // beyond those, if the first screen sums up the repair and quotes the act that caused it
)

func TestAnswer_EveryFixture(t *testing.T) {
	t.Parallel()
	zlogtest.SkipIfShort(t)

	fixtures, checkedWarnings := fixtureLogs(t), 0
	for _, name := range slices.Sorted(maps.Keys(fixtures)) {
		t.Run(name, func(t *testing.T) {
			dir := filepath.Dir(fixtures[name][0])
			r, answer := zlogtest.DiagnoseFixture(t, dir), zlogtest.AnalyzeOnce(t, dir).Answer
			findings := summary.Findings(r)

			_, table, _ := strings.Cut(answer, "\n\nMembers") // it displaces neither evidence nor steps
			table, _, _ = strings.Cut(table, "\n\n")
			beyond := max(0, terminalLines(stepsSection.FindString(answer))-linesForSteps)
			got := terminalLines(answer) - terminalLines(table) - beyond
			if strings.Contains(answer, "\n  Commands assume ") { // nor does this note, which allows one more line
				got -= 2
			}
			if status, _, _ := strings.Cut(answer, "\n\n"); strings.Contains(status, " UTC (assumed)\n") {
				got-- // nor does the zone, if it wraps the status line
			}
			if strings.Contains(answer, "\nTo browse the logs") {
				got--
			}
			if strings.Contains(zlogtest.Unwrap(answer), "The repair is to ") {
				got -= linesForLongRepair
			}
			if limit := maxLinesPerFinding * max(1, len(findings)); got > limit {
				t.Errorf("%d lines, want at most %d", got, limit)
			}

			if sentence := repeatedSentence(answer); sentence != "" {
				t.Errorf("%q appears twice", sentence)
			}
			if strings.Contains(zlogtest.Unwrap(answer), "; or ") {
				t.Error(`alternatives are joined with "; or"`)
			}
			if len(findings) > 0 {
				checkEvidenceAndID(t, answer, findings[0])
				checkedWarnings += checkStepWarnings(t, answer, findings[0].Remediation)
			}

			if t.Failed() {
				t.Log("\n" + answer)
			}
		})
	}

	if checkedWarnings < 10 {
		t.Errorf("only %d warnings were checked", checkedWarnings)
	}
}

// terminalLines returns the number of rows that text fills on a terminal, which wraps long commands.
func terminalLines(text string) (n int) {
	for line := range strings.Lines(text) {
		n += max(1, (textutil.Width(strings.TrimSuffix(line, "\n"))+terminalWidth-1)/terminalWidth)
	}
	return n
}

var (
	evidenceSection = regexp.MustCompile(`(?m)^(Evidence|Unrecognized errors).*\n(.+\n)*`)
	stepsSection    = regexp.MustCompile(`(?m)^Next steps.*\n((?:.+\n)*)`)
	commandLine     = regexp.MustCompile(`(?m)^( {7}| {9,})\S.*$`)
	stepStart       = regexp.MustCompile(`(?m)^(?: {2,3}\d+\.| {5}[a-z]\.| {8}Then,?| +\d+[a-z]?\.\d+) `)
	choiceHeading   = regexp.MustCompile(`(?m)^ +\d+\. (Do the first that applies|Choose one):\n`)
	namedNextStep   = regexp.MustCompile(`with\s+step\s+\d+\s+\(`)
	blockBoundary   = regexp.MustCompile(`(?m)\n\n|^ +\d+\. |^ +(Warning|Expect): `)
	sentenceEnd     = regexp.MustCompile(`[.:](?: |$)`)
)

// repeatedSentence returns a sentence that appears twice in an answer, or "". Log lines and commands may repeat.
func repeatedSentence(answer string) string {
	seen := map[string]bool{}
	prose := commandLine.ReplaceAllString(evidenceSection.ReplaceAllString(answer, ""), "")
	for _, block := range blockBoundary.Split(prose, -1) {
		for _, sentence := range sentenceEnd.Split(strings.ToLower(zlogtest.Unwrap(block)), -1) {
			protectsRestart := strings.Contains(sentence, "quorum") // each alternative needs its own
			if seen[sentence] && len(strings.Fields(sentence)) > 3 && !protectsRestart {
				return sentence
			}
			seen[sentence] = true
		}
	}
	return ""
}

func checkEvidenceAndID(t *testing.T, answer string, d *diagnosis.Diagnosis) {
	t.Helper()
	if !strings.Contains(answer, d.ID) {
		t.Errorf("the rule ID %s is missing", d.ID)
	}
	if !strings.Contains(evidenceSection.FindString(answer), ".log:") {
		t.Error("no log line is cited")
	}
}

// checkStepWarnings checks that each step in an answer has the warning that it has in the full procedure. A reference
// to a recipe with warnings must have one too. It returns the number of steps that needed a warning.
func checkStepWarnings(t *testing.T, answer string, procedure []diagnosis.Step) (checked int) {
	t.Helper()

	section := stepsSection.FindStringSubmatch(answer)
	if section == nil {
		if len(procedure) > 0 {
			t.Error("no steps are shown")
		}
		return 0
	}

	normalize := func(s string) string { return strings.ToLower(strings.TrimRight(zlogtest.Unwrap(s), ".:")) }
	plan := choiceHeading.ReplaceAllString(section[1], "")
	plan = namedNextStep.ReplaceAllString(plan, "with the next step (")
	for _, step := range procedure { // a "Then" inside an instruction starts no step, wherever it wraps
		if _, then, ok := strings.Cut(step.Do, ". Then "); ok {
			words := strings.Join(strings.Fields(regexp.QuoteMeta(strings.TrimSuffix(then, "."))), `\s+`)
			plan = regexp.MustCompile(`\n +(Then `+words+`)`).ReplaceAllString(plan, " $1")
		}
	}

	for i, item := range stepStart.Split(plan, -1)[1:] {
		instruction, warning, _ := strings.Cut(item, " Warning: ")
		instruction, warning = normalize(instruction), normalize(warning)
		if strings.HasSuffix(instruction, "procedure that --verbose shows") { // a last resort has no command
			continue
		}

		var sources, warnings []string
		for _, step := range procedure {
			hasWarning := func(part diagnosis.Step) bool {
				return strings.HasPrefix(part.Number, step.Number+".") && part.Danger != ""
			}
			isCollapsed := strings.HasPrefix(instruction, normalize(step.Instruction())+" (")
			if isCollapsed && slices.ContainsFunc(procedure, hasWarning) {
				warnings = append(warnings, "") // any warning; the parts have the details
			}
			if strings.HasPrefix(instruction, normalize(step.Instruction())) ||
				strings.HasPrefix(instruction, normalize(step.WithoutCase().Instruction())) {
				sources = append(sources, step.Do)
				if step.Danger != "" {
					warnings = append(warnings, normalize(step.Danger))
				}
			}
		}

		if len(sources) == 0 {
			t.Errorf("step %d is not part of the full procedure", i+1)
		}
		if len(warnings) > 0 {
			checked++
			shown := func(want string) bool { return warning != "" && strings.Contains(warning, want) }
			if !slices.ContainsFunc(warnings, shown) {
				t.Errorf("step %d has the warning %q, want one of %q", i+1, warning, warnings)
			}
		}
	}

	return checked
}

func TestRepeatedSentence(t *testing.T) {
	t.Parallel()
	for answer, want := range map[string]string{
		"  The disk is full. Writes fail.\n\nNext steps\n  1. Free space.\n     Warning: the disk\n     is full.\n": "the disk is full",
		"Evidence\n  a.log:1  write: no space left on it: x\n  a.log:2  write: no space left on it: x\n":            "",
	} {
		if got := repeatedSentence(answer); got != want {
			t.Errorf("repeatedSentence(%q) = %q, want %q", answer, got, want)
		}
	}
}

// The logs end just before one of the two bootstrapped controllers is added to the other.
func TestTwoBootstraps_NeverJoinedGetsAdvice(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	for _, name := range []string{"ctrl1.log", "ctrl2.log"} {
		text := readText(t, filepath.Join("testdata", "logs", "two-bootstrapped-join", name))
		before, _, joined := strings.Cut(text, `"time":"2026-11-22T19:32:20`)
		if !joined {
			t.Fatal(name, "has no join")
		}
		putFile(t, filepath.Join(dir, name), before[:strings.LastIndexByte(before, '\n')+1])
	}
	r, code := diagnoseDir(t, dir)
	if r.Verdict != diagnosis.Problem || code != 1 || len(r.Clusters) != 2 {
		t.Errorf("%s, exit status %d, %d clusters", r.Verdict, code, len(r.Clusters))
	}
	_, out, _ := zlogtest.Run(t, "", "diagnose", dir)
	for _, want := range []string{"clusters-never-joined", "ctrl1.log:13", "compare their data", "Warning: "} {
		if !strings.Contains(out, want) {
			t.Errorf("no %q in\n%s", want, out)
		}
	}
}
