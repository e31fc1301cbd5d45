package describe

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// maxHeadlineErrorLen is the length beyond which an error is shortened in a headline.
const maxHeadlineErrorLen = 100

// quoteError puts the log's own words into a finding: the innermost error opens the summary, or becomes the
// headline if all that the rule knows is that the process crashed. Diagnoses that correlate several messages are left
// alone, since no single error decides them.
func quoteError(d *diagnosis.Diagnosis, advice *finding.Advice, c *finding.Linked, nodes []diagnosis.Node) {
	ev, e := decisiveEvidence(d, c)
	if ev == nil {
		return
	}
	f := rules.ParseFailure(e)
	if f.Error == "" || f.IsLogrusPanic() {
		return
	}
	program := e.Program
	if sig := c.Scope.Rules.Signature(ev.Signature); sig != nil {
		program = cmp.Or(program, sig.Program)
	}
	who := identifyComponent(c.Scope.Rules, nodes, ev.Node, program, ev.Text)
	isSymptom := c.Symptom || c.Signature != nil && c.Signature.Symptom
	switch {
	case f.Crash && isSymptom:
		d.Headline = ""
		d.Title = fmt.Sprintf("%s panicked: %s", who.headlineSubject(), rules.Shorten(f.Error, maxHeadlineErrorLen))
	case c.Kind == finding.Rule:
		return
	case rules.IsStackDump(ev.Text):
		if stack := zitiFramePattern().FindStringSubmatch(ev.Text); stack != nil &&
			!strings.Contains(d.Summary, rules.BareTopFunction(stack[1])) {
			d.Summary = fmt.Sprintf("The dump shows a goroutine in %s. %s", rules.QualifiedTopFunction(stack[1]),
				d.Summary)
		}
		return
	case d.Role == diagnosis.Consequence || strings.Contains(d.Title+d.Summary, f.Error):
	case f.Crash:
		d.Quotation = fmt.Sprintf(`%s panicked with "%s".`, who.sentenceSubject(), f.Error)
	default:
		quote := strings.TrimRight(decisivePart(trimAdvice(f.Error, ev.Text)), ". ")
		d.Quotation = fmt.Sprintf(`%s reported "%s".`, who.sentenceSubject(), quote)
		d.QuoteWhole = advice.Meaning != nil && advice.Meaning.UnknownError
		if who.noun == "" || program == "deployment" { // systemd, Helm and scripts write about a component, not as one
			d.Quotation = fmt.Sprintf(`The log shows "%s".`, quote)
		}
	}
	d.Summary = strings.TrimSpace(d.Quotation + " " + d.Summary)
	d.Error = f.Error
	ev.Key = ev.Key || d.Quotation != "" &&
		!slices.ContainsFunc(d.Evidence, func(e diagnosis.Evidence) bool { return e.Key })
}

// decisivePart elides the half of crypto/x509's validity error that the dates rule out. Other errors are unchanged.
//
//	x509: certificate has expired or is not yet valid: current time 2026-01-02T00:00:00Z is after 2026-01-01T00:00:00Z
func decisivePart(text string) string {
	const both = "has expired or is not yet valid: "
	switch {
	case strings.Contains(text, " is before "):
		return strings.Replace(text, both, "… is not yet valid: ", 1)
	case strings.Contains(text, " is after "):
		return strings.Replace(text, both, "has expired … ", 1)
	}
	return text
}

// trimAdvice ends an error that was too long to quote where the first line of its record ends. Such an error is
// followed by a paragraph of advice, which would otherwise be cut in mid-sentence.
func trimAdvice(text, record string) string {
	const minBytes = 20
	line, _, multiline := strings.Cut(record, "\n")
	if !multiline || !strings.HasSuffix(text, " …") || strings.HasSuffix(line, ":") {
		return text
	}
	for end := strings.LastIndexByte(text, ' '); end >= minBytes; end = strings.LastIndexByte(text[:end], ' ') {
		if strings.HasSuffix(line, text[:end]) {
			return text[:end]
		}
	}
	return text
}

// zitiFramePattern matches the innermost frame of a stack that is in OpenZiti's code.
var zitiFramePattern = textutil.LazyRegexp(`(?m)^(github\.com/openziti/\S+)\(.*\)$`)

// decisiveEvidence returns the line to quote for a finding, as evidence and parsed: the last of the most severe lines
// that its rule matched, preferably with the error that the title names. It returns nil if no single line decides the
// finding.
func decisiveEvidence(d *diagnosis.Diagnosis, c *finding.Linked) (best *diagnosis.Evidence, parsed *event.Event) {
	decidedByOneLine := c.Signature != nil || c.Kind == finding.Rule && c.Symptom
	if len(d.Evidence) == 0 || !decidedByOneLine {
		return nil, nil
	}
	const maxParsed = 4
	hasReason := func(e diagnosis.Evidence) bool {
		return e.Signature == d.ID && c.Scope.Rules.ReasonFor(c.Signature, e.Text) == c.Reason
	}
	n := 0
	anyError := c.Signature == nil || c.Reason == nil || !slices.ContainsFunc(d.Evidence, hasReason)
	for i := range slices.Backward(d.Evidence) {
		if n == maxParsed {
			break
		}
		if ev := &d.Evidence[i]; ev.Signature == d.ID && (anyError || hasReason(*ev)) {
			n++
			if e := finding.Parse(ev.Text); best == nil || e.Level > parsed.Level {
				best = ev
				parsed = e
			}
		}
	}
	if best == nil {
		return &d.Evidence[0], finding.Parse(d.Evidence[0].Text)
	}
	return best, parsed
}
