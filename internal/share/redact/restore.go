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
	aliasChecker := &Redactor{classes: map[Class]bool{}}
	for _, c := range builtinClasses {
		aliasChecker.classes[c] = true
	}
	byAlias := map[string]Entry{}
	for _, entry := range entries {
		byAlias[entry.Token] = entry // a name follows the ID that shares its alias
		aliasChecker.classes[entry.Class] = true
	}

	var result Restoration
	seen := map[string]bool{}
	sp := splicer{src: text}
	for _, span := range aliasCandidatePattern.get().FindAllStringIndex(text, -1) {
		from, to := span[0], span[1]
		alias := strings.ToLower(text[from:to])
		if !aliasChecker.isAlias(alias) || strings.HasPrefix(alias, string(Secret)+"-") {
			continue
		}

		entry, found := byAlias[alias]
		if !seen[alias] && found {
			result.Restored = append(result.Restored, entry)
		} else if !seen[alias] {
			result.Unknown = append(result.Unknown, alias)
		}
		seen[alias] = true

		if strings.HasSuffix(text[:from], "/") { // an absolute path became /path-1
			entry.Value = strings.TrimPrefix(entry.Value, "/")
		}
		if suffix := genericSuffix(entry.Value); strings.EqualFold(text[to:min(len(text), to+len(suffix))], suffix) {
			to += len(suffix)
		}
		to += keptPodLength(entry.Value, text[to:])
		if found && from >= sp.last {
			sp.replace(from, to, entry.Value)
		}
	}

	result.Text = sp.finish()
	slices.Sort(result.Unknown)
	return result
}
