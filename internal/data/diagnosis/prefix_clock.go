package diagnosis

import "time"

// A PrefixClock relates the times in the prefixes of a journal, which name no zone, to those in the records of one
// writer. They differ if a container in UTC logs to the journal of a host in local time.
type PrefixClock struct {
	Machine string `json:"machine"` // the host in the prefixes, even if the stream is named after a container
	Process string `json:"process"` // tells the writer from the first one on its host, for which it is empty

	Shifts []PrefixShift `json:"shifts"` // in the order of the lines; never empty
	IsLate bool          `json:"-"`      // some lines were dated before the shift that applies to them was known
}

// A PrefixShift is the difference that a record was the first to show, as after a change of daylight saving time.
type PrefixShift struct {
	By    time.Duration `json:"by_ns"`           // the time of the record minus that of its prefix
	Zoned bool          `json:"zoned,omitempty"` // the record states its zone, so the shift leads to UTC
	Line  int           `json:"line"`
	At    time.Time     `json:"at"`

	// These are of the last record with the previous shift.
	PreviousLine int       `json:"-"`
	PreviousAt   time.Time `json:"-"`
}

// ShiftAt returns the shift at a time on the clock of the records.
func (c *PrefixClock) ShiftAt(t time.Time) time.Duration {
	by := c.Shifts[0].By
	for _, shift := range c.Shifts[1:] {
		if !shift.At.After(t) {
			by = shift.By
		}
	}
	return by
}
