package finding

import (
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/fact"
)

// Attempt returns the fact of the failed operation that c reports, or nil if c is about something else.
func (c *Judged) Attempt() *event.Match {
	if c.Best == nil {
		return nil
	}

	for _, m := range c.Best.Evidence {
		if m.Signature == fact.OperationFailed.ID {
			return m
		}
	}
	return nil
}

// Newcomer returns the controller whose failed join c reports, or "".
func (c *Judged) Newcomer() string {
	if attempt := c.Attempt(); attempt != nil && attempt.Capture(capture.Newcomer) != "" {
		return attempt.Capture(capture.Subject)
	}
	return ""
}
