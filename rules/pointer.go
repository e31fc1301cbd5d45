package rules

import (
	"slices"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/rules/fill"
)

// These flags of "zlog rules show" select the target of a recipe.
const (
	NodeFlag         = "node"
	VersionFlag      = "ziti-version"
	InstallationFlag = "installation"
)

// CompletePointer adds flags to a step that only prints a recipe: those for the known parts of a target, and a blank
// for each unknown part that decides the recipe's steps. The flags that the step's rule wrote take precedence.
func (s *Set) CompletePointer(st *diagnosis.Step, target Target) {
	steps := s.Procedure(s.Recipe(st.RefersTo), target).Steps
	addFlag(st, NodeFlag, fill.ShellQuote(diagnosis.Unmarked(target.Node)))

	addFlag(st, VersionFlag, fill.ShellQuote(target.Version))
	if diagnosis.BranchesByVersion(steps) && addFlag(st, VersionFlag, "<version>") {
		st.Do = textutil.AppendSentence(st.Do, "Replace `<version>` with your OpenZiti version.")
	}

	addFlag(st, InstallationFlag, fill.ShellQuote(target.Installation.Name()))
	if diagnosis.BranchesByInstallation(steps) && addFlag(st, InstallationFlag, "<type>") {
		types := textutil.Or(s.InstallationDetector().ServerNames())
		st.Do = textutil.AppendSentence(st.Do, "Replace `<type>` with "+types+".")
	}
}

// addFlag appends a flag with a shell word to the command of a step, unless the word is empty or the command has the
// flag already. It reports whether it did.
func addFlag(st *diagnosis.Step, name, word string) bool {
	isSameFlag := func(written diagnosis.RecipeArgument) bool { return written.Name == name }
	if word == "" || slices.ContainsFunc(flagsIn(st.Command), isSameFlag) {
		return false
	}

	st.Command += " --" + name + " " + word
	return true
}
