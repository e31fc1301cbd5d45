package analysis

import (
	"fmt"
	"slices"
	"strconv"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/evidence"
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
			hasOutcome := c.Succeeded || c.Failed || c.Shows
			if !hasOutcome && !slices.ContainsFunc(all[n+1:], again) {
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

// addUnreadOutputs adds a doubt for each pasted command that printed something which no rule recognized, unless a
// finding quotes its output.
func (doubts listingDoubts) addUnreadOutputs(out *Outcome) {
	hasOutput := func(s diagnosis.Source) bool { return len(s.UnreadOutputs) > 0 }
	if !slices.ContainsFunc(out.Result.Sources, hasOutput) {
		return
	}

	matched, quoted := map[event.Position]bool{}, map[event.Position]bool{}
	for _, m := range out.History.Matches {
		matched[m.Position()] = true
	}
	out.Result.VisitCitations(func(source *string, line *int) {
		quoted[event.Position{Source: *source, Line: *line}] = true
	})

	for i := range out.Result.Sources {
		s := &out.Result.Sources[i]
		if slices.Contains(s.Skipped, evidence.InsideLog) { // that output is not unknown, but in the wrong place
			continue
		}

		isMatched := func(line int) bool { return matched[event.Position{Source: s.Name, Line: line}] }
		isQuoted := func(line int) bool { return quoted[event.Position{Source: s.Name, Line: line}] }
		for _, output := range s.UnreadOutputs {
			if !generic.Every(output.Lines, isMatched) && !slices.ContainsFunc(output.Lines, isQuoted) {
				skip := evidence.Skip{Source: s.Name, Reason: evidence.ToolOutputUnread}
				doubts[skip] = append(doubts[skip], describeOutput(output))
			}
		}
	}
}

// describeOutput says where an output is, and whose if its command was recognized.
func describeOutput(output diagnosis.UnreadOutput) string {
	if output.Command == "" {
		return fmt.Sprintf("from line %d", output.Line)
	}
	return fmt.Sprintf("`%s` on line %d", output.Command, output.Line)
}
