package describe

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"zlog/rules/fill"
)

var (
	// leadingNodes matches a placeholder for nodes as the subject of a text, and the rest of that sentence.
	leadingNodes = regexp.MustCompile(`^\{(subject|place|nodes?|peers)(?:\|[^}]*)?\} .*?(?:\. |$)`)
	// beforeVerb has the words after which a later verb of the same subject may follow.
	beforeVerb  = []string{"and", "but", "longer"}
	pluralVerbs = map[string]string{
		"is": "are", "was": "were", "has": "have", "does": "do", "accepts": "accept", "advertises": "advertise",
		"keeps": "keep", "provides": "provide", "recognizes": "recognize", "rejects": "reject",
	}
)

// agree puts the first sentence of a template in the plural, if its subject stands for several nodes.
func agree(template string, lists fill.ListFunc) string {
	m := leadingNodes.FindStringSubmatch(template)
	if m == nil || len(lists.Of(m[1])) < 2 {
		return template
	}

	subject, predicate, _ := strings.Cut(m[0], "} ")
	words := strings.Split(predicate, " ")
	for i, word := range words {
		if word == "its" {
			words[i] = "their"
		} else if i == 0 || slices.Contains(beforeVerb, words[i-1]) {
			words[i] = cmp.Or(pluralVerbs[word], word)
		}
	}
	return subject + "} " + strings.Join(words, " ") + template[len(m[0]):]
}
