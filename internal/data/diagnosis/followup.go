package diagnosis

// FollowUpSchema identifies the JSON format of a FollowUp.
const FollowUpSchema = "zlog.followup/v1"

// FollowUp compares the findings of an earlier report with later logs, for --after.
type FollowUp struct {
	Schema   string            `json:"schema" text:"fixed"`
	Earlier  Time              `json:"earlier"` // the end of the earlier report's logs
	Until    Time              `json:"until"`   // the end of the later logs
	Findings []FollowUpFinding `json:"findings"`
	New      []FollowUpFinding `json:"new"` // findings that the earlier report did not have
	// Inconclusive says why the later logs do not rule out another problem, although all findings are over.
	Inconclusive Reason `json:"inconclusive,omitempty"`
}

// FollowUpFinding is one finding and its status in the later logs.
type FollowUpFinding struct {
	ID     string         `json:"id" text:"fixed"`
	Title  string         `json:"title" text:"prose,sentence"`
	Nodes  []string       `json:"nodes" text:"node"`
	Status FollowUpStatus `json:"fate"`
	Line   *Evidence      `json:"line,omitempty"`               // the line that shows the status
	Wait   string         `json:"wait,omitempty" text:"prose"`  // if it is too early to tell, what to wait for
	Basis  string         `json:"basis,omitempty" text:"prose"` // why it is resolved, if no single line shows that
}

// FollowUpStatus is the status of an earlier finding in later logs.
type FollowUpStatus string

// The follow-up statuses. A finding is not considered fixed merely because it was not seen again.
const (
	Fixed           FollowUpStatus = "mended"
	StillPresent    FollowUpStatus = "still-there"
	TooEarly        FollowUpStatus = "too-early"
	AlreadyResolved FollowUpStatus = "was-over" // resolved before the earlier report, and has not recurred
	NewFinding      FollowUpStatus = "new"
)
