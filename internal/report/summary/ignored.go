package summary

import (
	"path/filepath"
	"slices"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
)

// maxNamedWriters is how many ignored programs or files are named in one sentence.
const maxNamedWriters = 3

// ignoredNotes says which lines were taken for those of other programs. Beside a finding, it mentions only the programs
// that may be OpenZiti's.
func (a *Answer) ignoredNotes(r *diagnosis.Result) []string {
	const advice = " To analyze an ignored program, pass its log alone."
	if names := unfamiliarNames(r, true); names != "" {
		return []string{"Ignored errors from " + names + ". OpenZiti logs them, but so do other programs." + advice}
	}

	n := countIgnored(r)
	if a.Finding != nil || countEvents(r) == 0 {
		return nil
	}

	lines := "Ignored " + textutil.Count(n, "line", "lines") + " from other programs"
	if names := unfamiliarNames(r, false); names != "" {
		return []string{lines + ", including errors from " + names + "." + advice}
	}
	if n < fewLines {
		return nil
	}

	var files []string
	for i := range r.Sources {
		if s := &r.Sources[i]; s.IsIgnored() && s.Name != "-" {
			files = append(files, filepath.Base(s.Name))
		}
	}
	if len(files) > 0 {
		lines += ", including all of " + textutil.AndAtMost(files, maxNamedWriters, "other files")
	}
	return []string{lines + "."}
}

// unfamiliarNames lists the ignored programs whose errors match a rule and that may be OpenZiti's, or else the other
// such programs. It returns "" if there are none.
func unfamiliarNames(r *diagnosis.Result, mayBeZiti bool) string {
	var names []string
	for i := range r.Sources {
		for _, w := range r.Sources[i].Unfamiliar {
			name := w.Name
			if name == "" {
				name = filepath.Base(r.Sources[i].Name)
			}
			if w.MayBeZiti == mayBeZiti && !slices.Contains(names, name) {
				names = append(names, name)
			}
		}
	}

	if len(names) == 0 {
		return ""
	}
	return textutil.AndAtMost(names, maxNamedWriters, "others")
}
