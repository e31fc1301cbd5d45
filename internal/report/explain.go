package report

import (
	"fmt"
	"io"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

// Explanation is the result of zlog explain for one line. Its JSON form is the command's output.
type Explanation struct {
	Line       int                `json:"line"`
	Known      bool               `json:"known"`
	ID         string             `json:"id"`
	Title      string             `json:"title"`
	Severity   diagnosis.Severity `json:"severity"`
	Harmless   string             `json:"harmless"`
	Meaning    string             `json:"meaning"`
	Causes     []Cause            `json:"causes"`
	Remedy     string             `json:"remedy"`
	Steps      []diagnosis.Step   `json:"steps"`
	References []string           `json:"references"`
	Defect     *diagnosis.Defect  `json:"defect"`

	Approximate bool        `json:"approximate,omitempty"` // ID, or else the candidate, is not an exact match
	Candidates  []Candidate `json:"candidates,omitempty"`  // other rules that match
	Error       string      `json:"error,omitempty"`       // the innermost error of a line that is not known
	// Diagnosis is what this line and the preceding ones show together, if that is more than each shows alone.
	Diagnosis *diagnosis.Diagnosis `json:"diagnosis,omitempty"`

	Kind   string  `json:"kind,omitempty"`   // what ID stands for, if an ID was asked about
	Record *Record `json:"record,omitempty"` // set if FILE:LINE was asked about

	SeeAlso    string `json:"-"` // similar messages and how they differ
	Hint       string `json:"-"` // for a misspelled ID: `; did you mean "quorum-loss"?`
	Component  string `json:"-"` // the component that logged an unrecognized line
	StackFrame bool   `json:"-"`
	IsRule     bool   `json:"-"` // zlog rules show accepts ID
}

// Record is the log record at a position.
type Record struct {
	Source string `json:"source"`
	Line   int    `json:"line"`
	Text   string `json:"text"`
}

// Cause is a possible cause of a line, and how to check for it.
type Cause struct {
	Cause     string `json:"cause"`
	Check     string `json:"check"`
	Confirmed bool   `json:"confirmed,omitempty"` // by the line itself
}

// Candidate is a rule whose message contains the phrase that was asked about.
type Candidate struct {
	ID      string `json:"id"`
	Title   string `json:"title"`
	Message string `json:"message"`
}

const (
	maxExplainedCauses = 5
	maxCandidates      = 6
)

// Explain writes an explanation for a terminal.
func Explain(w io.Writer, x *Explanation, o TextOptions) error {
	p := newTermWriter(o)
	head, status := explanationHeadline(x)
	if o.Quiet {
		if p.proseWidth = p.width; status != "" {
			head += " (" + status + ")"
		}
		p.wrapped(span{}, head, bold)
		return p.flush(w, o)
	}
	if p.wrapped(span{}, head, bold); status != "" {
		p.wrapped(indentBy(2), status, dim)
	}
	if x.Record != nil {
		p.quoteRecord(x.Record, o.Verbose)
	}
	switch {
	case x.Known:
		p.explanation(x, o.Verbose)
		p.writeCandidateRules("Similar known messages", x.Candidates, o.Verbose)
	case len(x.Candidates) > 0:
		p.writeCandidateRules("Closest matches", x.Candidates, o.Verbose)
	default:
		p.unknownLine(x)
	}
	if len(x.Candidates) > 0 && x.Record == nil {
		p.blank()
		p.wrapped(span{}, "Paste the whole line for an exact answer, or run: zlog explain ID", dim)
	}
	return p.flush(w, o)
}

// Findings writes some of the findings in r, each in full.
func Findings(w io.Writer, r *diagnosis.Result, found []*diagnosis.Diagnosis, o TextOptions) error {
	t := newTextReport(r, o)
	shown := map[*diagnosis.Diagnosis]bool{}
	for _, d := range found {
		a := summary.ForFinding(r, d)
		if o.Quiet {
			t.quietHeadline(a.Status, a.Headline, a.Subtitle)
			continue
		}
		t.blank()
		t.headline(a.Status, a.Headline, a.Subtitle+" · "+d.ID)
		t.fullFinding(d, a.Explanation, shown)
	}
	return t.flushWithSources(w)
}

func explanationHeadline(x *Explanation) (head, status string) {
	title := strings.TrimSuffix(x.Title, ".")
	switch {
	case x.Approximate && !x.Known:
		return "No rule matches this message, but a similar one is known", ""
	case x.Approximate:
		return title, "closest known message, not an exact match · " + x.ID
	case x.IsRule:
		return title, string(x.Severity) + " · " + x.ID
	case x.Kind != "":
		return title, x.Kind + " · " + x.ID
	case x.Known:
		return title, ""
	case len(x.Candidates) > 0:
		return textutil.Count(len(x.Candidates), "known message contains", "known messages contain") + " this text", ""
	case x.Hint != "":
		return "There is no rule with this ID" + x.Hint, ""
	case x.StackFrame:
		return "This line is part of a stack trace", ""
	}
	return "This message does not match a known problem", ""
}

// quoteRecord writes a record below its position: its message and main fields or, if whole is set, all of it.
func (tw *termWriter) quoteRecord(r *Record, whole bool) {
	tw.blank()
	tw.line(indentBy(2), span{fmt.Sprintf("%s:%d", r.Source, r.Line), dim})
	if !whole {
		message := textutil.Escape(summary.ReadableMessage(r.Text))
		tw.wrapped(span{"  > ", dim}, textutil.Clip(message, 4*tw.width), plain)
		return
	}
	for line := range strings.Lines(r.Text) {
		tw.line(span{"  > ", dim}, span{strings.TrimRight(line, "\r\n"), plain})
	}
}

func (tw *termWriter) explanation(x *Explanation, verbose bool) {
	text, causes := x.Meaning, x.Causes
	if len(causes) > 0 && causes[0].Confirmed {
		text, causes = text+" "+summary.EnsurePeriod(causes[0].Cause), nil
	}
	tw.paragraph(text)
	stepsTitle := "Next steps"
	if x.Harmless != "" {
		tw.heading("When it is harmless", "")
		tw.wrapped(indentBy(2), summary.EnsurePeriod(x.Harmless), plain)
		stepsTitle = "Next steps, if the message keeps appearing"
	}

	var others []diagnosis.AlternativeCause
	for _, c := range firstUnless(verbose, causes, maxExplainedCauses) {
		others = append(others, diagnosis.AlternativeCause{Cause: c.Cause, Check: c.Check})
	}
	if len(others) == 1 {
		tw.sections(summary.CauseList("Likely cause", others, true))
	} else {
		tw.sections(summary.CauseList("Possible causes, most likely first", others, true))
	}
	tw.writeOmittedCount(len(causes) - len(others))

	if len(x.Steps) == 0 && x.Remedy != "" {
		tw.stepList(stepsTitle, []diagnosis.Step{{Do: x.Remedy}})
	}
	tw.stepList(stepsTitle, x.Steps)
	if verbose {
		tw.ruleSection("See also", x.SeeAlso)
	}
	tw.writeUnwrappedSection("References", x.References)
}

// firstUnless returns the first n elements of list, or all of them if all is set.
func firstUnless[T any](all bool, list []T, n int) []T {
	if all {
		return list
	}
	return list[:min(len(list), n)]
}

func (tw *termWriter) writeCandidateRules(title string, list []Candidate, verbose bool) {
	if len(list) == 0 {
		return
	}
	tw.heading(title, "")
	shown := firstUnless(verbose, list, maxCandidates)
	for _, c := range shown {
		tw.wrapped(span{"  - ", plain}, c.Title+" ("+c.ID+")", plain)
		if c.Message != "" {
			tw.line(indentBy(4), span{textutil.Clip(c.Message, tw.width-4), dim})
		}
	}
	tw.writeOmittedCount(len(list) - len(shown))
}

func (tw *termWriter) unknownLine(x *Explanation) {
	if x.Hint != "" {
		return
	}
	if x.StackFrame {
		tw.paragraph(`Explain the line above it that starts with "panic:" or "fatal error:" instead.`)
		return
	}
	if x.Component != "" && x.Error != "" {
		tw.paragraph(fmt.Sprintf(`The %s reported "%s".`, x.Component, strings.TrimSuffix(x.Error, ".")))
	}
	const analyze = "Analyze the whole log, since the preceding lines may name the cause."
	if x.Record != nil {
		tw.stepList("Next steps", []diagnosis.Step{{Do: analyze}})
		return
	}
	tw.stepList("Next steps", []diagnosis.Step{
		{Do: "Paste the whole line if its beginning or end is missing."},
		{Do: analyze, Command: "zlog <logs>"},
	})
}
