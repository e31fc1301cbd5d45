package rules

import (
	"strings"
	"sync"

	"zlog/internal/base/multimatch"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
)

// Reason is an underlying error that can make any operation fail. It is matched in a record's error or message.
type Reason struct {
	ID        string                  `yaml:"id"`
	Summary   string                  `yaml:"summary,because"` // the second half of a headline: "connection refused"
	Owner     string                  `yaml:"owner,whose"`     // at fault: self, target, network, clock, pki, operator
	Class     Class                   `yaml:"class"`
	Transient bool                    `yaml:"passing"` // a restart of either end can cause it
	Texts     []Text                  `yaml:"texts"`
	Meaning   Lazy[string]            `yaml:"meaning"`
	SeeAlso   Lazy[string]            `yaml:"see-also,beside"` // similar errors and how they differ
	Causes    Lazy[[]Cause]           `yaml:"causes"`
	Steps     Lazy[[]RemediationStep] `yaml:"steps"`
	// ResolvedMeaning replaces Meaning once the problem is resolved.
	ResolvedMeaning string `yaml:"resolved-meaning" json:",omitempty"`

	pos position
}

// An Operation is something that can fail, such as "connect to a controller".
type Operation struct {
	Name    string `yaml:"name,attempt"`
	Failure string `yaml:"failure,cannot"` // the first half of a headline: "cannot connect to its controller"

	Layer     diagnosis.Layer `yaml:"layer"`
	DependsOn []string        `yaml:"depends-on,needs"` // operations whose failure explains a symptom of this one
	Success   []string        `yaml:"success,works"`    // signatures that show that it succeeded
	// EveryStart says that each process attempts it as it starts, so a good start ends an earlier failure.
	EveryStart bool `yaml:"every-start"`

	// Subject is a capture. If it is set, a success ends only the failures with the same value.
	Subject string `yaml:"subject"`
	// NamedBy lists the signatures that capture the subject for the other lines of their attempt.
	NamedBy []string `yaml:"named-by"`
	// Echoes lists the signatures that a failed attempt also logs, the most telling first. They are not reported beside
	// a more telling signature of this operation.
	Echoes []string `yaml:"echoes"`
	// Wraps is an operation that this one runs. Its failure is reported only as the reason for this one's.
	Wraps string `yaml:"wraps"`
	// Independent is set if each attempt stands alone, so that its error does not explain that of another.
	Independent bool `yaml:"independent"`
	// SpoiledBy lists the exceptions: the signatures of an attempt that makes the later ones fail too.
	SpoiledBy []string `yaml:"spoiled-by"`
}

// reasonIndex finds the reasons that occur in a text.
type reasonIndex struct {
	finder *multimatch.RecordFinder
	all    []reasonText
	tiny   []int // texts such as EOF, which are too short for the finder
}

type reasonText struct {
	*Reason
	text  Text
	parts []string
	size  int
}

func newReasonIndex(list []*Reason) *reasonIndex {
	r := &reasonIndex{}
	var literals []multimatch.Literal
	for _, one := range list {
		for _, t := range one.Texts {
			low := Text{Text: strings.ToLower(t.Text)}
			entry := reasonText{Reason: one, text: t, parts: low.literalParts(), size: t.literalLen()}

			longest := ""
			for _, p := range entry.parts {
				p = strings.TrimSpace(p)
				if len(p) > len(longest) {
					longest = p
				}
			}

			if len(longest) >= multimatch.MinLiteral {
				literals = append(literals, multimatch.Literal{Text: longest, Owner: len(r.all)})
			} else {
				r.tiny = append(r.tiny, len(r.all))
			}
			r.all = append(r.all, entry)
		}
	}

	r.finder = multimatch.NewRecordFinder(literals)
	return r
}

// InnermostReason returns the innermost known error in text, or nil if there is none. In a chain such as "dialing peer:
// dial tcp …: connection refused" the last error wins, and of those that end at the same place, the longest. An error
// code counts if there is no error in words.
func (s *Set) InnermostReason(text string) *Reason {
	if reason, _, _ := s.findReason(strings.ToLower(text)); reason != nil {
		return reason
	}
	return s.reasonOfCode(text)
}

// findReason returns the innermost known error in a text in lower case, or nil, and its byte range.
func (s *Set) findReason(low string) (reason *Reason, from, to int) {
	best, from, to := s.findReasonText(low)
	if best == nil {
		return nil, 0, 0
	}
	return best.Reason, from, to
}

// hasSpecificError reports whether text has a known error that is more than a generic word, such as "closed".
func (s *Set) hasSpecificError(text string) bool {
	best, _, _ := s.findReasonText(strings.ToLower(text))
	return best != nil && !best.text.Generic
}

// findReasonText is findReason, but returns the text that matched.
func (s *Set) findReasonText(low string) (best *reasonText, from, to int) {
	r := s.reasons()
	owners := r.tiny
	for _, h := range r.finder.Find(low, nil) {
		owners = append(owners[:len(owners):len(owners)], h.Owner)
	}

	for _, i := range owners {
		entry := &r.all[i]
		start, end, ok := findParts(low, entry.parts)
		if !ok || entry.text.AtEnd && strings.Trim(low[end:], " \"'`)]}.\\\n") != "" {
			continue
		}
		// "unclosed" and "StateClosed" are not "closed".
		if entry.text.Generic && !containsWordsInOrder(low, entry.parts) {
			continue
		}
		if best == nil || entry.beats(end, best, to) {
			best = entry
			from, to = start, end
		}
	}
	return best, from, to
}

// beats reports whether t, whose match ends at offset end, is a better reason than the one whose match ends at thanEnd.
// A specific text beats a generic one, then the later in the error chain wins, and then the longer.
func (t *reasonText) beats(end int, than *reasonText, thanEnd int) bool {
	switch {
	case t.text.Generic != than.text.Generic:
		return than.text.Generic
	case end != thanEnd:
		return end > thanEnd
	}
	return t.size > than.size
}

// Operation returns the operation with the given name, or nil if there is none.
func (s *Set) Operation(phrase string) *Operation { return s.operations[phrase] }

// initLazyIndexes arranges for the indexes of texts to be built on first use. Many commands need none.
func (s *Set) initLazyIndexes() {
	s.messages = sync.OnceValue(func() *messageIndex { return newMessageIndex(s.Signatures) })
	s.codeReasons = sync.OnceValue(s.indexCodes)
	s.usages = sync.OnceValue(s.findUsages)
	s.testedFields = sync.OnceValue(s.findTestedFields)
	s.hints = sync.OnceValue(func() *multimatch.SmallFinder { return newHintFinder(s.network.Mentions) })
	s.reasons = sync.OnceValue(func() *reasonIndex {
		var list []*Reason
		for _, id := range textutil.SortedKeys(s.reasonByID) {
			list = append(list, s.reasonByID[id])
		}
		return newReasonIndex(list)
	})
}
