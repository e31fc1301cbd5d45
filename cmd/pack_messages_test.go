package cmd

import (
	"encoding/json"
	"regexp"
	"slices"
	"strings"
	"testing"

	"zlog/internal/base/testscope"
	"zlog/internal/data/event"
	"zlog/rules"
	"zlog/rules/ruletest"
)

// sharedWords may appear in several signatures that match one line.
var sharedWords = []string{
	// Different messages contain them.
	"panic:", "panic: runtime error:", "fatal error:", "error starting", "exited", "invalid [healthChecks",
	"TLS handshake error", "could not create controller during peer(s) connection",
	"unable to connect controller, stopping retries.",
	// A narrower pattern needs them to find a label, a value or an error in the same field.
	"connection handler error", "connection handler error for", "error performing cluster.", "unable to dial",
	"unexpected fault address", "unable to create share", "unable to create private access",
	"Migrated", "datastore from", "Main process exited, code=exited, status=",
	"created xgress listener [", "starting ApiConfig to listen and serve tls on",
}

// spelledMessages returns the literal message texts of each signature, without quotes. It leaves out known bugs, which
// belong to the wording of past versions, and errors such as "address already in use", which any message can carry.
func spelledMessages(set *rules.Set) map[string][]string {
	spelled, literals := map[string][]string{}, set.Literals()
	for _, l := range literals {
		asError := l
		asError.Field = "error"
		if l.Field == "msg" && !l.Quoted && !slices.Contains(literals, asError) {
			spelled[l.Signature] = append(spelled[l.Signature], l.Text)
		}
	}
	for _, sig := range set.Signatures {
		for _, text := range sig.Texts {
			longest := slices.MaxFunc(text.Parts(), func(a, b string) int { return len(a) - len(b) })
			spelled[sig.ID] = append(spelled[sig.ID], longest)
		}
		if sig.Bug != nil {
			delete(spelled, sig.ID)
		}
	}
	return spelled
}

func TestPack_OneSignatureSpellsOutEachMessage(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)

	set, parse := loadBuiltinRules(t), ruletest.NewParseFunc(t.Context(), nil)
	spelled := spelledMessages(set)
	check := func(e *event.Event) {
		var found []rules.Literal
		for _, m := range set.Match(e) {
			for _, text := range spelled[m.Signature] {
				text = strings.TrimSpace(text)
				if strings.Contains(e.Msg, text) && !slices.Contains(sharedWords, text) {
					found = append(found, rules.Literal{Signature: m.Signature, Text: text})
				}
			}
		}

		for _, a := range found {
			for _, b := range found {
				if a.Signature != b.Signature && strings.Contains(a.Text, b.Text) {
					t.Errorf("%s repeats %q from %s; let one of them quote the other", a.Signature, b.Text, b.Signature)
				}
			}
		}
	}

	for _, line := range exampleLines(t, set) {
		parse(line, func(e *event.Event) {
			check(e)
			e.Level = event.LevelUnknown // as in a pasted message, to which every text applies
			check(e)
		})
	}
}

// exampleLines returns the samples of every signature, and a line for each of its texts.
func exampleLines(t *testing.T, set *rules.Set) []string {
	verb := regexp.MustCompile(`%[-+#\d.]*[a-zA-Z]`)
	var lines []string
	for _, sig := range set.Signatures {
		lines = append(lines, sig.Samples.Get().Match...)
		for _, text := range sig.Texts {
			line, err := json.Marshal(map[string]string{"file": text.File + ":1", "level": "error",
				"msg": verb.ReplaceAllString(text.Text, "7"), "time": "2026-11-22T19:00:00.000Z"})
			must(t, err)
			lines = append(lines, string(line))
		}
	}
	return lines
}
