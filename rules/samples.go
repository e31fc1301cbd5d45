package rules

import (
	"cmp"
	"fmt"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/event"
)

// A ParseFunc parses raw log text into events in the same way as real input, including wrappers and any prefilter.
type ParseFunc func(text string, emit func(*event.Event))

// A SampleResult is the outcome of running one sample.
type SampleResult struct {
	Signature string `json:"signature"`
	Position  string `json:"at"`     // the signature's file:line:col
	Must      string `json:"must"`   // "match" or "not match"
	Sample    string `json:"sample"` // the line
	Failure   string `json:"wrong"`  // why the sample failed; "" if it passed
}

// RunSamples parses and matches the samples of the signatures that files define, or of all signatures if files is nil.
// unfiltered, which may be nil, skips no line. It explains why read skipped one, and reads the samples of the user's
// signatures, which apply to any program.
func (s *Set) RunSamples(read, unfiltered ParseFunc, files map[string]bool) []SampleResult {
	var out []SampleResult
	for _, sig := range s.Signatures {
		if files != nil && !sig.definedIn(files) {
			continue
		}

		read := read
		if !sig.builtin && unfiltered != nil {
			read = unfiltered
		}

		for _, text := range sig.Samples.Get().Match {
			failure := s.checkSample(sig, text, read, unfiltered, true)
			out = append(out, SampleResult{sig.ID, sig.pos.String(), "match", text, failure})
		}

		if sig.staleNoMatch {
			continue
		}
		for _, text := range sig.Samples.Get().NoMatch {
			failure := s.checkSample(sig, text, read, unfiltered, false)
			out = append(out, SampleResult{sig.ID, sig.pos.String(), "not match", text, failure})
		}
	}
	return out
}

// definedIn reports whether one of the files defines or overrides the signature.
func (sig *Signature) definedIn(files map[string]bool) bool {
	for _, f := range sig.files {
		if files[f] {
			return true
		}
	}
	return false
}

func (s *Set) checkSample(sig *Signature, text string, read, unfiltered ParseFunc, must bool) string {
	var events, hits int
	near, lost := "", ""
	read(text, func(e *event.Event) {
		events++
		hit := false
		for _, m := range s.Match(e) {
			hit = hit || m.Signature == sig.ID
		}

		switch {
		case hit:
			hits++
			lost = sig.missingLiteral(e)
		case must && near == "":
			near = sig.nearness(e).describe()
		}
	})

	if !must {
		if hits > 0 {
			return "the signature matched it"
		}
		return "" // even if the prefilter skipped the line, since no signature can match it then
	}

	switch {
	case lost != "":
		return fmt.Sprintf("the conditions hold, but the line does not contain the hint %q", lost)
	case hits > 0:
		return ""
	case events > 0:
		return near
	case unfiltered != nil: // the prefilter may have skipped the line
		return cmp.Or(s.checkSample(sig, text, unfiltered, nil, true), "the conditions hold, but the line is skipped")
	}
	return "the line is not in a supported log format"
}

// Nearness describes how close an event comes to matching a signature.
type Nearness struct {
	Alternative int      // index of the closest alternative
	Held        []string // its conditions that hold
	Failed      []string // its conditions that fail, with the actual values
	Unless      string   // the exception that holds; "" if none does
	Score       float64  // 1 for a match; otherwise the fraction of the conditions' text that is present
}

// describe returns the reason why the event did not match.
func (n Nearness) describe() string {
	if n.Unless != "" {
		return "it is excluded by unless: " + n.Unless
	}
	if len(n.Failed) == 0 {
		return "none of the texts matched; note that lines below warning need a text with a level"
	}
	return fmt.Sprintf("alternative %d failed: %s", n.Alternative+1, strings.Join(n.Failed, "; "))
}

// nearness reports how close e comes to matching sig, judged by the alternative of sig that fits e best.
func (sig *Signature) nearness(e *event.Event) Nearness {
	var best Nearness
	for i := range sig.When {
		t := &sig.When[i]
		n := Nearness{Alternative: i}
		sum := 0.0
		for j := range t.Fields {
			f := &t.Fields[j]
			if f.Holds(e) {
				n.Held = append(n.Held, f.String())
				sum++
				continue
			}

			v, has := e.Field(f.Field)
			n.Failed = append(n.Failed, f.String()+", but "+describeField(f.Field, v, has))
			sum += f.similarity(v)
		}

		n.Score = sum / float64(len(t.Fields))
		if i == 0 || n.Score > best.Score {
			best = n
		}
	}

	for i := range sig.Unless {
		if len(best.Failed) == 0 && sig.Unless[i].holds(e) {
			best.Unless = sig.Unless[i].String()
		}
	}
	return best
}

// describeField briefly describes the actual value of a field.
func describeField(field, v string, has bool) string {
	if !has {
		return "the line has no " + field
	}
	return fmt.Sprintf("it is %q", textutil.ClipBytes(v, 120))
}

// similarity returns roughly the fraction of the condition's words that occur in v. It is always less than 1.
func (f *FieldCondition) similarity(v string) float64 {
	if v == "" {
		return 0
	}

	text := f.Text
	switch f.Op {
	case OpRegex, OpNot, OpExists, OpGreater, OpLess: // these have no words to look for
		return 0
	case OpIn:
		text = strings.Join(f.Texts, " ")
	}

	words := strings.Fields(strings.ToLower(text))
	v = strings.ToLower(v)
	n := 0
	for _, w := range words {
		if strings.Contains(v, w) {
			n++
		}
	}
	if len(words) == 0 {
		return 0
	}
	return 0.95 * float64(n) / float64(len(words))
}

// missingLiteral returns the prefilter literal of an alternative that holds for e although the raw text lacks that
// literal, or "" if there is none.
func (sig *Signature) missingLiteral(e *event.Event) string {
	for i := range sig.When {
		if l := sig.When[i].requiredLiteral(); sig.When[i].holds(e) && !strings.Contains(e.Text, l) {
			return l
		}
	}
	return ""
}
