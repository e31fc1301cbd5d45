package diagnosis

// FollowUpSchema names the version of the JSON form of a FollowUp.
const FollowUpSchema = "zlog.followup/v1"

// FollowUp says what became of the findings of an earlier report.
type FollowUp struct {
	Schema   string    `json:"schema"`
	Earlier  Time      `json:"earlier"` // when the earlier report's logs end
	Until    Time      `json:"until"`   // when the later logs do
	Findings []Outcome `json:"findings"`
	New      []Outcome `json:"new"` // what was not there before
}

// Outcome is one finding, and what later logs say of it.
type Outcome struct {
	ID    string    `json:"id"`
	Title string    `json:"title"`
	Nodes []string  `json:"nodes"`
	Fate  Fate      `json:"fate"`
	Line  *Evidence `json:"line,omitempty"` // that proves it
	Wait  string    `json:"wait,omitempty"` // what would tell, if it is too early to say
}

// Fate is what became of a finding.
type Fate string

// The fates. That something was not seen again is no proof that it is mended.
const (
	Mended     Fate = "mended"
	StillThere Fate = "still-there"
	TooEarly   Fate = "too-early"
	WasOver    Fate = "was-over" // before the earlier report, and it did not come back
	IsNew      Fate = "new"
)
