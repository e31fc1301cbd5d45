package diagnosis

// Context holds the log lines that surround a line cited in a report.
type Context struct {
	Source string        `json:"source"`
	Line   int           `json:"line"`
	Lines  []ContextLine `json:"lines"`
}

// ContextLine is one physical line of a log file, unparsed.
type ContextLine struct {
	Number int    `json:"number"`
	Text   string `json:"text"`
}
