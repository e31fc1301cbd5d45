package describe

import (
	"fmt"
	"strings"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/rules"
)

// A Message is a pasted line with what its text alone says.
type Message struct {
	rules.Interpretation
	Event *event.Event
	Node  string
}

// A MessageRank says how much an interpretation tells the reader.
type MessageRank int

// The ranks, from the least informative.
const (
	RankUnknown   MessageRank = iota
	RankAmbiguous             // the messages of several rules contain the text
	RankRoutine               // its rule is informational
	RankSimilar               // it resembles the message of a failure
	RankFailure               // it is a known failure, or has a known underlying error
)

// Rank returns the rank of m.
func (m *Message) Rank() MessageRank {
	switch {
	case m.Meaning == nil && len(m.Candidates) == 0:
		return RankUnknown
	case m.Meaning == nil:
		return RankAmbiguous
	case m.Meaning.Reason == nil && m.Meaning.Severity == diagnosis.Info:
		return RankRoutine
	case m.Approx:
		return RankSimilar
	}
	return RankFailure
}

// Interpreted describes a pasted message that is no finding. Its rank must not be RankUnknown.
func Interpreted(m Message) diagnosis.Diagnosis {
	e := m.Event
	at := diagnosis.Time{Time: e.Time}
	d := diagnosis.Diagnosis{
		Role: diagnosis.Contributing, Severity: diagnosis.Info, Confidence: diagnosis.Possible, Interpreted: true,
		Nodes: []string{m.Node}, First: at, Last: at, Count: 1,
		Evidence: []diagnosis.Evidence{
			{Source: e.Source, Line: e.Line, Node: m.Node, Time: at, Last: at, Text: e.Text, Count: 1},
		},
		Alternatives: []diagnosis.AlternativeCause{}, Explains: []string{}, References: []string{},
	}

	if m.Meaning == nil {
		describeCandidates(&d, m.Candidates)
		return d
	}

	meaning := m.Meaning
	d.Title = meaning.Title
	d.Severity = meaning.Severity
	d.Summary = strings.TrimSpace(meaning.Summary + " " + meaning.HarmlessNote)
	d.Cause, d.Alternatives = rules.SplitCauses(meaning)
	d.References = append(d.References, meaning.References...)

	switch {
	case meaning.Signature == nil:
		d.ID = meaning.Reason.ID
		d.Caveat = "The text does not show which program logged this error."
	case m.Approx:
		d.ID = meaning.Signature.ID
		d.Caveat = "This is the closest known message, not an exact match."
	default:
		d.ID = meaning.Signature.ID
	}
	return d
}

// describeCandidates lists the first rules whose messages contain a text.
func describeCandidates(d *diagnosis.Diagnosis, candidates []rules.Candidate) {
	const maxListed = 3
	d.ID = candidates[0].ID
	d.Title = "The text is part of several known messages"
	if len(candidates) == 1 {
		d.Title = "The text resembles a known message"
	}

	var titles []string
	for _, c := range candidates[:min(len(candidates), maxListed)] {
		titles = append(titles, fmt.Sprintf(`"%s" (%s)`, c.Title, c.ID))
	}
	d.Summary = "Closest matches: " + strings.Join(titles, ", ") + "."
}
