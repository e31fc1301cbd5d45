package cmd

import (
	"os"
	"path/filepath"
	"runtime"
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
	if all := oneWordFor(paths); all != "" {
		words = []string{all}
	}
	given.paths = strings.Join(words, " ")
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
	given.arguments = strings.Join(words, " ")
	return given
}

// maxListedPaths is how many paths a suggested command lists even if one word would do.
const maxListedPaths = 3

// oneWordFor returns the directory or the pattern that stands for exactly these paths, as a shell word, or "".
func oneWordFor(paths []string) string {
	if len(paths) <= maxListedPaths {
		return ""
	}
	var cleaned []string
	for _, path := range paths {
		cleaned = append(cleaned, filepath.Clean(path))
	}
	slices.Sort(cleaned)
	dir, extension := filepath.Dir(cleaned[0]), filepath.Ext(cleaned[0])
	selects := func(pattern string) bool {
		found, _ := filepath.Glob(filepath.Join(dir, pattern))
		return slices.Equal(found, cleaned)
	}
	absolute, _ := filepath.Abs(dir)
	working, _ := os.Getwd() // the steps write before.json and after/ there
	word := rules.ShellQuote(dir + "/")
	switch isHidden := strings.HasPrefix(filepath.Base(cleaned[0]), "."); {
	case word == "" || dir[0] == '-' || isHidden:
		return ""
	case absolute != working && selects("*"):
		return word
	case extension == ".log" && runtime.GOOS != "windows" && selects("*.log"): // PowerShell expands no pattern
		return word + "*.log"
	}
	return ""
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
