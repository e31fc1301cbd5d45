package diagnosis

// DialSchema names the form of a Dial as JSON.
const DialSchema = "zlog.dial/v1"

// Dial says how the dials of one service went, and at which step they fail.
type Dial struct {
	Schema    string     `json:"schema"`
	Service   string     `json:"service"`
	ServiceID string     `json:"service_id,omitempty"`
	Dials     int        `json:"dials"`
	Failed    int        `json:"failed"`
	Trouble   int        `json:"trouble"`        // so many failed since the last one that worked
	Among     int        `json:"among"`          // so many there were in that time
	First     Time       `json:"first"`          // of the dials that fail; of all if none does
	Last      Time       `json:"last"`           //
	Step      string     `json:"step"`           // at which they fail; none if nothing is wrong, empty if the logs cannot tell
	Why       string     `json:"why,omitempty"`  // the reason, by its name
	Whom      string     `json:"whom,omitempty"` // who is concerned, if not all are
	Steps     []DialStep `json:"steps"`
	Missing   []string   `json:"missing"` // logs that would tell more
	Changed   []Evidence `json:"changed"` // what happened between the last dial that worked and the first that failed
	Diagnosis *Diagnosis `json:"diagnosis"`
}

// DialStep is one station on a dial's way.
type DialStep struct {
	Step     string     `json:"step"`
	State    StepState  `json:"state"`
	Node     string     `json:"node"`
	Evidence []Evidence `json:"evidence"`
}

// StepState says how a dial passed a station.
type StepState string

// The states of a step.
const (
	StepOK      StepState = "ok"
	StepFailed  StepState = "failed"
	StepNotSeen StepState = "not-seen"
)

// StepNone is the step of dials that work.
const StepNone = "none"

// Dialled is a service in the list of those that were dialled.
type Dialled struct {
	Service string `json:"service"`
	Dials   int    `json:"dials"`
	Failed  int    `json:"failed"`
	Step    string `json:"step"` // as of a Dial
}
