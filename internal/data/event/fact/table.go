package fact

import (
	"slices"
	"strings"

	"zlog/internal/data/event/effect"
)

// The captures that several facts share.
var (
	exit       = oneOf("how", "clean panic crash aborted snapshot none log-end unseen")
	succession = slices.Concat(values("term leader from"),
		oneOf("how", "stepped-down stopped gone newer log-end unseen"))
	disruption = slices.Concat(values("trouble for"), oneOf("over", "yes no"))
	shortfall  = slices.Concat(
		values("voters gone need refused address members unreachable hung start start-first start-later spare"),
		values("exited removed"),
		oneOf("one-sided", "yes"), oneOf("merely-stopped", "yes"), oneOf("all-stopped", "yes"),
		oneOf("too-few-voters", "yes"))
	seat = slices.Concat(values("member old other"), oneOf("voter", "true false"),
		oneOf("non-voter", "yes"), oneOf("leads", "yes"), oneOf("irreplaceable", "yes"),
		values("displaced stored"), oneOf("several", "yes"))
	linkOutages = slices.Concat(values("from to times since until for cut"), oneOf("now", "yes no"))
)

// The facts. "go test ./e2e -run Docs -update" copies this table to docs/design/facts.md.
var (
	Restart = declare("restart", "A process exited and another started", exit, values("away id"))

	Returned = declare("returned", "A router restarted cleanly", values("away"))

	Killed = declare("killed", "A process exited without logging a shutdown", exit, values("away id"))

	RestartLoop = declare("restart-loop", "Three panics or silent exits in ten minutes", exit,
		values("times away id error"), oneOf("fatal", "yes"))

	SilentLoop = declare("silent-loop", "A router or client keeps exiting silently",
		values("times"), oneOf("spread", "yes"))

	StayedUp = declare("stayed-up", "A later process works")

	StayedDown = declare("stayed-down", "The log ends with an exit, and nothing shows a restart", exit,
		values("id"))

	CameUp = declare("came-up", "A controller started, and works", values("id for"))

	StartStuck = declare("start-stuck",
		"A process never opened its storage, which another with its ID holds", values("id"))

	Leader = declare("leader", "A node became the leader", values("term leader"))

	LeaderChanged = declare("leader-changed", "The leader changed", succession)

	LeaderMoved = declare("leader-moved", "Leadership was transferred on request", succession)

	LeaderHandedOver = declare("leader-handed-over", "The previous leader shut down cleanly", succession)

	Failover = declare("failover", "The previous leader was lost", succession)

	Flapping = declare("flapping", "Three unplanned leader changes in ten minutes", values("times every"))

	NoLeader = declare("no-leader", "A node had no leader, and there was none", values("for voters"))

	ShutOut = declare("shut-out", "A node had no leader, although there was one", values("for voters"))

	LeaderFound = declare("leader-found", "A node had a leader again")

	QuorumLost = declare("quorum-lost", "Too many voters were down to elect a leader", disruption, shortfall)

	QuorumUnreachable = declare("quorum-unreachable",
		"Too many voters were missing, and some are not known to have been down", disruption, shortfall)

	ElectionsFailed = declare("elections-failed",
		"Enough voters ran, but elected no leader for two minutes", disruption,
		values("voters need candidates away"))

	Partition = declare("partition", "Running voters could not reach each other", disruption,
		values("members others member member-address peer address"), oneOf("scope", "one all inbound"),
		oneOf("leader", "yes no unknown"))

	MemberAway = declare("member-away", "A member was missing while the others carried on", disruption,
		values("member id address witness start unreachable"),
		oneOf("state", "unknown running stalled stopped crashed exited down unreachable"),
		oneOf("suffrage", "voter non-voter"), oneOf("logged", "yes no"), oneOf("leader", "yes no"),
		oneOf("removed", "yes no"))

	Recovered = declare("recovered", "A trouble ended, or leadership stopped flapping", values("trouble"))

	LinkDown = declare("link-down", "Two members were disconnected for at least five seconds",
		values("peer address for"), oneOf("why", "refused timeout other"),
		oneOf("peer-state", "up down unseen"), oneOf("scope", "one all"))

	LinkUp = declare("link-up", "Two members reconnected", values("peer address"))

	DialedWhileDown = declare("dialed-while-down", "Dials failed while the peer's own log shows it down",
		values("peer address"))

	Frozen = declare("frozen", "A node stalled while its peers missed it, then resumed", values("for"))

	SameID = declare("same-id", "Two processes with one ID ran concurrently", values("id other old new"))

	MemberReplaced = declare("member-replaced",
		"An ID was added at a new address while the old one was in use", values("member old new"))

	AddressChanged = declare("address-changed", "A member returned at another address", disruption, seat,
		values("new leader"))

	AddressLeft = declare("address-left", "A running member no longer listens at its address",
		disruption, seat)

	HistoryConflict = declare("history-conflict", "Peers applied different commands at one index",
		values("index other"))

	ApplyDisagreement = declare("apply-disagreement",
		"An entry failed on one node and succeeded on another", values("index other error"))

	ApplyUncompared = declare("apply-uncompared",
		"An entry failed on a member, and no log shows how it went on the others", values("index error"))

	Initialized = declare("initialized", "A controller started empty and bootstrapped a new network",
		oneOf("replaced", "network setup"), values("holders"))

	DatabaseEmptied = declare("database-emptied",
		"A standalone controller created a database in place of an earlier one",
		oneOf("replaced", "network unknown"))

	AwaitsData = declare("awaits-data", "A removed member was reset, and has not been added again")

	BlankAgain = declare("blank-again", "A node that had Raft state started without it", values("id"),
		oneOf("removal", "none unseen"))

	JoinedEmpty = declare("joined-empty",
		"A controller started empty and then received a leader's entries", values("member id address former"))

	IndexAhead = declare("index-ahead",
		"A restored database has a higher Raft index than any entry that its node applied",
		values("index applied"))

	IndexPassed = declare("index-passed", "A node whose index was ahead applied an entry again")

	RolledBack = declare("rolled-back", "A node's Raft log ends before an index that it had applied",
		values("last had"))

	VersionChanged = declare("version-changed", "A node started with another version, or migrated its database",
		values("from to kind path"), oneOf("direction", "upgraded downgraded"),
		oneOf("migrated", "yes"), oneOf("left-raft", "yes"))

	VersionsDiffer = declare("versions-differ", "Nodes ran different versions concurrently",
		values("version other other-version"), oneOf("over", "yes no unknown"))

	ClockSkew = declare("clock-skew", "A clock is off by more than two seconds, or jumped",
		values("offset pairs line"))

	RemovedRunning = declare("removed-running", "A removed member kept running for at least 30 seconds",
		disruption, values("id address"))

	NeverMet = declare("never-met",
		"A controller bootstrapped a cluster and stayed alone, while the other logs are from another cluster",
		values("others"))

	OperationFailed = declare("operation-failed", "A cluster command failed, once or several times for one subject",
		[]effect.Capture{effect.Action}, oneOf("outcome", "open succeeded superseded abandoned needless unknown"),
		values("error attempts subject id address argument corrected path ran-on dialer target dialed leader"),
		values("waiting waiting-address live-cluster separate-from"),
		oneOf("adding", "yes"), oneOf("promotion", "yes"), oneOf("newcomer", "yes"),
		oneOf("uninitialized", "yes"), oneOf("no-cluster", "yes"), oneOf("uncommitted", "yes"), oneOf("voter", "yes"),
		oneOf("pasted", "yes"), oneOf("standalone", "yes"), oneOf("needs-leader", "yes"), oneOf("unanswered", "yes"))

	OperationSucceeded = declare("operation-succeeded", "The goal of a cluster command was reached",
		[]effect.Capture{effect.Action}, values("subject"))

	TookPart = declare("took-part", "A node was in a cluster at some time",
		oneOf("how", "led followed replicated applied"))

	DialFails = declare("dial-fails", "Dials to a service fail",
		[]effect.Capture{effect.DialStep, effect.DialWhy},
		values("service services service-count subject since failed dials whom cause changed"),
		values("client ingress router from to egress host server other stopped lost withdrawn unanswered"))

	ConnectionLimit = declare("connection-limit", "Five connections to one peer ended after the same time",
		values("subject peer for times"), oneOf("connection-type", "raft control-channel link edge-router"),
		oneOf("peer-ran", "yes"), oneOf("harmful", "yes"))

	ConnectionLimitLifted = declare("connection-limit-lifted", "Such a connection then lasted twice as long",
		values("subject"))

	LinkUnsteady = declare("link-unsteady", "A router link repeatedly drops and recovers", linkOutages)

	LinkLost = declare("link-lost", "A router link was down for more than a minute", linkOutages,
		values("links first last"), oneOf("overlaps", "yes"))

	RoutersRemoved = declare("routers-removed", "A tunneler's last edge router left its list", values("routers"))

	ServiceNotOffered = declare("service-not-offered",
		"A client does not receive a service that others use", values("client service one gets"))
)

// PerDial lists the captures of its decisive lines that DialFails omits, because they describe one dial or one line.
// It has all their other captures.
var PerDial = strings.Fields("at went circuit conn socket service-id client-id peer event")
