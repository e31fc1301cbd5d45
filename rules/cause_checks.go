package rules

import (
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/rules/fill"
)

var (
	quotedCommand = textutil.LazyRegexp("`[^`]+`")
	// blank matches the values that mean the same throughout a rule. A host or a name may be that of anything.
	blank = textutil.LazyRegexp(`<(service|path|dir)>`)
)

// fillChecks fills in a blank such as <path> in the read-only commands that the checks of some causes quote, provided
// that one of their rule's steps has that value too.
func (l *LineContext) fillChecks(causes []Cause, steps []RemediationStep) {
	for i := range causes {
		causes[i].Check = quotedCommand().ReplaceAllStringFunc(causes[i].Check, func(quoted string) string {
			if !blank().MatchString(quoted) || !l.set.isReadOnly(withoutBrackets.Replace(quoted)) {
				return quoted
			}

			used := fill.Names(strings.Join(stepTexts(steps), " "))
			return blank().ReplaceAllStringFunc(quoted, func(unfilled string) string {
				name := "." + withoutBrackets.Replace(unfilled)
				if v := l.valueOrGuess(name); slices.Contains(used, name) && fill.SafeWord().MatchString(v) {
					return v
				}
				return unfilled
			})
		})
	}
}

var withoutBrackets = strings.NewReplacer("`", "", "<", "", ">", "")
