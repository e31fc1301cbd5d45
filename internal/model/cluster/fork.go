package cluster

// Fork returns an empty Builder for the matches of one source, which Merge later adds to b. Forks may be filled
// concurrently with each other and with calls on b.
// share is the source's part of the input, from 0 to 1.
func (b *Builder) Fork(share float64) *Builder {
	fork := NewBuilder(b.Record.Fork(share))
	fork.applied = b.applied
	return fork
}

// Merge adds the matches of a fork as if they had been passed to b.Add. The fork must not be used afterwards.
func (b *Builder) Merge(fork *Builder) {
	kinds := make([]int32, len(fork.commandNames))
	for i, name := range fork.commandNames {
		kinds[i] = b.internCommand(name)
	}
	for _, s := range fork.order {
		for i := range s.applied {
			s.applied[i].kind = kinds[s.applied[i].kind]
		}
		b.streams[s.key] = s
		b.order = append(b.order, s)
	}
	b.Record.Merge(fork.Record)
}
