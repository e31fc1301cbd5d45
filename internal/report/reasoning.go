package report

import (
	"fmt"
	"slices"

	"zlog/internal/data/diagnosis"
)

// A reasoningSection is a list that explains how a finding was reached. All formats show the same ones.
type reasoningSection struct {
	Heading string
	Items   []string
}

var argumentLabels = map[diagnosis.ArgumentKind]string{
	diagnosis.Observed: "Observed", diagnosis.Supported: "Inferred", diagnosis.Refuted: "Ruled out",
	diagnosis.Unchecked: "Not checked",
}

// reasoningSections returns the reasoning, the changes and the new messages of d, as far as it has them.
func reasoningSections(cite *citationFormatter, d *diagnosis.Diagnosis) []reasoningSection {
	var arguments, changes, messages []string
	for _, a := range d.Reasoning {
		text := argumentLabels[a.Kind] + ": " + a.Text
		if a.Source != "" {
			text += " See " + cite.location(a.Source, a.Line) + "."
		}
		arguments = append(arguments, text)
	}
	for _, e := range d.Changes {
		relation := "no link to the incident was found"
		if e.Key {
			relation = "related"
		}
		changes = append(changes,
			fmt.Sprintf("%s %s (%s); %s.", cite.clock.At(e.Time), e.Label, cite.location(e.Source, e.Line), relation))
	}
	for _, e := range d.NewMessages {
		messages = append(messages, fmt.Sprintf("%s %s: %s", cite.clock.At(e.Time), cite.location(e.Source, e.Line),
			elideMiddleBytes(ReadableMessage(e.Text), briefContextWidth)))
	}
	return slices.DeleteFunc([]reasoningSection{
		{"Reasoning", arguments}, {"Changes shortly before", changes}, {"New messages at the start", messages},
	}, func(s reasoningSection) bool { return len(s.Items) == 0 })
}

func (tw *termWriter) reasoning(sections []reasoningSection) {
	for _, s := range sections {
		tw.heading(s.Heading, "")
		for _, item := range s.Items {
			tw.wrapped(span{"  - ", plain}, item, plain)
		}
	}
}

func (m *markdownBuilder) writeReasoning(sections []reasoningSection) {
	for _, s := range sections {
		m.printf("**%s**\n\n", s.Heading)
		for _, item := range s.Items {
			m.printf("- %s\n", escapeMarkdown(item))
		}
		m.printf("\n")
	}
}
