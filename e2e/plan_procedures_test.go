package e2e

import (
	"fmt"
	"html"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/generic"
	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
)

var (
	// A recipe that follows an upgrade keeps its reference, since the logs show the version before it.
	recipeReference = regexp.MustCompile(`rules show\s+recipe-[\w-]+`)
	afterUpgrade    = regexp.MustCompile(`rules show recipe-[^|&;:]*?--ziti-version\s+(<|"\$\{)`)
	htmlTag         = regexp.MustCompile(`<[^>]*>`)

	planWithBranches = regexp.MustCompile(`(?m)^Next steps.*\n((?: .*\n|\n)*)`)
	branchPointer    = regexp.MustCompile(`"If\s[^"]*"\s+below`)

	textMargin     = regexp.MustCompile(`(?m)^ +(\d+\.|[a-z]\.|\d+[a-z]?(?:\.\d+[a-z]?)+) +(\S+ ?\S*)`)
	markdownMargin = regexp.MustCompile(`(?m)^(?:(\d+\.)| +- \*\*([\da-z.]+)\*\*) (\S+ ?\S*)`)
)

// stepLabels returns the label of each step in a list, given its margin and its first words.
func stepLabels(margins [][]string) (labels []string) {
	type choice struct {
		numeral string
		column  int // of its letters
	}
	var choices []choice
	for _, m := range margins {
		label := strings.TrimSuffix(strings.Join(m[1:len(m)-1], ""), ".")
		if words := m[len(m)-1]; words == "Choose one:" || words == "Do the" {
			choices = append(choices, choice{numeral: label})
			continue
		}

		// A sentence may wrap before an address or a version, which continues no step.
		if dot := strings.LastIndex(label, "."); dot >= 0 && !slices.Contains(labels, label[:dot]) {
			continue
		}

		// A letter belongs to the latest choice whose first letter is in the same column.
		column := len(m[0]) - len(strings.TrimLeft(m[0], " "))
		if label == "a" && len(choices) > 0 {
			choices[len(choices)-1].column = column
		}
		for _, c := range slices.Backward(choices) {
			if label[0] >= 'a' && c.column == column {
				label = c.numeral + label
			}
		}
		labels = append(labels, label)
	}
	return labels
}

func TestPlans_AreWholeAndNumberedAlikeInEveryView(t *testing.T) {
	t.Parallel()
	zlogtest.SkipIfShort(t)
	for dir, args := range testscope.SampleMap(t, fixtureArguments(t), 5) {
		t.Run(filepath.ToSlash(dir), func(t *testing.T) {
			t.Parallel()
			r := zlogtest.DiagnoseArguments(t, args)
			if len(r.Diagnoses) == 0 || isInfo(r.Diagnoses[0]) {
				return
			}

			out := t.TempDir()
			markdown, page := filepath.Join(out, "report.md"), filepath.Join(out, "report.html")
			_, verbose, _ := zlogtest.Run(t, "", append([]string{"-v", "-o", "text", "-o", markdown, "-o", page}, args...)...)
			views := map[string]string{
				"--verbose": verbose, "Markdown": readText(t, markdown),
				"HTML": html.UnescapeString(htmlTag.ReplaceAllString(readText(t, page), "")),
			}

			mayWithhold := slices.ContainsFunc(r.Diagnoses, isHedged)
			for name, text := range views {
				text = afterUpgrade.ReplaceAllString(zlogtest.Unwrap(strings.ReplaceAll(text, "\\\n", "")), "")
				if found := recipeReference.FindString(text); found != "" && !mayWithhold {
					t.Errorf("%s sends the reader to %q", name, found)
				}
			}
			checkNumbers(t, r.Diagnoses[0].Remediation, zlogtest.AnalyzeOnce(t, args...).Answer, verbose, views["Markdown"])
		})
	}
}

// isHedged reports whether a finding is unconfirmed, which withholds its destructive procedures.
func isHedged(d diagnosis.Diagnosis) bool {
	return slices.ContainsFunc(d.Remediation, func(st diagnosis.Step) bool {
		return strings.Contains(st.Do, "unless the diagnosis is confirmed")
	}) || d.Confidence == diagnosis.Possible
}

// insertBelowItsStep adds a label after the earlier parts of its step, even if it is in a branch that follows the plan.
func insertBelowItsStep(labels []string, label string) []string {
	step := label[:strings.LastIndex(label, ".")+1]
	at := len(labels)
	for at > 0 && !strings.HasPrefix(labels[at-1]+".", step) {
		at--
	}

	// An alternative may begin with such a branch, and go on in place.
	part := func(s string) (n int) {
		fmt.Sscanf(strings.TrimPrefix(s, step), "%d", &n)
		return n
	}
	for step != "" && at > 0 && strings.HasPrefix(labels[at-1], step) && part(labels[at-1]) > part(label) {
		at--
	}
	return slices.Insert(labels, at, label)
}

// isPartOfOtherAlternative reports whether a label is that of a part of an alternative, such as 2b.1, in a choice that
// recommends another. Markdown may omit it.
func isPartOfOtherAlternative(plan []diagnosis.Step, label string) bool {
	alternative, _, isPart := strings.Cut(label, ".")
	return isPart && slices.ContainsFunc(plan, func(st diagnosis.Step) bool {
		isSibling := st.Number != alternative && st.Number[:len(st.Number)-1] == alternative[:len(alternative)-1]
		return isSibling && strings.Contains(st.Do, "(recommended)")
	})
}

// checkNumbers requires the numbers of a plan in the full views, and those outside long procedures in the brief one.
func checkNumbers(t *testing.T, plan []diagnosis.Step, brief, verbose, markdown string) {
	t.Helper()
	var want []string
	for _, st := range plan {
		if !slices.Contains(want, st.Number) {
			want = append(want, st.Number)
		}
	}
	section := planWithBranches.FindStringSubmatch(branchPointer.ReplaceAllString(verbose, ""))
	if len(want) == 0 || section == nil {
		return
	}

	var printed []string
	for _, label := range stepLabels(textMargin.FindAllStringSubmatch(section[1], -1)) {
		printed = insertBelowItsStep(printed, label)
	}
	if !slices.Equal(printed, want) {
		t.Errorf("--verbose has the steps %v, and the JSON %v", printed, want)
	}

	_, list, _ := strings.Cut(markdown, "### Next steps")
	got := stepLabels(markdownMargin.FindAllStringSubmatch(list, -1))
	inTicket := slices.DeleteFunc(slices.Clone(want), func(label string) bool {
		return isPartOfOtherAlternative(plan, label) && !slices.Contains(got, label)
	})
	if len(got) < len(inTicket) || !slices.Equal(got[:len(inTicket)], inTicket) {
		t.Errorf("the Markdown has the steps %v, and the JSON %v", got, want)
	}

	if section = stepsSection.FindStringSubmatch(brief); section != nil {
		isPart := func(label string) bool { return strings.Contains(label, ".") }
		got = slices.DeleteFunc(stepLabels(textMargin.FindAllStringSubmatch(section[1], -1)), isPart)
		want = slices.DeleteFunc(want, isPart)
		if strings.Contains(zlogtest.Unwrap(section[1]), "follow the steps for the other causes") { // the last stands for the rest
			got = got[:len(got)-1]
			want = want[:min(len(got), len(want))]
		}
		if !slices.Equal(got, want) {
			t.Errorf("the default answer has the steps %v, and the JSON %v", got, want)
		}
	}
}

func TestPlans_NoPathResetsBothClusters(t *testing.T) {
	t.Parallel()
	keeps, checked := regexp.MustCompile(`^to keep (\S+)'s data$`), 0
	for dir, args := range fixtureArguments(t) {
		if !zlogtest.AnalyzeOnce(t, args...).Mentions(`"to keep `) {
			continue
		}

		for _, d := range zlogtest.DiagnoseArguments(t, args).Diagnoses {
			for i, choice := range d.Remediation {
				kept, last := keeps.FindStringSubmatch(choice.Case), len(choice.Number)-1
				inherits := i > 0 && d.Remediation[i-1].Case == choice.Case
				if kept == nil || inherits || choice.Number[last] < 'a' {
					continue
				}

				checked++
				path := zlogtest.FollowChoice(d.Remediation, choice.Number[:last], choice.Number[last:])
				resets := func(st diagnosis.Step) bool { return st.Impact == diagnosis.ImpactReset && st.Member == kept[1] }
				restores := func(st diagnosis.Step) bool { return strings.Contains(st.Command, "-from-db") }
				for k, st := range path {
					if resets(st) && !slices.ContainsFunc(path[k:], restores) {
						t.Errorf("%s: after choosing %s, step %s resets %s", dir, choice.Number, st.Number, kept[1])
					}
				}
			}
		}
	}
	if checked < 8 {
		t.Errorf("only %d alternatives were checked", checked)
	}
}

func TestPlans_PartsFitTheirOwnNode(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	for node, version := range map[string]string{"ctrl1": "v1.1.15", "ctrl2": "v1.6.8"} {
		log := readText(t, "testdata/logs/two-bootstrapped-join/"+node+".log")
		log = regexp.MustCompile(`"version":"v[\d.]+"`).ReplaceAllString(log, `"version":"`+version+`"`)
		if err := os.WriteFile(filepath.Join(dir, node+".log"), []byte(log), 0o600); err != nil {
			t.Fatal(err)
		}
	}

	plan := zlogtest.Remediation(t, dir, "--installation", "ctrl1=package", "--installation", "ctrl2=kubernetes")
	onJoiner := generic.Filter(zlogtest.PartsOf(plan, "3"), func(st diagnosis.Step) bool {
		return strings.HasPrefix(st.Machine, "ctrl2")
	})
	zlogtest.CheckText(t, zlogtest.StepsText(onJoiner), `kubectl .*--replicas=0.*--replicas=1`, `systemctl|minClusterSize`)
}

func TestProcedures_RemovedJoinerIsBackedUpFirst(t *testing.T) {
	t.Parallel()
	steps := zlogtest.Remediation(t, "testdata/demo/ctrl3.log")

	backup := zlogtest.StepWith(steps, "snapshot-db")
	if backup < 0 || zlogtest.StepWith(steps[:backup], "systemctl disable") >= 0 {
		t.Errorf("want a backup before any controller is disabled:\n%s", zlogtest.StepsText(steps))
	}
}

func TestProcedures_InferredInstallationEqualsFlag(t *testing.T) {
	t.Parallel()
	var log string
	for _, minute := range []string{"01", "02", "03", "04", "05", "06"} {
		log += `Mar  3 22:` + minute + `:23 edge1 ziti[811]: {"endpoint":"tls:mesh.example.net:443","error":"error connecting ctrl (tls: failed to verify certificate: x509: certificate is valid for localhost, hub-ctrl, hub-ctrl.overlay.svc, not mesh.example.net)","file":"github.com/openziti/ziti/router/env/ctrls.go:190","level":"error","msg":"unable to connect controller","time":"2026-03-03T22:` + minute + `:23.429Z"}` + "\n"
	}
	procedure := func(args ...string) string {
		return zlogtest.StepsText(zlogtest.PartsOf(zlogtest.Diagnose(t, log, args...).Diagnoses[0].Remediation, "2c"))
	}

	inferred, given := procedure("-"), procedure("-", "--installation", "kubernetes")

	if inferred != given || !strings.Contains(inferred, "helm ") {
		t.Errorf("inferred:\n%s\ngiven:\n%s", inferred, given)
	}
}

func TestProcedures_DuplicateGetsNewIDAndStaysStoppedUntilReset(t *testing.T) {
	t.Parallel()
	steps := zlogtest.DiagnoseFixture(t, "testdata/duplicate-id").Diagnoses[0].Remediation

	beforeReset, _, _ := strings.Cut(zlogtest.StepsText(steps), "mv ctrl-ha.db")
	zlogtest.CheckText(t, beforeReset, `--server-name \S+a new ID`, `systemctl (restart|start|enable)|its current ID`)
}
