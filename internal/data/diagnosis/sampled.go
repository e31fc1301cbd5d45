package diagnosis

// LinesSampled is the ID of the limitation that the text of nearly all repeated failures was given up to limit memory.
const LinesSampled = "lines-sampled"
