package rules

import (
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"zlog/internal/base/textutil"
)

// quotes holds the wordings of each message that advice quotes as {quote:NAME}, so that a reworded message needs only
// one more text in its signature.
type quotes map[string][]string

// variablePart stands for a verb such as %s in a quote.
const variablePart = "NAME"

const unknownQuoteMessage = `unknown quote %[1]q; add "quote: %[1]s" to one of a signature's texts`

// findQuotes returns the quoted messages of s and of the files that are about to be added to it.
func (s *Set) findQuotes(roots []*yaml.Node) quotes {
	q := quotes{}
	if len(roots) == 0 {
		return q
	}

	for _, id := range textutil.SortedKeys(s.byID) {
		for _, t := range s.byID[id].Texts {
			q.add(t)
		}
	}
	visitNodes(roots, func(n *yaml.Node) {
		if text, name := mappingValue(n, "text"), mappingValue(n, "quote"); text != nil && name != nil {
			q.add(Text{Text: text.Value, Quote: name.Value})
		}
	})
	return q
}

func (q quotes) add(t Text) {
	if t.Quote == "" {
		return
	}

	parts := slices.DeleteFunc(t.literalParts(), func(part string) bool { return part == "" })
	if wording := strings.TrimRight(strings.Join(parts, variablePart), ": "); !slices.Contains(q[t.Quote], wording) {
		q[t.Quote] = append(q[t.Quote], wording)
	}
}

// expand replaces each {quote:NAME} in a file. In backticks it becomes a list, and elsewhere a pattern for grep -E.
// The conditions of signatures are left to resolveQuotes.
func (q quotes) expand(d *decoder, root *yaml.Node) {
	reference := regexp.MustCompile("(`?)\\{quote:([\\w-]+)\\}")
	inCondition := map[*yaml.Node]bool{}
	if signatures := mappingValue(root, "signatures"); signatures != nil {
		for _, sig := range append([]*yaml.Node{signatures}, signatures.Content...) { // one may stand for a list
			conditions := []*yaml.Node{mappingValue(sig, "when"), mappingValue(sig, "unless")}
			visitNodes(conditions, func(n *yaml.Node) { inCondition[n] = true })
		}
	}

	visitNodes([]*yaml.Node{root}, func(n *yaml.Node) {
		if !strings.Contains(n.Value, "{quote:") || inCondition[n] {
			return
		}

		n.Value = reference.ReplaceAllStringFunc(n.Value, func(found string) string {
			groups := reference.FindStringSubmatch(found)
			wordings := q[groups[2]]
			if len(wordings) == 0 {
				d.fail(n, unknownQuoteMessage, groups[2])
			}

			if groups[1] != "" {
				return "`" + strings.Join(wordings, "` or `")
			}
			pattern := regexp.QuoteMeta(strings.Join(wordings, "\n"))
			return strings.NewReplacer("\n", "|", variablePart, ".*", "'", ".").Replace(pattern)
		})
	})
}

// visitNodes calls visit for some nodes and all that they contain. It does not follow aliases.
func visitNodes(nodes []*yaml.Node, visit func(*yaml.Node)) {
	for _, n := range nodes {
		if n != nil {
			visit(n)
			visitNodes(n.Content, visit)
		}
	}
}
