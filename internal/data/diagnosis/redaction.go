package diagnosis

// Redaction summarizes what was removed from a report before it was written.
type Redaction struct {
	Mode    string           `json:"mode" text:"fixed"` // off, secrets, standard, strict
	Classes []ClassCount     `json:"classes"`
	Sources []RedactedSource `json:"sources"`
}

// ClassCount is the number of values of one class, such as IP addresses, that were replaced with placeholders.
type ClassCount struct {
	Class string `json:"class" text:"fixed"`
	Count int    `json:"count"`
}

// RedactedSource holds the redaction counts for one source.
type RedactedSource struct {
	Name    string       `json:"name" text:"file"`
	Classes []ClassCount `json:"classes"`
}
