package redact

import (
	"slices"
	"strings"
)

// The items of a list that spans lines are joined into a command, to find the secrets that no line shows by itself.

// recentListBytes is enough of a list for a flag or label and the start of its value.
const recentListBytes = 64

var (
	quotedItemPattern = newLazyRegexp(`^` + quotedItemFragment)
	// secretWordPattern matches a word, or an escape sequence, which must not be taken for the start of a word.
	secretWordPattern = newLazyRegexp(`\\(?:u....|.)|[\pL\d_-]{3,}`)
	// escapedListBreaks joins the lines of a list within a JSON string.
	escapedListBreaks = strings.NewReplacer(`,\n`, ", ", `[\n`, "[", `\n]`, "]")
)

// findListedSecrets returns the secrets in line that only the other items of its list reveal. It must be called before
// continueList adds line to the stream's state.
func (s *Stream) findListedSecrets(line string) []string {
	earlier, items := s.continueBrackets(line)
	if s.listed != "" && items == "" {
		if item, ok := cutBlockItem(line); ok {
			earlier, items = s.listed, joinListedWords(quotedItemPattern.get().FindString(item))
		}
	}

	var secrets []string
	if items != "" {
		command := s.r.relevantItems(earlier, items) + items
		if strings.Contains(command, " -") || s.r.mentionsSecretCommand(command) {
			secrets = slices.DeleteFunc(s.r.listWholeSecrets(command), func(secret string) bool {
				return !strings.Contains(items, secret)
			})
		}
	} else if strings.Contains(line, "[") && strings.Contains(line, `,\n`) {
		secrets = s.r.listWholeSecrets(escapedListBreaks.Replace(line))
	}
	return secrets
}

// listWholeSecrets is like listSecrets, but a secret includes its joiners and its tail.
func (r *Redactor) listWholeSecrets(s string) []string {
	masked := maskJoiners(s)
	found := r.listSecrets(masked)

	var secrets []string
	for _, secret := range found[:min(len(found), maxOwnValues)] {
		if at := strings.LastIndex(masked, secret); at >= 0 {
			secrets = append(secrets, strings.Clone(s[at:at+len(secret)]))
		}
	}
	return secrets
}

// replaceRemains replaces the uncommon words of secret in line, where a pattern may have replaced only its start.
func (r *Redactor) replaceRemains(line, secret string) string {
	if r.learning {
		return line
	}

	words := newStringSet(strings.Join(secretWordPattern.get().FindAllString(secret, -1), " "))
	return r.replaceMatches(line, secretWordPattern, func(word string) string {
		if !words[word] || word[0] == '\\' || r.isAlias(word) || isDigits(word) || r.isCommonCompound(word) {
			return word
		}
		r.countReplacement(Secret)
		return r.aliases.aliasFor(Secret, word)
	})
}

// relevantItems returns the part of earlier, the words of a list so far, that can affect the meaning of the next items.
// Far from the start of the list and from any command, that is only the last few words.
func (r *Redactor) relevantItems(earlier, next string) string {
	if len(earlier) < maxCommandBytes {
		return earlier
	}

	recent := earlier[max(0, strings.LastIndexByte(earlier[:len(earlier)-recentListBytes], ' ')):]
	// The patterns for -p and -u look for the name of a program at any distance.
	hasShortFlag := strings.Contains(lowerASCII(recent+next), " -p")
	if hasShortFlag || strings.Contains(earlier, " login ") || r.mentionsSecretCommand(earlier) {
		return earlier
	}
	return recent
}

// mentionsSecretCommand reports whether words has the first and last word of the name of a SecretCommand.
func (r *Redactor) mentionsSecretCommand(words string) bool {
	return slices.ContainsFunc(r.secretCommands, func(c SecretCommand) bool {
		return strings.Contains(words, c.words[0]+" ") && strings.Contains(words, c.words[len(c.words)-1])
	})
}
