package record

import (
	"slices"

	"zlog/internal/data/event"
)

// Supplement adds the matches and captures that find returns for the text of each line, unless the line has them. It
// leaves a damaged log unchanged, for Restore to reject.
func (saved *Saved) Supplement(find func(text string) []*event.Match) {
	lines, err := saved.lines()
	if err != nil {
		return
	}

	// One line can be saved in several parts.
	type key struct {
		line      uint32
		at        int64
		signature string
	}
	known := map[key]*event.Match{}
	for _, line := range lines {
		for _, m := range line.matches {
			known[key{line.Line, line.At, m.Signature}] = m
		}
	}

	out := Saved{Series: saved.Series}
	for _, line := range lines {
		out.add(line)
		for _, found := range find(line.matches[0].Text) {
			k := key{line.Line, line.At, found.Signature}
			if m := known[k]; m != nil {
				m.Captures = slices.Clone(found.Captures)
				continue
			}

			added := *line.matches[0]
			added.Signature = found.Signature
			added.Effect = found.Effect
			added.Captures = slices.Clone(found.Captures)
			known[k] = &added

			part := savedLine{line.SavedTick, []*event.Match{&added}}
			part.Series = uint32(len(out.Series))
			out.Series = append(out.Series, part.matches)
			out.add(part)
		}
	}

	if len(saved.Ticks) == 0 {
		out = Saved{Matches: out.Matches}
	}
	*saved = out
}

func (saved *Saved) add(line savedLine) {
	saved.Ticks = append(saved.Ticks, line.SavedTick)
	if line.Sample {
		saved.Matches = append(saved.Matches, line.matches...)
	}
}
