package intake

// Fork returns an empty Collector for the matches of one source, which Merge later adds to c. Forks may be filled
// concurrently with each other and with calls on c.
// share is the source's part of the input, from 0 to 1.
func (c *Collector) Fork(share float64) *Collector {
	fork := NewCollector(c.Record.Fork(share))
	fork.applied = c.applied
	return fork
}

// Merge adds the matches of a fork as if they had been passed to c.Add. The fork must not be used afterwards.
func (c *Collector) Merge(fork *Collector) {
	kinds := make([]int32, len(fork.commandNames))
	for i, name := range fork.commandNames {
		kinds[i] = c.internCommand(name)
	}
	for _, s := range fork.order {
		for i := range s.Applied {
			s.Applied[i].Kind = kinds[s.Applied[i].Kind]
		}
		c.streams[s.Key] = s
		c.order = append(c.order, s)
	}
	c.Record.Merge(fork.Record)
}
