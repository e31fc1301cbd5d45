package rules

import (
	"strings"
	"testing"

	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

// TestMatch_SpecificErrorBeatsEnvelope embeds every specific error of the pack in the messages of its program that can
// carry an error, both at the end of the message and in the error field. With -short, it uses a sample of the
// envelopes.
func TestMatch_SpecificErrorBeatsEnvelope(t *testing.T) {
	testscope.SkipUnlessExhaustive(t)

	set := loadPack(t)
	type message struct {
		sig  *Signature
		text *Text
		*event.Event
	}

	var specifics []message
	envelopes := map[string][]message{}
	for _, sig := range set.Signatures {
		for i := range sig.Texts {
			text := &sig.Texts[i]
			e := eventFor(sig, text)
			m := set.Meaning(e)
			if sig.Bug != nil || sig.Severity == diagnosis.Info || text.Level != "" || !m.hasSignature() || m.Signature != sig {
				continue
			}
			if strings.HasSuffix(text.Text, ": %s") || strings.HasSuffix(text.Text, ": %v") {
				envelopes[sig.Program] = append(envelopes[sig.Program], message{sig, text, e})
			} else if !sig.Symptom && !text.Generic && len(sig.When) == 0 && text.literalLen() >= minEmbeddedTextLen {
				specifics = append(specifics, message{sig, text, e})
			}
		}
	}

	pairs := 0
	for _, inner := range specifics {
		for _, outer := range envelopes[inner.sig.Program] {
			// An envelope that spells out the inner text is itself the more specific rule.
			if containsParts(outer.Msg, inner.text.literalParts(), false) {
				continue
			}

			inMessage, inField := *outer.Event, *outer.Event
			inMessage.Msg = strings.TrimSuffix(outer.Msg, "x7") + inner.Msg
			inField.Fields = []event.Field{{Key: "error", Value: inner.Msg}}
			for _, e := range []*event.Event{&inMessage, &inField} {
				pairs++
				e.Text = outer.Msg + " " + inner.Msg
				if got, _, _ := set.bestMatch(e); got != inner.sig && got.Bug == nil {
					t.Errorf("%q in %q (fields: %d): got %s, want %s", inner.Msg, outer.Msg, len(e.Fields), got.ID, inner.sig.ID)
				}
			}
		}
	}

	t.Logf("%d combinations", pairs)
	if pairs < 1000 {
		t.Errorf("only %d combinations", pairs)
	}
}

func TestMatch_CLIRulesStayWithTheCLI(t *testing.T) {
	set := loadPack(t)
	for program, want := range map[string]bool{"cli": true, "zrok": false, "router": false, "edge-tunnel": false} {
		const text = "The authentication request failed"
		e := &event.Event{Level: event.LevelError, Program: program, Msg: "kettle is cold", Text: text}
		e.Add("error", text)
		if m := set.Meaning(e); (m.hasSignature() && m.Signature.ID == "cli-login-refused") != want {
			t.Errorf("%s: CLI rule applies: got %v, want %v", program, !want, want)
		}
	}
}
