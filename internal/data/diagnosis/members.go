package diagnosis

// A MemberTable is the state of a Raft cluster at one moment.
type MemberTable struct {
	At      Time     `json:"at"`
	Members []Member `json:"members"`
	// Listed is set if a log lists the members. Otherwise they are those that single lines show, and there may be more.
	Listed    bool   `json:"listed"`
	Voters    int    `json:"voters"`                       // 0 unless Listed
	Quorum    int    `json:"quorum"`                       // 0 unless Listed
	Leader    string `json:"leader,omitempty" text:"node"` // empty if there is none, or no log names it
	LastWrite Time   `json:"last_write,omitzero"`          // when any member last applied a Raft entry
	// BeforeShutdown is set if a member that is running in the table was stopped before the logs end.
	BeforeShutdown bool `json:"before_shutdown,omitempty"`
}

// A Member is one row of a MemberTable.
type Member struct {
	Name     string      `json:"name" text:"node"`
	Address  string      `json:"address" text:"log"`
	Suffrage Suffrage    `json:"suffrage"`
	State    MemberState `json:"state"`
	Since    Time        `json:"since,omitzero"`
	// SinceAtLeast is set if the member was already missing when the log that misses it begins.
	SinceAtLeast bool `json:"since_at_least,omitempty"`
	// LastSeen is the last sign of life, if nothing proves State at the time of the table.
	LastSeen      Time   `json:"last_seen,omitzero"`
	Logged        bool   `json:"logged"`         // its own log was provided
	MayBeLogged   bool   `json:"-" clone:"keep"` // a log that shows no Raft ID may be its own
	Leaderless    bool   `json:"leaderless,omitempty"`
	Uninitialized bool   `json:"uninitialized,omitempty"`
	NewAddress    string `json:"new_address,omitempty" text:"log"` // where it runs, if that is not Address
	// UnreachableFrom lists the members that fail to reach it although it is running.
	UnreachableFrom []string   `json:"unreachable_from,omitempty" text:"node"`
	CrashLoop       *CrashLoop `json:"crash_loop,omitempty"`
}

// A CrashLoop is a series of processes of one node that each exited without a shutdown. It describes the whole loop,
// even at a moment in its middle.
type CrashLoop struct {
	Since  Time   `json:"since"` // the first crash
	Last   Time   `json:"last"`
	Count  int    `json:"count"`
	Reason string `json:"reason,omitempty" text:"log"` // the error of the last crash, as logged
}

// Suffrage tells whether a member votes. It is empty if the logs do not show that.
type Suffrage string

// The known suffrages.
const (
	Voter    Suffrage = "voter"
	NonVoter Suffrage = "non-voter"
)

// MemberState is what the logs show about the process of a member, or of any other node.
type MemberState string

// The states. A member that does not answer is never MemberRunning, unless some log proves that it runs.
const (
	MemberUnknown  MemberState = "unknown"
	MemberRunning  MemberState = "running"
	MemberStalled  MemberState = "stalled"     // it logged nothing and answered nothing, and resumed later
	MemberStopped  MemberState = "stopped"     // it logged a shutdown
	MemberCrashed  MemberState = "crashed"     // it exited without one
	MemberExited   MemberState = "exited"      // it exited to load a snapshot
	MemberRefusing MemberState = "down"        // its port refuses connections, and no log of its own shows why
	MemberSilent   MemberState = "unreachable" // connections to it fail in any other way
)

// IsDown reports whether the process is known not to run, so that starting it is the remedy.
func (s MemberState) IsDown() bool {
	return s == MemberStopped || s == MemberCrashed || s == MemberExited || s == MemberRefusing
}

// IsAway reports whether the member is known to take no part in the cluster.
func (s MemberState) IsAway() bool { return s != MemberRunning && s != MemberUnknown }

// A Membership is the state of one cluster at the end of the logs, and the changes that led to it.
type Membership struct {
	Cluster string             `json:"cluster,omitempty" text:"node,key"` // a name in Result.Clusters
	Table   MemberTable        `json:"table"`
	Changes []MembershipChange `json:"changes"`
}

// A MembershipChange is something that an operator did to the members of a cluster.
type MembershipChange struct {
	Time     Time       `json:"time"`
	Kind     ChangeKind `json:"kind"`
	Member   string     `json:"member" text:"node"`
	Suffrage Suffrage   `json:"suffrage,omitempty"`           // after the change
	Address  string     `json:"address,omitempty" text:"log"` // after the change
}

// ChangeKind is the type of a MembershipChange.
type ChangeKind string

// The kinds of change.
const (
	Joined   ChangeKind = "joined"
	Removed  ChangeKind = "removed"
	Moved    ChangeKind = "moved"
	Promoted ChangeKind = "promoted"
	Demoted  ChangeKind = "demoted"
)
