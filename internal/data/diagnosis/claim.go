package diagnosis

import "slices"

// A Claim is a lasting fault that a finding asserts about nodes. It holds until a line refutes it, and only
// package status says which line does.
type Claim struct {
	Kind ClaimKind `json:"kind"`
	// Nodes has one node or, for SeparateData, one of each side. A controller without a log is given by its ID or
	// address, and one that no line identifies is left out.
	Nodes []string `json:"nodes,omitempty" text:"node"`

	// For Rejected, the connections that failed: those to the controller, and those from it.
	Inbound  bool `json:"inbound,omitempty"`
	Outbound bool `json:"outbound,omitempty"`
	// For SeparateData, the ID of the other side's cluster, if the sides reject each other for their cluster IDs.
	ClusterID string `json:"cluster_id,omitempty" text:"id"`
	// For Unreachable, the controller whose dials failed.
	Dialer string `json:"dialer,omitempty" text:"node"`
	// For MissingEntries and DropsWrites, the Raft index that the controller has to reach, if that is known.
	Index uint64 `json:"index,omitempty"`
}

// UnknownClusterID is the ClusterID of a claim from a report that did not save one.
const UnknownClusterID = "unknown"

// A ClaimKind is what is wrong with a node. All but LockedOut are about controllers.
type ClaimKind string

// The kinds of claim.
const (
	CannotStart    ClaimKind = "cannot-start"    // its process exited, for a reason other than its data
	KeepsExiting   ClaimKind = "keeps-exiting"   // its processes exit soon after they have started
	CannotServe    ClaimKind = "cannot-serve"    // it cannot open or read its data
	CorruptData    ClaimKind = "corrupt-data"    // it found damage in its data that does not keep it from starting
	CannotWrite    ClaimKind = "cannot-write"    // it cannot store changes
	Rejected       ClaimKind = "rejected"        // new connections between it and its peers fail
	Unreachable    ClaimKind = "unreachable"     // a peer has no connection to it
	SharedID       ClaimKind = "shared-id"       // a second controller uses its ID
	NoData         ClaimKind = "no-data"         // it runs without the network's data
	MissingEntries ClaimKind = "missing-entries" // it has lost Raft entries that a leader can send again
	DropsWrites    ClaimKind = "drops-writes"    // its database is ahead of the Raft log, so it skips new entries
	WrongData      ClaimKind = "wrong-data"      // its data is damaged or incomplete, although it may serve
	DoubtfulData   ClaimKind = "doubtful-data"   // its data may be wrong, which the logs cannot settle
	SeparateData   ClaimKind = "separate-data"   // two controllers have different data, and either may be kept
	LockedOut      ClaimKind = "locked-out"      // a router has no certificate with which it can connect
)

// ClaimKinds lists every kind.
var ClaimKinds = []ClaimKind{
	CannotStart, KeepsExiting, CannotServe, CorruptData, CannotWrite, Rejected, Unreachable, SharedID, NoData,
	MissingEntries, DropsWrites, WrongData, DoubtfulData, SeparateData, LockedOut,
}

// Fits reports whether a node of some kind, which may be unknown, can have the fault.
func (k ClaimKind) Fits(node Kind) bool {
	if node == "" || node == UnknownKind {
		return true
	}
	if k == LockedOut {
		return node == Router
	}
	return node == Controller
}

// IsAboutData reports whether the fault is in stored data, so that it outlasts restarts and need not log anything.
func (k ClaimKind) IsAboutData() bool {
	return k.IsLoss() ||
		slices.Contains([]ClaimKind{CorruptData, DropsWrites, WrongData, DoubtfulData, SeparateData}, k)
}

// IsLoss reports whether the controller started without data that it once had.
func (k ClaimKind) IsLoss() bool { return k == NoData || k == MissingEntries }

// IsSeenByPeers reports whether the fault is logged by other controllers than the one that has it.
func (k ClaimKind) IsSeenByPeers() bool { return k == Rejected || k == Unreachable || k == SharedID }

// EndsWithSuccess reports whether the fault is also over once the operation that failed succeeds. A controller opens
// an empty database, and applies changes to a damaged one, without having been repaired.
func (k ClaimKind) EndsWithSuccess() bool { return !k.IsAboutData() && k != CannotServe }

// EndsWithReset reports whether giving the controller other data can be the repair.
func (k ClaimKind) EndsWithReset() bool {
	return k.IsAboutData() || k == CannotServe || k == CannotWrite || k == KeepsExiting
}

// IsAboutData is that of the claim's kind.
func (c Claim) IsAboutData() bool { return c.Kind.IsAboutData() }
