package report

import (
	"fmt"
	"io"
	"strings"

	"zlog/internal/diagnosis"
	"zlog/internal/report/summary"
	"zlog/internal/textutil"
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

	Approximate bool        `json:"approximate,omitempty"` // ID is the closest rule, not an exact match
	Candidates  []Candidate `json:"candidates,omitempty"`  // other rules that match
	Error       string      `json:"error,omitempty"`       // the innermost error of a line that is not known
	// Diagnosis is what this line and the preceding ones show together, if that is more than each shows alone.
	Diagnosis *diagnosis.Diagnosis `json:"diagnosis,omitempty"`

	Component  string `json:"-"` // the component that logged an unrecognized line
	StackFrame bool   `json:"-"`
	IsRule     bool   `json:"-"` // zlog rules show accepts ID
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
	switch {
	case x.Known:
		p.explanation(x)
		p.writeCandidateRules("Similar known messages", x.Candidates)
	case len(x.Candidates) > 0:
		p.wrapped(span{}, fmt.Sprintf("%d known messages contain this text", len(x.Candidates)), bold)
		p.writeCandidateRules("Closest matches", x.Candidates)
	default:
		p.unknownLine(x)
	}
	if len(x.Candidates) > 0 {
		p.blank()
		p.wrapped(span{}, "Paste the whole line for an exact answer, or run: zlog rules show ID", dim)
	}
	return p.flush(w, o)
}

func (tw *termWriter) explanation(x *Explanation) {
	tw.wrapped(span{}, strings.TrimSuffix(x.Title, "."), bold)
	if x.Approximate {
		tw.wrapped(indentBy(2), "closest known message, not an exact match · "+x.ID, dim)
	} else if x.IsRule {
		tw.wrapped(indentBy(2), string(x.Severity)+" · "+x.ID, dim)
	}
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
	for _, c := range causes[:min(len(causes), maxExplainedCauses)] {
		others = append(others, diagnosis.AlternativeCause{Cause: c.Cause, Check: c.Check})
	}
	if len(others) == 1 {
		tw.causeList("Likely cause", others, true)
	} else {
		tw.causeList("Possible causes, most likely first", others, true)
	}
	tw.writeOmittedCount(len(causes) - len(others))

	if len(x.Steps) == 0 && x.Remedy != "" {
		tw.stepList(stepsTitle, []diagnosis.Step{{Do: x.Remedy}})
	}
	tw.stepList(stepsTitle, x.Steps)
	if len(x.References) > 0 {
		tw.heading("References", "")
		for _, r := range x.References {
			tw.line(indentBy(2), span{r, plain})
		}
	}
}

func (tw *termWriter) writeCandidateRules(title string, list []Candidate) {
	if len(list) == 0 {
		return
	}
	tw.heading(title, "")
	shown := list[:min(len(list), maxCandidates)]
	for _, c := range shown {
		tw.wrapped(span{"  - ", plain}, c.Title+" ("+c.ID+")", plain)
		if c.Message != "" {
			tw.line(indentBy(4), span{textutil.Clip(c.Message, tw.width-4), dim})
		}
	}
	tw.writeOmittedCount(len(list) - len(shown))
}

func (tw *termWriter) unknownLine(x *Explanation) {
	if x.StackFrame {
		tw.wrapped(span{}, "This line is part of a stack trace", bold)
		tw.paragraph(`Explain the line above it that starts with "panic:" or "fatal error:" instead.`)
		return
	}
	tw.wrapped(span{}, "This message does not match a known problem", bold)
	if x.Component != "" && x.Error != "" {
		tw.paragraph(fmt.Sprintf(`The %s reported "%s".`, x.Component, strings.TrimSuffix(x.Error, ".")))
	}
	tw.stepList("Next steps", []diagnosis.Step{
		{Do: "Paste the whole line if its beginning or end is missing."},
		{Do: "Analyze the whole log, since the preceding lines may name the cause.",
			Command: `zlog "${LOG:?its path}"`},
	})
}
