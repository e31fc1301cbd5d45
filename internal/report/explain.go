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
func Explain(w io.Writer, result *Explanation, o TextOptions) error {
	tw := newTermWriter(o)
	head, status := explanationHeadline(result)

	if o.Quiet {
		tw.proseWidth = tw.width
		if status != "" {
			head += " (" + status + ")"
		}
		tw.wrapped(span{}, head, bold)
		return tw.flush(w, o)
	}

	tw.wrapped(span{}, head, bold)
	if status != "" {
		tw.wrapped(indentBy(2), status, dim)
	}
	if result.Record != nil {
		tw.quoteRecord(result.Record, o.Verbose)
	}

	switch {
	case result.Known:
		tw.explanation(result, o.Verbose)
		tw.writeCandidateRules("Similar known messages", result.Candidates, o.Verbose)
	case len(result.Candidates) > 0:
		tw.writeCandidateRules("Closest matches", result.Candidates, o.Verbose)
	default:
		tw.unknownLine(result)
	}

	if len(result.Candidates) > 0 && result.Record == nil {
		tw.blank()
		tw.wrapped(span{}, "Paste the whole line for an exact answer, or run: zlog explain ID", dim)
	}
	return tw.flush(w, o)
}

// Findings writes some of the findings in r, each in full.
func Findings(w io.Writer, r *diagnosis.Result, found []*diagnosis.Diagnosis, o TextOptions) error {
	r = r.In(o.Zone)
	found, r = diagnosis.ForPeople(r, found), r.ForPeople()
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

func explanationHeadline(result *Explanation) (head, status string) {
	title := strings.TrimSuffix(result.Title, ".")
	switch {
	case result.Approximate && !result.Known:
		return "No rule matches this message, but a similar one is known", ""
	case result.Approximate:
		return title, "closest known message, not an exact match · " + result.ID
	case result.IsRule:
		return title, string(result.Severity) + " · " + result.ID
	case result.Kind != "":
		return title, result.Kind + " · " + result.ID
	case result.Known:
		return title, ""
	case len(result.Candidates) > 0:
		count := textutil.Count(len(result.Candidates), "known message contains", "known messages contain")
		return count + " this text", ""
	case result.Hint != "":
		return "There is no rule with this ID" + result.Hint, ""
	case result.StackFrame:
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

func (tw *termWriter) explanation(result *Explanation, verbose bool) {
	text := result.Meaning
	causes := result.Causes
	if len(causes) > 0 && causes[0].Confirmed {
		text += " " + summary.EnsurePeriod(causes[0].Cause)
		causes = nil
	}
	tw.paragraph(text)

	stepsTitle := "Next steps"
	if result.Harmless != "" {
		tw.heading("When it is harmless", "")
		tw.wrapped(indentBy(2), summary.EnsurePeriod(result.Harmless), plain)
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

	if len(result.Steps) == 0 && result.Remedy != "" {
		tw.stepList(stepsTitle, []diagnosis.Step{{Do: result.Remedy}})
	}
	tw.stepList(stepsTitle, result.Steps)
	if verbose {
		tw.ruleSection("See also", result.SeeAlso)
	}
	tw.writeUnwrappedSection("References", result.References)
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

func (tw *termWriter) unknownLine(result *Explanation) {
	if result.Hint != "" {
		return
	}
	if result.StackFrame {
		tw.paragraph(`Explain the line above it that starts with "panic:" or "fatal error:" instead.`)
		return
	}

	if result.Component != "" && result.Error != "" {
		tw.paragraph(fmt.Sprintf(`The %s reported "%s".`, result.Component, strings.TrimSuffix(result.Error, ".")))
	}
	const analyze = "Analyze the whole log, since the preceding lines may name the cause."
	if result.Record != nil {
		tw.stepList("Next steps", []diagnosis.Step{{Do: analyze}})
		return
	}
	tw.stepList("Next steps", []diagnosis.Step{
		{Do: "Paste the whole line if its beginning or end is missing."},
		{Do: analyze, Command: "zlog <logs>"},
	})
}
