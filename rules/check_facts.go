package rules

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/event/effect"
	"zlog/internal/data/event/fact"
)

// Provided has the captures that a match can have, by name, with the words that each can be. A capture without words
// can have any value.
type Provided map[string][]string

// Allows reports whether the capture name can have a value. Any capture can be empty.
func (p Provided) Allows(name, value string) bool {
	words, ok := p[name]
	if !ok {
		return false
	}
	return len(words) == 0 || value == "" || slices.Contains(words, value)
}

// ProvidedBy returns the captures of a fact or a signature. It returns nil for an evidence check, which declares none.
func (s *Set) ProvidedBy(id string) Provided {
	provided := Provided{}
	if sig := s.byID[id]; sig != nil {
		for _, c := range sig.Capture {
			provided[c.Name] = nil
		}
		return provided
	}

	f := fact.ByID(id)
	if f == nil {
		return nil
	}

	for _, c := range f.Captures {
		var words []string
		for _, vocabulary := range c.Words {
			words = append(words, vocabulary.Words...)
		}
		provided[c.Name] = words
	}
	if f == fact.DialFails {
		s.addDialCaptures(provided)
	}
	return provided
}

// addDialCaptures adds the captures and reasons that the fact dial-fails takes from its lines.
func (s *Set) addDialCaptures(provided Provided) {
	why := effect.DialWhy.Name
	for _, sig := range s.byID {
		if sig.Effect != effect.Dial {
			continue
		}
		for _, c := range sig.Capture {
			if _, declared := provided[c.Name]; !declared && !slices.Contains(fact.PerDial, c.Name) {
				provided[c.Name] = nil
			}
			for _, from := range c.From {
				if _, reason, ok := strings.Cut(from.Text, " "); ok && c.Name == why {
					provided[why] = append(provided[why], reason)
				}
			}
		}
	}

	slices.Sort(provided[why])
	provided[why] = slices.Compact(provided[why])
}

// A factChecker finds the captures and words in one diagnosis that its facts do not provide.
type factChecker struct {
	set      *Set
	rule     *Diagnosis
	matches  map[string][]string // the IDs behind each name that a clause binds with "as"
	provided map[string]Provided // cache for Set.ProvidedBy
	warnings ValidationErrors
}

// checkFactUses returns a warning for each capture or word that dg expects of a fact that does not provide it.
func (s *Set) checkFactUses(dg *Diagnosis) ValidationErrors {
	c := &factChecker{set: s, rule: dg, matches: map[string][]string{}, provided: map[string]Provided{}}
	clauses := diagnosisClauses(dg)
	for i := range clauses {
		if clause := &clauses[i]; clause.As != "" {
			c.matches[clause.As] = slices.Concat(c.matches[clause.As], clause.See, clause.Maybe)
		}
	}
	for i := range clauses {
		delete(c.matches, clauses[i].At) // a node hides a match of the same name
	}

	for i := range clauses {
		c.checkClause(&clauses[i])
	}

	texts := strings.Join(diagnosisTexts(dg), " ")
	for _, ref := range diagnosisReferences(dg) {
		c.checkReference(ref, strings.Contains(texts, "{"+ref+"|"))
	}
	return c.warnings
}

// checkReference checks a name such as away.member. A placeholder that describes its value, as {dial.code|the TOTP
// code} does, may leave that value to the reader, so it is reported only if it resembles a capture.
func (c *factChecker) checkReference(ref string, isDescribed bool) {
	match, name := splitReference(ref)
	if name == "count" { // every clause has one
		return
	}
	if ids := c.matches[match]; !isDescribed || c.resemblesCapture(ids, name) {
		c.checkCapture(c.rule.pos, "{"+ref+"}", ids, name)
	}
}

func (c *factChecker) resemblesCapture(ids []string, name string) bool {
	for _, provided := range c.providers(ids) {
		for known := range provided {
			if isTypoOf(name, known) {
				return true
			}
		}
	}
	return false
}

func (c *factChecker) checkClause(clause *Clause) {
	at := cmp.Or(clause.pos, c.rule.pos)
	ids := slices.Concat(clause.See, clause.Maybe, clause.Absent)
	for _, t := range clause.Bind {
		c.checkCapture(at, "bind", ids, t.Name)
	}

	for _, t := range clause.Where {
		c.checkCapture(at, "where", ids, t.Name)
		for _, word := range comparedWords(t.Value) {
			c.checkWord(at, ids, t.Name, word)
		}
		for _, ref := range ReferencedNames(t.Value) {
			if match, name := splitReference(ref); match == "self" {
				c.checkCapture(at, "where", ids, name)
			} else {
				c.checkCapture(at, "where", c.matches[match], name)
			}
		}
	}
}

// checkCapture warns unless one of ids captures name. use is the key or the placeholder that reads the capture.
func (c *factChecker) checkCapture(at position, use string, ids []string, name string) {
	all := Provided{}
	providers := c.providers(ids)
	for _, provided := range providers {
		maps.Copy(all, provided)
	}
	if name == "" || len(providers) == 0 || all.Allows(name, "") {
		return
	}

	advice := suggest(name, textutil.SortedKeys(all)).String()
	if len(all) == 0 {
		advice = "; it has no captures"
	}
	distinct := slices.Compact(slices.Sorted(slices.Values(ids)))
	c.warnings.add(at, c.rule.ID, "%s: %s does not capture %q%s", use, strings.Join(distinct, ", "), name, advice)
}

// checkWord warns if some of ids capture name, but never as word.
func (c *factChecker) checkWord(at position, ids []string, name, word string) {
	var possible []string
	for _, provided := range c.providers(ids) {
		if provided.Allows(name, word) {
			return
		}
		for _, w := range provided[name] {
			textutil.AppendUnique(&possible, w)
		}
	}

	if len(possible) > 0 {
		c.warnings.add(at, c.rule.ID, "where: capture %q is never %q%s", name, word, suggest(word, possible))
	}
}

// providers returns the captures of each of ids. It returns nil if none is a fact, or one does not declare them.
func (c *factChecker) providers(ids []string) []Provided {
	if !slices.ContainsFunc(ids, func(id string) bool { return fact.ByID(id) != nil }) {
		return nil
	}

	var all []Provided
	for _, id := range ids {
		provided, isCached := c.provided[id]
		if !isCached {
			provided = c.set.ProvidedBy(id)
			c.provided[id] = provided
		}
		if provided == nil {
			return nil
		}
		all = append(all, provided)
	}
	return all
}

// splitReference returns "away" and "member" for away.member and for away.member.address.
func splitReference(ref string) (match, name string) {
	match, name, _ = strings.Cut(ref, ".")
	name, _, _ = strings.Cut(name, ".")
	return match, name
}

// comparedWords returns the constants that a where condition tests for equality, as in "!panic|none".
func comparedWords(condition string) []string {
	if strings.ContainsAny(condition, "<>~${") {
		return nil
	}
	return strings.Split(strings.TrimSpace(strings.TrimLeft(condition, "!=")), "|")
}
