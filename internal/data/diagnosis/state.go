package diagnosis

// NodeState is what the logs show about a node at a given time.
type NodeState struct {
	Node      string `json:"node" text:"node"`
	Kind      Kind   `json:"kind"`
	Raft      bool   `json:"raft"` // the node runs Raft; Term, Voter and Index apply only if it does
	ID        string `json:"id" text:"log"`
	Address   string `json:"address" text:"log"`
	Version   string `json:"version" text:"log"`
	ClusterID string `json:"cluster_id" text:"log"`
	// Role is leader, follower, candidate, waiting, starting, running, stopped, gone or unknown.
	Role      string `json:"role" text:"fixed"`
	Term      string `json:"term" text:"log"`    // the latest in its log; "" if there is none
	Voter     string `json:"voter" text:"fixed"` // yes, no, unknown
	Index     uint64 `json:"index"`              // the last Raft index it is known to have applied; 0 if there is none
	Certainty string `json:"sure" text:"fixed"`  // known (from its own log), inferred (from other logs), unknown
	Why       string `json:"why" text:"prose"`   // the basis for Role
	Links     []Link `json:"links"`              // its connections, according to its own log
	Since     Time   `json:"since"`              // when it assumed the role
	Source    string `json:"source" text:"file"` // the line that shows the role
	Line      int    `json:"line"`

	CrashLoop *CrashLoop     `json:"crash_loop,omitempty"` // set while it is in one
	Incidents []IncidentSpan `json:"incidents,omitempty"`  // those that it is involved in at that time
}

// RoleName returns Role as it is shown to users.
func (s *NodeState) RoleName() string {
	switch {
	case s.Role == "gone" && s.CrashLoop != nil:
		return "crash loop"
	case s.Role == "gone":
		return "down"
	case s.Role == "waiting":
		return "uninitialized"
	}
	return s.Role
}

// Link is the state of one of a node's connections.
type Link struct {
	Kind LinkKind `json:"kind"`
	Peer string   `json:"peer" text:"node"` // the node or service at the other end; "" if the log does not name it
	Up   string   `json:"up" text:"fixed"`  // yes, no, unknown
	Why  string   `json:"why" text:"prose"`

	// Lost is when it went down, if it has not been seen up since. Up is then no, or unknown if it may have recovered.
	Lost Time `json:"lost,omitzero"`
	// Incident is the finding that accounts for the loss, or that casts doubt on a hosted service.
	Incident FindingID `json:"incident,omitempty"`
}

// LinkKind is the type of a connection.
type LinkKind string

// The kinds of link.
const (
	RaftPeer       LinkKind = "raft"            // between two controllers
	ControlChannel LinkKind = "control-channel" // between a router and a controller
	RouterLink     LinkKind = "link"            // between two routers
	EdgeRouter     LinkKind = "edge-router"     // from a tunneler or SDK to a router
	Authentication LinkKind = "authentication"  // of a tunneler or SDK
	HostedService  LinkKind = "hosting"         // Peer is the service
)

// Describe returns the connection and its state as a phrase, such as "link to er-1 down".
func (l Link) Describe() string {
	up := l.Up == "yes"
	to := ""
	if l.Peer != "" {
		to = " to " + l.Peer
	}
	state := map[string]string{"yes": " up", "no": " down", "unknown": " unknown"}[l.Up]

	switch {
	case l.Kind == Authentication && up:
		return "authenticated"
	case l.Kind == Authentication && l.Up == "unknown":
		return "authentication unknown"
	case l.Kind == Authentication:
		return "API access failing"
	case l.Kind == HostedService && up:
		return "hosting " + l.Peer
	case l.Kind == HostedService && l.Up == "unknown":
		return "hosting of " + l.Peer + " unknown"
	case l.Kind == HostedService:
		return "not hosting " + l.Peer
	case l.Kind == ControlChannel:
		return "control channel" + to + state
	case l.Kind == RouterLink:
		return "link" + to + state
	case l.Kind == EdgeRouter:
		return "connection to " + WithRole("edge router", l.Peer) + state
	}
	return "connection" + to + state
}
