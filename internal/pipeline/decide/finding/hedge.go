package finding

import (
	"strings"

	"zlog/internal/data/diagnosis"
)

// Hedge encloses the headline of d, which describes c, in the words that mark it as unconfirmed.
func (c *Candidate) Hedge(d *diagnosis.Diagnosis, before, after string) {
	headline := &d.Headline
	if d.Headline == "" {
		headline = &d.Title
	}
	isHedged := c.Kind == Rule && strings.Contains(*headline, " may ") // by the rule's author
	if !isHedged {
		*headline = before + *headline + after
	}

	if d.SharedTitle != "" {
		d.SharedTitle = before + d.SharedTitle + after
	}
}
