package analysis

import (
	"fmt"
	"slices"
	"strconv"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/pipeline/decide/judge"
	"zlog/parser"
)

// commandFacts returns a fact for each command in the terminal sessions among sources.
func (sess *Session) commandFacts(sources []diagnosis.Source) (facts []*event.Match) {
	for i := range sources {
		for _, c := range sess.commands[sources[i].Name] {
			facts = append(facts, &event.Match{
				Signature: judge.CommandFact, Source: sources[i].Name, Line: c.Line, Text: c.Name, Count: 1,
				Captures: []event.Field{
					{Key: judge.CommandEnd, Value: strconv.Itoa(c.End)},
					{Key: judge.CommandOutcome, Value: outcomeOf(c)},
					{Key: judge.CommandPlace, Value: c.Place},
				},
			})
		}
	}
	return facts
}

func outcomeOf(c parser.Command) string {
	switch {
	case !c.Answered:
		return ""
	case c.Failed:
		return judge.CommandFailed
	case c.Succeeded:
		return judge.CommandSucceeded
	}
	return judge.CommandReturned
}

// unconfirmedCommandLimitations reports sessions in which the last run of a command did not report success. Its output
// may be an error in unknown words.
func (sess *Session) unconfirmedCommandLimitations(sources []diagnosis.Source) (limits []diagnosis.Limitation) {
	for i := range sources {
		all := sess.commands[sources[i].Name]
		if sources[i].Events == 0 {
			continue // it cannot support a healthy verdict anyway
		}

		for n, c := range all {
			again := func(later parser.Command) bool { return later.Name == c.Name && later.Place == c.Place }
			if !c.Succeeded && !c.Failed && !slices.ContainsFunc(all[n+1:], again) {
				limits = append(limits, diagnosis.Limitation{
					ID: diagnosis.ShortExcerpt, Need: "the full logs",
					Reason: fmt.Sprintf("the command on line %d did not report success", c.Line),
				})
				break
			}
		}
	}
	return limits
}
