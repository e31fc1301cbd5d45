package zlogtest

import (
	"encoding/json"
	"regexp"
	"slices"
	"strings"
	"testing"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
)

// Remediation returns the steps of the first finding in the given logs.
func Remediation(t *testing.T, paths ...string) []diagnosis.Step {
	t.Helper()
	_, out, errOut := Run(t, "", append([]string{"diagnose", "-o", "json"}, paths...)...)
	var r diagnosis.Result
	if err := json.Unmarshal([]byte(out), &r); err != nil || len(r.Diagnoses) == 0 {
		t.Fatalf("no finding: %v: %s", err, errOut)
	}
	return r.Diagnoses[0].Remediation
}

// StepsText returns the instructions, commands, warnings and notes of steps, one step per line.
func StepsText(steps []diagnosis.Step) string {
	var b strings.Builder
	for _, st := range steps {
		b.WriteString(st.Instruction() + " $ " + OneLine(st.Command) + " ! ")
		b.WriteString(strings.Join([]string{st.Danger, OneLine(st.Write), st.Expect}, " ") + "\n")
	}
	return b.String()
}

// StepWith returns the index of the first step whose instruction or command contains text, or -1.
func StepWith(steps []diagnosis.Step, text string) int {
	return slices.IndexFunc(steps, func(st diagnosis.Step) bool {
		return strings.Contains(st.Do+"\n"+st.Command, text)
	})
}

// PartsOf returns the parts of the step with a number, with their own parts.
func PartsOf(plan []diagnosis.Step, number string) []diagnosis.Step {
	return generic.Filter(plan, func(st diagnosis.Step) bool { return strings.HasPrefix(st.Number, number+".") })
}

// skipToStep captures the number of the step at which a plan continues.
var skipToStep = regexp.MustCompile(`skip to step ([\da-z.]+)\.$`)

// FollowChoice returns the steps that a reader performs who picks one letter in the choice with a number.
func FollowChoice(plan []diagnosis.Step, number, letter string) (path []diagnosis.Step) {
	skipTo := ""
	for i, st := range plan {
		rest, isInChoice := strings.CutPrefix(st.Number, number)
		isOtherAlternative := isInChoice && rest != "" && rest[0] >= 'a' && !strings.HasPrefix(rest, letter)
		if isOtherAlternative || skipTo != "" && st.Number != skipTo {
			continue
		}

		path = append(path, st)
		skipTo = ""
		hasParts := i+1 < len(plan) && strings.HasPrefix(plan[i+1].Number, st.Number+".")
		isMandatory := strings.Count(st.Number, ".") <= strings.Count(number, ".")+1 && isInChoice
		if st.Next == "" || hasParts || !isMandatory {
			continue
		}

		skipTo = "the end"
		if m := skipToStep.FindStringSubmatch(st.Next); m != nil {
			skipTo = m[1]
		}
	}
	return path
}
