package rules

import (
	"cmp"
	"slices"
	"strings"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
)

// Meaning says what a line means: a signature's words, and those of the reason for which an attempt failed.
//
//	attempt   The router cannot reach its controller     what happened, what else may be behind it, what to do
//	reason    … nothing listens on that port             why, and what to do about that first
type Meaning struct {
	Signature  *Signature // nil if only the reason is known
	Reason     *Reason    // nil if there is none, or the signature says it already
	Title      string
	Severity   diagnosis.Severity
	What       string
	Harmless   string // when the line means no trouble, "" if always
	Causes     []Cause
	Steps      []diagnosis.Step
	Remedy     string // in words, of signatures without steps
	Beside     string
	References []string
}

// Meaning explains a record. It returns nil if neither the message nor its error is known.
func (s *Set) Meaning(e *event.Event) *Meaning { return s.meaningOfEvent(e, false) }

// meaningOfEvent is Meaning for an event that may be only a fragment of a line.
func (s *Set) meaningOfEvent(e *event.Event, fragment bool) *Meaning {
	at := situation{text: e.Text, program: e.Program, partial: fragment}
	var best *Signature
	var match, innermostBug *event.Match
	for _, m := range s.Match(e) {
		if sig := s.byID[m.Signature]; best == nil || sig.tells() > best.tells() {
			best, match = sig, m
		}
		if m.Capture(innermostMark) != "" {
			innermostBug = m
		}
	}
	if best == nil {
		if r := s.Reason(failure(e)); r != nil {
			return s.meaning(nil, r, at, noValues)
		}
		return nil
	}
	reason := s.reasonOf(best, failure(e))
	if reason != nil { // a fragment that includes its error has all that the conditions ask about
		at.partial = false
	} else if innermostBug != nil {
		best, match = s.byID[innermostBug.Signature], innermostBug
	}
	return s.meaning(best, reason, at, match.Capture)
}

// tells ranks signatures of one line: a defect that leaves no doubt, then what explains the text, then what tells a part of the
// cluster's story, then what ordinary causes do, too.
func (sig *Signature) tells() int {
	n := sig.Severity.Rank()
	if sig.Vague {
		n--
	}
	switch {
	case len(sig.Texts)+len(sig.Frames) == 0:
	case len(sig.When) == 0:
		n += 10
	default: // the line may be told by when:, while the text of another explains it better
		n += 5
	}
	if sig.Defect != nil && sig.Defect.sure() {
		n += 10
	} else if sig.Defect != nil {
		n -= 15
	}
	return n
}

// failure returns the part of a record that says why something failed.
func failure(e *event.Event) string { return cmp.Or(errorField(e), e.Msg) }

// reasonOf gives the reason for which what a signature tells has failed: nil if nothing was attempted, or if the signature's own text
// is that reason.
func (s *Set) reasonOf(sig *Signature, failure string) *Reason {
	if sig.Attempt == "" {
		return nil
	}
	r := s.Reason(failure)
	for i := range sig.Texts {
		if r == nil || s.Reason(sig.Texts[i].Text) == r && within(strings.ToLower(failure), (&Text{Text: strings.ToLower(sig.Texts[i].Text)}).parts(), false) {
			return nil
		}
	}
	return r
}

// meaning combines a signature and a reason, either of which may be nil. What the line confirms comes first. After that
// the reason precedes the signature: an expired certificate says more than a failure to connect.
func (s *Set) meaning(sig *Signature, r *Reason, at situation, value Value) *Meaning {
	m := &Meaning{Signature: sig, Reason: r, Severity: diagnosis.Info}
	at.set = s
	if sig != nil {
		at.operation, at.program = sig.Attempt, cmp.Or(at.program, sig.Program)
	}
	if r != nil {
		m.Title, m.What, m.Beside = capital(r.Because), r.Meaning.Get(), r.Beside.Get()
		confirmed, possible := at.causes(r.Causes.Get())
		steps, _ := at.steps(r.Steps.Get())
		m.Causes, m.Steps = append(confirmed, possible...), at.lookAt(steps, value)
	}
	if sig == nil {
		return m
	}
	m.Severity, m.Harmless, m.References = sig.Severity, sig.Normal, sig.References
	m.Title, m.Remedy = sig.Title, sig.Remedy.Get()
	if r != nil {
		m.Title += ": " + r.Because
	}
	m.Beside = sig.Beside.Get()
	confirmed, possible := at.causes(sig.Causes.Get())
	if len(confirmed) > 0 { // the signature explains this error better than its generic description does
		m.What = ""
	}
	m.What = strings.TrimSpace(Fill(sig.Meaning.Get(), value) + " " + m.What)
	m.Causes = slices.Concat(confirmed, m.Causes, possible)
	steps, promoted := at.steps(sig.Steps.Get())
	if len(confirmed) > 0 {
		promoted = len(steps)
	}
	m.Steps = slices.Concat(at.lookAt(steps[:promoted], value), m.Steps, at.lookAt(steps[promoted:], value))
	if sig.Defect != nil {
		m.References = append([]string{sig.Defect.Link()}, m.References...)
	}
	return m
}

// Known gives the defect as reports have it, nil for none.
func (d *Defect) Known() *diagnosis.Defect {
	if d == nil {
		return nil
	}
	return &diagnosis.Defect{Issue: d.Issue, FixedIn: append([]string{}, d.Fixed...)}
}

// Link gives the address of the report of a defect.
func (d *Defect) Link() string {
	if repo, number, ok := strings.Cut(d.Issue, "#"); ok {
		return "https://github.com/" + repo + "/issues/" + number
	}
	return d.Issue
}

// lowercaseName matches a first word whose spelling must not change: an identifier, a path or the name of a program.
var lowercaseName = lazy(`^(?:ziti|zrok|systemd|iptables|kubectl|curl|polkit)|^[a-z]*[\d_./A-Z]\w`)

// capital capitalizes the first word of a sentence, unless it is a name.
func capital(text string) string {
	if text == "" || text[0] < 'a' || text[0] > 'z' || lowercaseName().MatchString(text) {
		return text
	}
	return strings.ToUpper(text[:1]) + text[1:]
}
