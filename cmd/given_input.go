package cmd

import (
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/decide/plan"
	"zlog/rules"
)

// givenInput says how a suggested zlog command reads the input of this run again.
type givenInput struct {
	arguments string // quoted for a shell; "" if the input cannot be named
	paths     string // the arguments without flags
	note      string // a sentence on what the user must add
}

// newGivenInput describes the paths, with the flags that decide how they are read.
func newGivenInput(c *cobra.Command, in *inputFlags, paths []string) givenInput {
	if in.store.from != "" { // its flags can hold credentials
		return givenInput{arguments: `--from "${STORE:?the URL of the log store}"`,
			note: "Add the same store flags and time range after --from."}
	}
	var given givenInput
	var words []string
	if len(paths) == 0 {
		paths = []string{"-"}
	}
	for _, path := range paths {
		info, err := os.Stat(path)
		isCommand := func(sub *cobra.Command) bool { return sub.Name() == path || sub.HasAlias(path) }
		switch {
		case path == "-":
			given.note = "Pipe the same logs into the command."
			words = append(words, path)
			continue
		case err == nil && !info.IsDir() && !info.Mode().IsRegular(), strings.HasPrefix(path, "/dev/fd/"):
			return givenInput{} // it can be read only once
		case strings.HasPrefix(path, "-") || slices.ContainsFunc(c.Root().Commands(), isCommand):
			path = "./" + path
		}
		words = append(words, rules.ShellQuote(path))
	}
	addFlag := func(name string, values ...string) {
		for _, value := range values {
			if value != "" {
				words = append(words, name, rules.ShellQuote(value))
			}
		}
	}
	addFlag("--since", in.since)
	addFlag("--until", in.until)
	addFlag("--zone", in.zones...)
	addFlag("--date-order", in.limits.Dates.Order)
	if slices.Contains(words, "") { // no quoting is safe
		return givenInput{}
	}
	given.arguments, given.paths = strings.Join(words, " "), strings.Join(words[:len(paths)], " ")
	return given
}

// fillSteps returns a copy of r whose commands name the input. The copy must not be redacted and shared.
func (g givenInput) fillSteps(r *diagnosis.Result) *diagnosis.Result {
	filled := *r
	filled.Diagnoses = slices.Clone(r.Diagnoses)
	for i := range filled.Diagnoses {
		g.fillFinding(&filled.Diagnoses[i])
	}
	return &filled
}

// fillFinding gives d, which may be nil, a copy of its steps whose commands name the input.
func (g givenInput) fillFinding(d *diagnosis.Diagnosis) {
	if d == nil || g.arguments == "" {
		return
	}
	plan.NameInput(d, g.arguments, g.note)
}
