package describe

import (
	"fmt"
	"strings"
	"testing"

	"zlog/internal/pipeline/decide/finding"
)

func TestTrimAdvice_EndsTruncatedErrorAtFirstLine(t *testing.T) {
	const first = "lookup a.example: no such host"
	for _, x := range []struct{ text, record, want string }{
		{first + " To fix this, edit …", "ERROR " + first + "\nTo fix this, edit the file", first},
		{first + " or address", "ERROR " + first + "\nor address", first + " or address"},
		{first + " and so …", "ERROR " + first + " and so on", first + " and so …"},
	} {
		if got := trimAdvice(x.text, x.record); got != x.want {
			t.Errorf("trimAdvice(%q) = %q, want %q", x.text, got, x.want)
		}
	}
}

func TestDecisivePart_KeepsNamedErrorAndDates(t *testing.T) {
	const both = "x509: certificate has expired or is not yet valid"
	for text, want := range map[string]string{
		both + ": current time B is after A":  "x509: certificate has expired … current time B is after A",
		both + ": current time A is before B": "x509: certificate … is not yet valid: current time A is before B",
		both:                                  both,
	} {
		if got := decisivePart(text); got != want {
			t.Errorf("decisivePart(%q) = %q, want %q", text, got, want)
		}
	}
}

func TestFindings_Quotation(t *testing.T) {
	quotation := func(log string, options ...option) any { return described(log, options...).Quotation }
	odd, long := logged("odd thing"), strings.Repeat("very ", 25)+"odd"
	const stack = "goroutine 7 [running]:\ngithub.com/openziti/ziti/mesh.Push(0x1)\n\t/src/mesh.go:1"
	const crash, wrapped = " | panic: odd thing\n\n" + stack, "unable to load the widget catalog file: "
	check(t, []row{
		{"a single log is named by its kind", quotation("failed 0" + odd), `The controller reported "odd thing".`},
		{"a node with an ID by its name", quotation("failed 0 id=a" + odd), `Controller c1 reported "odd thing".`},
		{"a generic name is not repeated", quotation("failed@router 0 id=a" + odd), `The router reported "odd thing".`},
		{"the signature can give the kind", quotation("vague@x 0" + odd), `The router reported "odd thing".`},
		{"an unknown writer", quotation("failed@x 0" + odd), `The log shows "odd thing".`},
		{"a script", quotation("script 0" + odd), `The log shows "odd thing".`},
		{"a consequence quotes nothing", quotation("failed 0"+odd, causedBy(linked("up 0"))), ""},
		{"nor does a text that has the error", quoted(described("failed 0" + logged("Meaning"))), "1"},
		{"nor a rule", described("failed 0"+crash, asRule("plain")).Error, ""},
		{"even if it is a symptom", quotation("failed 0"+odd, asRule("plain"), func(c *finding.Linked) { c.Symptom = true }), ""},
		{"a known crash", quotation("failed 0" + crash), `The controller panicked with "odd thing".`},
		{"an unexplained crash is the title", described("vague 0" + crash).Title, "Controller panicked: odd thing"},
		{"also for a rule", described("failed 0"+crash, asRule("plain"), func(c *finding.Linked) { c.Symptom = true }).Title, "Controller panicked: odd thing"},
		{"a dump names its function", described("failed 0 | " + stack).Summary, "The dump shows a goroutine in mesh.Push. Meaning."},
		{"the last of the most severe lines", quoted(described("failed 0 1 1" + odd + "failed 2" + strings.Replace(odd, "error", "warning", 1))), "1 2* 3"},
		{"preferably with the error of the title", quoted(described("failed 0" + strings.Replace(odd, "error", "fatal", 1) + "failed 1" + logged("no space left"))), "1 2*"},
		{"a long unknown error is quoted whole", described("wrapper 0" + logged(wrapped+long)).QuoteWhole, true},
		{"unless it confirms a cause", described("explained 0" + logged("unable to load the gadget catalog file: cannot parse: "+long)).QuoteWhole, false},
		{"which another does not", described("explained 0" + logged("unable to load the gadget catalog file: "+long)).QuoteWhole, true},
		{"or only a bug logs it", described("jam-bug 0" + logged("unable to load the gizmo catalog file: "+long)).QuoteWhole, false},
		{"a short one is not", described("wrapper 0" + logged(wrapped+"odd")).QuoteWhole, false},
		{"nor a known message", described("failed 0" + logged(long)).QuoteWhole, false},
	})
}

func TestQuoteUnknownError(t *testing.T) {
	const record = `wrapper 1 | {"level":"%s","msg":"unable to load the widget catalog file: the gears are jammed"}`
	quote := func(first, level string, options ...option) string {
		support := func(c *finding.Linked) { c.Supporting = c.Scope.Of("wrapper") }
		return described(first+";"+fmt.Sprintf(record, level), append(list(asRule("plain"), support, incident()), options...)...).Error
	}
	const jammed = "the gears are jammed"
	check(t, []row{
		{"no rule accounts for it", quote("failed 0", "error"), jammed},
		{"nor does a fault", quote("failed 0 peer=r1", "error", fault("gone", "r1")), jammed},
		{"the finding rests on a known error", quote("failed 0 | has expired", "error"), ""},
		{"or its fault does", quote("failed 0 peer=r1 | has expired", "error", fault("gone", "r1")), ""},
		{"the line is no failure", quote("failed 0", "info"), ""},
	})
}
