package redact

import (
	"slices"
	"strings"
)

// aliasCandidatePattern matches a hyphenated word up to the end of its first number, so that router-1 is found in
// neither router-12 nor edge-router-1.
var aliasCandidatePattern = newLazyRegexp(`(?i)net-\d+\.ip-\d+|(?:\pL[\pL\d]*-)+\d[\pL\d]*`)

// Restoration is a text in which aliases were replaced with their values.
type Restoration struct {
	Text     string
	Restored []Entry  // distinct, in order of appearance
	Unknown  []string // words that have the form of an alias but are not in the map
}

// Restore replaces the aliases in text, in any letter case, with their values from a redaction map. Secrets keep their
// aliases, because the text may be shown or forwarded.
func Restore(text string, entries []Entry) Restoration {
	known := &Redactor{classes: map[Class]bool{}}
	for _, c := range builtinClasses {
		known.classes[c] = true
	}
	byAlias := map[string]Entry{}
	for _, e := range entries {
		byAlias[e.Token] = e // a name follows the ID that shares its alias
		known.classes[e.Class] = true
	}
	var out Restoration
	seen := map[string]bool{}
	sp := splicer{src: text}
	for _, span := range aliasCandidatePattern.get().FindAllStringIndex(text, -1) {
		from, to := span[0], span[1]
		alias := strings.ToLower(text[from:to])
		if !known.isAlias(alias) || strings.HasPrefix(alias, string(Secret)+"-") {
			continue
		}
		e, found := byAlias[alias]
		if !seen[alias] && found {
			out.Restored = append(out.Restored, e)
		} else if !seen[alias] {
			out.Unknown = append(out.Unknown, alias)
		}
		seen[alias] = true
		if strings.HasSuffix(text[:from], "/") { // an absolute path became /path-1
			e.Value = strings.TrimPrefix(e.Value, "/")
		}
		if found {
			sp.replace(from, to, e.Value)
		}
	}
	out.Text = sp.finish()
	slices.Sort(out.Unknown)
	return out
}
