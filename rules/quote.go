package rules

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
)

// maxHeadlineErrorLen is the length beyond which an error is shortened in a headline.
const maxHeadlineErrorLen = 100

// QuoteErrorInFinding puts the log's own words into a finding: the innermost error opens the summary, or becomes the
// headline if all that the rule knows is that the process crashed. Diagnoses that correlate several messages are left
// alone, since no single error decides them. read parses a line of evidence.
func (s *Set) QuoteErrorInFinding(d *diagnosis.Diagnosis, nodes []diagnosis.Node, read ParseFunc) {
	ev, e := s.decisiveEvidence(d, read)
	if ev == nil {
		return
	}
	f := ParseFailure(e)
	if f.Error == "" || isLogrusPanic(f) {
		return
	}
	program := e.Program
	if sig := s.byID[ev.Signature]; sig != nil {
		program = cmp.Or(program, sig.Program)
	}
	who := s.identifyComponent(nodes, ev.Node, program, ev.Text)
	switch {
	case f.Crash && s.isVague(d.ID):
		d.Headline = ""
		d.Title = fmt.Sprintf("%s panicked: %s", who.headlineSubject(), shorten(f.Error, maxHeadlineErrorLen))
	case s.diagByID[d.ID] != nil:
		return
	case isStackDump(ev.Text):
		if stack := zitiFramePattern().FindStringSubmatch(ev.Text); stack != nil &&
			!strings.Contains(d.Summary, bareTopFunction(stack[1])) {
			d.Summary = fmt.Sprintf("%s has a goroutine in %s. %s", who.sentenceSubject(),
				qualifiedTopFunction(stack[1]), d.Summary)
		}
		return
	case d.Role == diagnosis.Consequence || strings.Contains(d.Title+d.Summary, f.Error):
	case f.Crash:
		d.Summary = strings.TrimSpace(fmt.Sprintf(`%s panicked with "%s". %s`, who.sentenceSubject(), f.Error,
			d.Summary))
	default:
		quote := strings.TrimRight(decisivePart(trimAdvice(f.Error, ev.Text)), ". ")
		opening := fmt.Sprintf(`%s reported "%s".`, who.sentenceSubject(), quote)
		if who.noun == "" || program == "deployment" { // systemd, Helm and scripts write about a component, not as one
			opening = fmt.Sprintf(`The log shows "%s".`, quote)
		}
		d.Summary = strings.TrimSpace(opening + " " + d.Summary)
	}
	d.Error = f.Error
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
var zitiFramePattern = lazyRegexp(`(?m)^(github\.com/openziti/\S+)\(.*\)$`)

func isStackDump(text string) bool { return strings.HasPrefix(text, "goroutine ") }

// isLogrusPanic reports whether a panic's value is only a pointer to the message that was logged before it.
func isLogrusPanic(f Failure) bool { return f.Crash && strings.HasPrefix(f.Error, "(*logrus.Entry)") }

// isVague reports whether a rule says only that something failed.
func (s *Set) isVague(id string) bool {
	if dg := s.diagByID[id]; dg != nil {
		return dg.Symptom
	}
	return s.byID[id] != nil && s.byID[id].Symptom
}

// decisiveEvidence returns the line to quote for a finding, as evidence and parsed: the last of the most severe lines
// that its rule matched. It returns nil if no single line decides the finding.
func (s *Set) decisiveEvidence(d *diagnosis.Diagnosis, read ParseFunc) (best *diagnosis.Evidence, parsed *event.Event) {
	if len(d.Evidence) == 0 || d.Unmatched || s.diagByID[d.ID] != nil && !s.isVague(d.ID) {
		return nil, nil
	}
	const maxParsed = 4
	n := 0
	for i := range slices.Backward(d.Evidence) {
		if ev := &d.Evidence[i]; ev.Signature == d.ID && n < maxParsed {
			n++
			if e := parseLine(ev.Text, read); best == nil || e.Level > parsed.Level {
				best, parsed = ev, e
			}
		}
	}
	if best == nil {
		return &d.Evidence[0], parseLine(d.Evidence[0].Text, read)
	}
	return best, parsed
}

// parseLine parses a record that has already been unwrapped. Text in no known format is its own message.
func parseLine(text string, read ParseFunc) *event.Event {
	var parsed *event.Event
	if !crashPrefix().MatchString(text) {
		read(text+"\n", func(e *event.Event) {
			if parsed == nil && !e.Loose {
				kept := *e
				kept.Fields = slices.Clone(e.Fields)
				parsed = &kept
			}
		})
	}
	return cmp.Or(parsed, &event.Event{Msg: text, Text: text})
}

// component identifies the controller, router or other program that logged a line, for naming it in a finding.
type component struct {
	noun string // such as "controller"; "" if unknown
	node string // "" unless the logs identify the node
}

// componentNouns maps programs and node kinds to the noun that names them.
var componentNouns = map[string]string{
	"controller": "controller", "router": "router", "tunneler": "tunneler", "tunnel": "tunneler",
	"edge-tunnel": "tunneler", "desktop-win": "tunneler", "zrok": "zrok process", "sdk": "SDK application",
	"sdk-c": "SDK client", "client": "client", "cli": "ziti command",
}

// identifyComponent identifies who logged a line, from the node's kind, the line's program and finally the line's text.
func (s *Set) identifyComponent(nodes []diagnosis.Node, node, program, text string) component {
	var who component
	var kind diagnosis.Kind
	if i := slices.IndexFunc(nodes, func(n diagnosis.Node) bool { return n.Name == node }); i >= 0 {
		kind = nodes[i].Kind
		if nodes[i].ID != "" || len(nodes) > 1 {
			who.node = node
		}
	}
	if kind != diagnosis.Client { // the program is more specific than this kind
		who.noun = componentNouns[string(kind)]
	}
	who.noun = cmp.Or(
		who.noun,
		componentNouns[s.programIn(text)],
		componentNouns[program],
		componentNouns[string(kind)],
	)
	if who.node == who.noun {
		who.node = ""
	}
	return who
}

// programIn returns the program that a stack trace or a message names, or "" if there is none.
func (s *Set) programIn(text string) string {
	for _, clue := range s.clues.Programs {
		if cachedRegexp(clue.Pattern).MatchString(text) {
			return clue.Program
		}
	}
	return ""
}

// headlineSubject names the component at the start of a headline: "Router er1", "Router".
func (s component) headlineSubject() string {
	return strings.TrimSpace(capitalize(cmp.Or(s.noun, "process")) + " " + s.node)
}

// sentenceSubject names the component at the start of a sentence: "Router er1", "The router".
func (s component) sentenceSubject() string {
	if s.node != "" {
		return s.headlineSubject()
	}
	return "The " + cmp.Or(s.noun, "process")
}
