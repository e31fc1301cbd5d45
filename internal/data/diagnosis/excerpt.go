package diagnosis

// Excerpt describes input that is only a fragment of a log, such as a few pasted lines or the output of grep.
type Excerpt struct {
	Lines    int  `json:"lines"` // not counting blank lines
	From     Time `json:"from"`  // zero if no line has a timestamp
	To       Time `json:"to"`
	Filtered bool `json:"filtered"`       // it contains only warnings and errors
	Routine  bool `json:"-" clone:"keep"` // it has warnings, and shows that each was routine or has ended
}

// IDs of Result.Limitations entries about the input as a whole.
const (
	ShortExcerpt   = "short-excerpt"   // the input does not show whether Result.Inconclusive is harmless
	MostlyUnparsed = "mostly-unparsed" // most lines of a source were not parsed, so any finding may be incomplete
)

// SeenOnce reports whether the finding rests on a single log line, which cannot show that a problem is ongoing.
func (d *Diagnosis) SeenOnce() bool {
	return d.Count == 1 && len(d.Evidence) == 1 && d.Status != Resolved && !d.Lasting
}
