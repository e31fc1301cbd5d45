package cluster

import "zlog/internal/event"

// Fork returns an empty Builder for the matches of one source, which Merge later adds to b. Forks may be filled
// concurrently with each other and with calls on b.
//
// Forks do not see each other's matches when they apply the limit for all logs. Instead, kept is how many count as kept
// already, and share is the source's part of the input, from 0 to 1. The fork copies matches with keeper, which must
// not be in use by another goroutine.
func (b *Builder) Fork(kept int, share float64, keeper *event.MatchCloner) *Builder {
	fork := NewBuilder()
	fork.applied, fork.signatures, fork.keeper, fork.kept = b.applied, b.signatures, keeper, kept
	fork.reserve = min(max(int(share*totalKeptLimit), minStreamReserve), streamReserveLimit)
	return fork
}

// Merge adds the matches of a fork as if they had been passed to b.Add. The fork must not be used afterwards.
func (b *Builder) Merge(fork *Builder) {
	kinds := make([]int32, len(fork.commandNames))
	for i, name := range fork.commandNames {
		kinds[i] = b.internCommand(name)
	}
	for _, s := range fork.order {
		for _, m := range s.matches {
			m.Seq += b.seq
		}
		for i := range s.applied {
			s.applied[i].kind = kinds[s.applied[i].kind]
		}
		b.kept += len(s.matches)
		b.streams[s.key] = s
		b.order = append(b.order, s)
	}
	b.seq += fork.seq
	b.thinCompleteStreams()
}
