package rules

import (
	"slices"
	"strings"

	"zlog/internal/base/multimatch"
	"zlog/internal/base/textutil"
)

// One signature spells out a message. A signature that traces the same line, or singles out one of its errors, quotes
// it, and so matches each of its wordings:
//
//	texts: [{text: unable to connect controller, quote: connect-failed}]
//	when:  [{msg: '{quote:connect-failed}', error: 'x509: '}]

// maxQuotedFields limits the growth of a rule file in which many conditions quote many texts.
const maxQuotedFields = 100_000

// quotedName returns NAME if value is exactly {quote:NAME}, and "" otherwise.
func quotedName(value string) string {
	name, ok := strings.CutPrefix(value, "{quote:")
	if !ok || strings.IndexByte(name, '}') != len(name)-1 {
		return ""
	}
	return strings.TrimSuffix(name, "}")
}

// resolveQuotes gives each condition that quotes a message an alternative for every wording. It only ever adds
// wordings, so an override of a signature's texts cannot take lines away from the signatures that quote it.
func (s *Set) resolveQuotes() (errs ValidationErrors) {
	ids := textutil.SortedKeys(s.byID)
	wordings := s.quotedWordings(ids)

	added := 0
	for _, id := range ids {
		sig := s.byID[id]
		for _, list := range []*[]Condition{&sig.When, &sig.Unless} {
			var all []Condition
			for _, c := range *list {
				before := len(all)
				if c.quote.name == "" || c.quote.fields > 0 {
					all = append(all, c)
				}
				for _, w := range wordings[c.quote.name] {
					all = append(all, c.spell(&w)...)
					added += 1 + len(c.Fields)
					if added > maxQuotedFields {
						errs.add(sig.pos, id, "quotes add more than %d conditions; quote fewer texts", maxQuotedFields)
						return errs
					}
				}
				if len(all) == before {
					errs.add(sig.pos, id, unknownQuoteMessage, c.quote.name)
				}
			}
			*list = withoutRepeatedQuotes(all)
		}
	}
	return errs
}

// quotedWordings returns the wordings of each name that a condition quotes, in the order of the signatures in ids.
func (s *Set) quotedWordings(ids []string) map[string][]wording {
	wordings := map[string][]wording{}
	for _, sig := range s.byID {
		for _, c := range slices.Concat(sig.When, sig.Unless) {
			wordings[c.quote.name] = nil
		}
	}
	delete(wordings, "")

	for _, id := range ids {
		for _, w := range s.byID[id].wordings() {
			for _, name := range append([]string{id, w.Quote}, s.byID[id].Aliases...) {
				if earlier, isQuoted := wordings[name]; isQuoted {
					wordings[name] = append(earlier, w)
				}
			}
		}
	}
	return wordings
}

func withoutRepeatedQuotes(all []Condition) []Condition {
	seen := map[string]bool{}
	return slices.DeleteFunc(all, func(c Condition) bool {
		if c.quote.name == "" {
			return false
		}

		key := c.quote.name + " " + c.String()
		repeated := seen[key]
		seen[key] = true
		return repeated
	})
}

// A fieldQuote is the part of a Condition that quotes a message.
type fieldQuote struct {
	name   string // of a text, or the ID of a signature; "" if the condition quotes nothing
	field  string
	op     Op  // OpContains, OpIs, OpPrefix or OpSuffix
	fields int // how many of Condition.Fields, from the first, spell out one wording; 0 until it is resolved
}

// A wording is one of a signature's texts, or the literal msg of one of its conditions.
type wording struct {
	Text
	condition *FieldCondition // nil for a text
}

// spell returns the condition for one wording of the message that c quotes. It returns none if the wording has too
// little literal text, or is a condition whose operator differs from one that c requires.
func (c *Condition) spell(w *wording) []Condition {
	if w.condition != nil && c.quote.op != OpContains && c.quote.op != w.condition.Op {
		return nil
	}

	out := Condition{quote: c.quote, hint: c.hint}
	parts := w.literalParts()
	for i, part := range parts {
		f := FieldCondition{Field: c.quote.field, Text: part}
		switch {
		case len(strings.TrimSpace(part)) < multimatch.MinLiteral:
			continue
		case len(parts) == 1:
			f.Op = c.quote.op
		case i == len(parts)-1 && (c.quote.op == OpIs || c.quote.op == OpSuffix):
			f.Op = OpSuffix
		case i > 0:
			f.Text = strings.TrimSpace(part) // the value after it may be empty
		case c.quote.op == OpIs || c.quote.op == OpPrefix:
			f.Op = OpPrefix
		}
		out.Fields = append(out.Fields, f)
	}

	out.quote.fields = len(out.Fields)
	if out.quote.fields == 0 {
		return nil
	}
	out.Fields = append(out.Fields, c.ownFields()...)
	return []Condition{out}
}

// Quote returns the name of the message that c quotes, or "" if it quotes none.
func (c *Condition) Quote() string { return c.quote.name }

// ownFields returns the field conditions that c does not quote.
func (c *Condition) ownFields() []FieldCondition { return c.Fields[c.quote.fields:] }

// wordings returns the messages that sig itself spells out.
func (sig *Signature) wordings() (all []wording) {
	for _, t := range sig.Texts {
		all = append(all, wording{Text: t})
	}
	for i := range sig.When {
		for _, f := range sig.When[i].ownFields() {
			if f.Field == "msg" && f.Op <= OpSuffix {
				all = append(all, wording{Text{Text: f.Text}, &f})
			}
		}
	}
	return all
}
