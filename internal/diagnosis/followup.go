package diagnosis

// FollowUpSchema identifies the JSON format of a FollowUp.
const FollowUpSchema = "zlog.followup/v1"

// FollowUp compares the findings of an earlier report with later logs, for --after.
type FollowUp struct {
	Schema   string    `json:"schema"`
	Earlier  Time      `json:"earlier"` // the end of the earlier report's logs
	Until    Time      `json:"until"`   // the end of the later logs
	Findings []Outcome `json:"findings"`
	New      []Outcome `json:"new"` // findings that the earlier report did not have
}

// FollowUpFinding is one finding and its status in the later logs.
type Outcome struct {
	ID    string    `json:"id"`
	Title string    `json:"title"`
	Nodes []string  `json:"nodes"`
	Fate  Fate      `json:"fate"`
	Line  *Evidence `json:"line,omitempty"` // the line that shows the status
	Wait  string    `json:"wait,omitempty"` // if it is too early to tell, what to wait for
}

// FollowUpStatus is the status of an earlier finding in later logs.
type Fate string

// The follow-up statuses. A finding is not considered fixed merely because it was not seen again.
const (
	Mended     Fate = "mended"
	StillThere Fate = "still-there"
	TooEarly   Fate = "too-early"
	WasOver    Fate = "was-over" // resolved before the earlier report, and has not recurred
	IsNew      Fate = "new"
)
