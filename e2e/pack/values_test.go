package pack

import (
	"fmt"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/data/event"
	"zlog/rules"
	"zlog/rules/fill"
)

// withNamedValue returns a message for a text, in which the verb at an index has a recognizable value.
func withNamedValue(text rules.Text, index int) (msg, value string) {
	value = "quuxbox"
	logged := value
	switch name := strings.ToLower(text.Values[index]); {
	case name == "endpoint" || strings.HasSuffix(name, "url"):
		logged = "https://quuxbox:8441"
	case strings.HasSuffix(name, "port"):
		value, logged = "8441", "8441"
	}
	return zlogtest.FormatVerb.ReplaceAllStringFunc(text.Text, func(string) string {
		if index--; index == -1 {
			return logged
		}
		return "x1"
	}), value
}

func TestTextValues_EachReachesTheAdvice(t *testing.T) {
	t.Parallel()
	pack, checked := zlogtest.Rules(t), 0
	for _, sig := range pack.Signatures {
		for _, text := range sig.Texts {
			for i, name := range text.Values {
				if name == "_" {
					continue
				}
				msg, want := withNamedValue(text, i)
				value := sig.ValuesIn(&event.Event{Msg: msg})
				advice := fill.Prose(fmt.Sprint(sig.Meaning.Get(), stepTemplates(sig)), value)
				if checked++; !strings.Contains(advice, want) {
					t.Errorf("%s: nothing uses %s of %q", sig.ID, name, text.Text)
				}
			}
		}
	}
	if checked == 0 {
		t.Error("no text names a value")
	}
}

func stepTemplates(sig *rules.Signature) (texts []string) {
	for _, st := range sig.Steps.Get() {
		texts = append(texts, st.Do, st.Command, st.RunOn)
		for _, term := range st.With {
			texts = append(texts, term.Value)
		}
	}
	return texts
}

func TestCauseChecks_HaveLoggedValues(t *testing.T) {
	t.Parallel()
	for msg, want := range map[string]string{
		"service 'wiki' not found in ziti network":                                                          "<identity> wiki -q`",
		"failed writing bundle a within CA b to the local filesystem: write /srv/a.db: disk quota exceeded": "`df -i /srv/a.db`",
		"failed writing bundle a within CA b to the local filesystem: write /srv/a;id: disk quota exceeded": "`df -i <path>`",
	} {
		_, out, _ := zlogtest.Run(t, "", "explain", "--verbose", msg)
		zlogtest.CheckText(t, out, want, "")
	}
}
