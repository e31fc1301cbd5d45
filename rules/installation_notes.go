package rules

import (
	"strings"

	"zlog/internal/base/fastre"
	"zlog/internal/data/diagnosis"
)

// An InstallationNote says how a step that was written for the Linux package differs in another installation.
type InstallationNote struct {
	// Match is a pattern for the package's command followed by the lines to write or, if a repair has neither, for its
	// instruction.
	Match string `yaml:"match"`
	Text  string `yaml:"text"` // a sentence to add to the step
	// ByHand is set if the step can be followed without a command, so that the later steps need not be withheld.
	ByHand bool   `yaml:"by-hand"`
	Write  string `yaml:"write"` // for a step done by hand, the lines to write instead; may use ${1}
}

// asideFor returns the sentence that a step gets from an action without a command, such as @change-config, or "".
func (i DetectedInstallation) asideFor(st diagnosis.Step) string {
	if i.typ == nil || !strings.HasPrefix(unchecked(st.Script), "@") {
		return ""
	}
	return i.adapt(st.Script, "").aside
}

// NoteFor returns the note of a step's action, or else the first that matches the step, or the zero value. A step that
// has its own command for the installation matches none.
func (i DetectedInstallation) NoteFor(original, adapted diagnosis.Step) InstallationNote {
	if aside := i.asideFor(original); aside != "" {
		return InstallationNote{Text: aside}
	}

	callsAction := strings.HasPrefix(unchecked(original.Script), "@")
	hasOwnCommand := adapted.Command != "" && (callsAction || adapted.Command != original.Command)
	if i.typ == nil || hasOwnCommand {
		return InstallationNote{}
	}

	written := strings.TrimSpace(unchecked(original.Command) + "\n" + original.Write)
	if written == "" && original.Purpose == diagnosis.ToRepair {
		written = original.Do
	}

	lostCommand := original.Command != adapted.Command
	for _, note := range i.typ.Notes {
		if note.ByHand && !lostCommand || !i.detector.matches(note.Match, written) {
			continue
		}

		re := fastre.Cached(note.Match).Regexp()
		lines := re.ExpandString(nil, note.Write, written, re.FindStringSubmatchIndex(written))
		note.Write = string(lines)
		return note
	}
	return InstallationNote{}
}
