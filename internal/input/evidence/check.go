package evidence

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"time"

	"zlog/internal/base/logic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/inventory"
)

// Check names a check. It is also the name of the fact that a failure produces, and the ID of the diagnosis in the
// pack that describes it.
type Check string

// The checks, in the order in which failures of equal severity are reported.
const (
	SelfBootstrap        Check = "joining-controller-bootstraps-itself"
	SeparateClusters     Check = "member-lists-show-separate-clusters"
	SectionIgnored       Check = "cluster-section-ignored"
	SettingMissing       Check = "cluster-setting-missing"
	APIAddress           Check = "edge-api-address-not-bound"
	DuplicateID          Check = "controllers-share-id"
	Expired              Check = "certificate-file-expired"
	NotYetValid          Check = "certificate-file-not-yet-valid"
	SPIFFEID             Check = "certificate-file-spiffe-id-invalid"
	Untrusted            Check = "certificate-chain-untrusted"
	HostNotInSANs        Check = "advertised-host-not-in-sans"
	Fingerprint          Check = "router-fingerprint-differs"
	NoLeader             Check = "member-list-has-no-leader"
	MixedVersions        Check = "member-list-has-mixed-versions"
	VoterDisconnected    Check = "voter-not-connected"
	OfflineRouters       Check = "terminators-on-offline-routers"
	AllRoutersOffline    Check = "listed-routers-all-offline"
	NoTerminatorListed   Check = "listed-service-has-no-terminators"
	InvalidTerminator    Check = "terminator-fails-validation"
	NoAccess             Check = "policies-grant-no-access"
	NoCommonRouter       Check = "policies-assign-no-common-router"
	CommonRoutersOffline Check = "common-edge-routers-offline"
	TrustDomains         Check = "trust-domains-differ"

	IdentityDisabled   Check = "client-identity-turned-off"
	LoginPending       Check = "client-awaits-external-login"
	MFAPending         Check = "client-awaits-mfa"
	NotAuthenticated   Check = "client-has-no-api-session"
	PostureFailing     Check = "client-fails-posture-check"
	NoRouterConnected  Check = "client-has-no-router-connected"
	RouterDisconnected Check = "client-has-router-disconnected"
	RouteTaken         Check = "client-route-taken"
)

// CheckNames lists the name of every check. A failed check produces a fact of the same name, which diagnoses can match.
var CheckNames = []string{
	string(SelfBootstrap), string(SeparateClusters), string(SectionIgnored), string(SettingMissing), string(APIAddress),
	string(DuplicateID), string(Expired), string(NotYetValid), string(SPIFFEID), string(Untrusted),
	string(HostNotInSANs), string(Fingerprint), string(NoLeader), string(MixedVersions), string(VoterDisconnected),
	string(OfflineRouters), string(AllRoutersOffline), string(NoTerminatorListed), string(InvalidTerminator),
	string(NoAccess), string(NoCommonRouter), string(CommonRoutersOffline),
	string(TrustDomains),
	string(IdentityDisabled), string(LoginPending), string(MFAPending), string(NotAuthenticated),
	string(PostureFailing), string(NoRouterConnected), string(RouterDisconnected), string(RouteTaken),
}

// Logs is what the checks need to know about the logs of the same run. The zero value means that there are none.
type Logs struct {
	Inventory *inventory.Inventory // nil if there are no logs
	Nodes     []diagnosis.Node
	End       time.Time // the last timestamp that has a date

	// Joining holds the names, IDs or addresses of controllers that had their own cluster when they were added.
	Joining []string
	// HasLeader and Writable report that the logs end with a leader, and with read-only mode lifted.
	HasLeader, Writable bool
	// DeniedByPosture holds the names of the services to which a posture check denied a dial.
	DeniedByPosture map[string]bool
}

// Outcome is the result of one check for one subject.
type Outcome struct {
	Check  Check
	Failed bool
	Nodes  []string            // the nodes at fault, or those that passed
	Values []event.Field       // for the text in the pack
	Lists  map[string][]string // the nodes behind the values on which steps are run
	Cited  []Citation
	// Mentions are the names, IDs and hosts by which a log line would refer to the subject.
	Mentions []string
	Version  string // of the first node, if known
}

// Citation is a line of evidence. Text is built from the parsed values, never copied from the file.
type Citation struct {
	Position
	Kind Kind
	Node string
	Text string
}

// Report holds the outcomes of all checks.
type Report struct {
	Outcomes []Outcome
	Nodes    []*Node
	Skipped  []Skip
	State    *LiveNetwork // what the output of the ziti CLI shows
	Expiries []Expiry
	// Subjects has the names in the rows that a skip is about, possibly repeated.
	Subjects map[Skip][]string

	// Time is when certificate dates were judged. TimeSource is "logs", "collection" or "clock".
	Time       time.Time
	TimeSource string

	set     *Set
	logs    Logs
	index   index
	clients []clientResult
}

// Node is a controller or router whose configuration was provided.
type Node struct {
	*Config
	Name    string // the name of its log's node, if there is one
	ID      string // empty if its certificates were not provided
	Version string // empty if unknown

	order int // its index in Report.Nodes
}

// Check runs every check for which there is input. It calls now for the reference time only if neither the logs nor a
// "zlog collect" manifest has a timestamp.
func (s *Set) Check(logs Logs, now func() time.Time) *Report {
	s.resolveFileRelations()
	r := &Report{set: s, logs: logs, Time: logs.End, TimeSource: "logs", Skipped: slices.Clone(s.skipped)}

	if collected := s.latestCollectionTime(); !collected.IsZero() && !collected.Before(r.Time) {
		r.Time = collected
		r.TimeSource = "collection"
	}
	if r.Time.IsZero() && (len(s.certificates) > 0 || len(s.configs) > 0) {
		r.Time = now()
		r.TimeSource = "clock"
	}

	r.State = newState(s, logs.Inventory)
	r.indexMembersAndLogs()
	r.identifyNodes()
	r.indexNodes()

	r.checkMemberLists()
	for _, n := range r.Nodes {
		r.checkConfig(n)
		r.checkCertificates(n)
	}
	r.checkSelfBootstrap()
	r.checkUnreferencedLeafDates()
	r.checkDuplicateIDs()
	r.checkTrust()
	r.checkTrustWithoutConfigs()
	r.checkTrustDomains()
	r.checkFingerprints()
	r.checkOfflineTerminators()
	r.checkAllRoutersOffline()
	r.checkValidations()
	r.checkAdvice()
	r.checkEmptyTerminatorLists()
	r.checkClients()

	r.skipIncompleteLists()
	r.skipWhatNeedsLogs()

	slices.SortStableFunc(r.Outcomes, func(a, b Outcome) int {
		return slices.Index(CheckNames, string(a.Check)) - slices.Index(CheckNames, string(b.Check))
	})
	return r
}

// RanAnyCheck reports whether any check ran. Those on lists and clients have an outcome only if they fail.
func (r *Report) RanAnyCheck() bool {
	n := r.State
	hasOnlineRouter := n.whole(routerEntity) != nil && n.AnyRouterOnline().Truth == logic.Yes
	// Only a list of terminators shows whether an offline router matters.
	routersWork := hasOnlineRouter && (len(r.offlineRouters()) == 0 || len(n.ofService) > 0)
	linksWork := n.whole(linkEntity) != nil && len(n.links) > 0
	return routersWork || linksWork || n.whole(validationEntity) != nil || len(r.clients)+len(r.set.clients) > 0 ||
		len(r.Outcomes) > 0
}

// Fact converts a failed outcome to a fact that diagnoses can match. The fact's only evidence is a synthetic line of
// the outcome's name=value pairs, so that the conditions of remediation steps can test them.
func (o *Outcome) Fact() *event.Match {
	values := &event.Match{Node: o.Nodes[0], Count: 1}
	for _, v := range o.Values {
		values.Text += v.Key + "=" + v.Value + " "
	}
	return &event.Match{
		Signature: "fact:" + string(o.Check), Node: o.Nodes[0], Captures: o.Values, Lists: o.Lists, Count: 1,
		Because: []*event.Match{values},
	}
}

// identifyNodes names the node of each configuration and finds its version.
func (r *Report) identifyNodes() {
	uses := map[string]int{}
	for _, c := range r.set.configs {
		n := &Node{Config: c, ID: c.id(), Version: c.Version}
		n.Name = cmp.Or(c.Node, defaultName(c))
		uses[n.Name]++
		r.Nodes = append(r.Nodes, n)
	}

	for _, n := range r.Nodes {
		if uses[n.Name] > 1 && n.Config.Node == "" {
			n.Name = cmp.Or(n.object, n.Source)
		}
		if logged := r.findLoggedNode(n); logged != nil {
			n.Name = logged.Name
			n.Version = cmp.Or(n.Version, logged.Version)
		}
		n.Version = cmp.Or(n.Version, r.membershipOf(n).version)
	}
}

func defaultName(c *Config) string {
	name := stem(c.Source)
	if !genericName().MatchString(name) && name != "-" {
		return name
	}

	id := c.id()
	if c.Kind == diagnosis.Router { // a router's ID is random
		id = ""
	}
	if dir := path.Base(dirOf(c.Source)); dir != "." && !genericName().MatchString(dir) {
		name = dir
	}
	return cmp.Or(id, firstLabel(c.host()), name)
}

// findLoggedNode returns the node in the logs that a configuration belongs to, or nil.
func (r *Report) findLoggedNode(n *Node) *diagnosis.Node {
	find := func(names []string, also func(*diagnosis.Node) bool) *diagnosis.Node {
		return uniqueMatch(r.loggedNodes(names), func(l *diagnosis.Node) bool {
			kindFits := l.Kind == n.Kind || l.Kind == diagnosis.UnknownKind
			return kindFits && (also == nil || also(l))
		})
	}

	inv := r.logs.Inventory
	dir := dirOf(n.Source)
	logged := cmp.Or(
		find(inv.At(n.Advertise.Value), nil),
		find([]string{inv.NodeName(n.Name)}, nil),
		find(r.index.logsAt[logPlace{dir, stem(n.Source)}], nil),
		find(inv.WithID(n.ID), func(l *diagnosis.Node) bool { return l.Address == "" }))
	if logged != nil || r.set.configIn(dir) != n.Config {
		return logged
	}

	// One configuration and one log in a directory belong together, unless they contradict each other.
	unnamed := r.set.inCollection(n.Source) || genericName().MatchString(stem(n.Source))
	return find(r.index.logsAt[logPlace{dir: dir}], func(l *diagnosis.Node) bool {
		idFits := l.ID == "" || n.ID == "" || l.ID == n.ID
		addressUnknown := l.Address == "" || n.Advertise.host() == ""
		return idFits && addressUnknown && slices.ContainsFunc(l.Sources, func(s string) bool {
			return dirOf(s) == dir && (unnamed || genericName().MatchString(stem(s)))
		})
	})
}

// HasNameOrAddress reports whether name is the node's name, ID or advertised address.
func (n *Node) HasNameOrAddress(name string) bool {
	if name == "" {
		return false
	}
	return name == n.Name || name == n.ID || name == n.Advertise.Value
}

// newOutcome returns a new Outcome of check for n, with the given citations. It counts as passed until fail is called.
func (n *Node) newOutcome(check Check, cited ...Citation) Outcome {
	o := Outcome{Check: check, Nodes: []string{n.Name}, Cited: cited, Version: n.Version}
	o.Mentions = []string{n.ID, n.host()}
	o.addValues("node", n.Name, "kind", string(n.Kind), "config", baseName(n.Source), "id", n.ID)
	return o
}

func (n *Node) cite(s Setting) Citation {
	return Citation{Position{n.Source, s.Line}, KindConfig, n.Name, s.Key + ": " + s.Value}
}

// addValues adds values, given as alternating names and values.
func (o *Outcome) addValues(pairs ...string) {
	for i := 0; i+1 < len(pairs); i += 2 {
		o.Values = append(o.Values, event.Field{Key: pairs[i], Value: pairs[i+1]})
	}
}

// fail marks the outcome as failed and adds values.
func (o *Outcome) fail(pairs ...string) {
	o.Failed = true
	o.addValues(pairs...)
}

func (r *Report) add(o Outcome) { r.Outcomes = append(r.Outcomes, o) }

// majorMinorNumber returns the major and minor version as one comparable number, such as 104 for v1.4.2. It returns 0
// for an unknown version and for local builds, which report v0.0.0.
func majorMinorNumber(version string) int {
	var major, minor int
	if len(version) > 0 && version[0] == 'v' {
		version = version[1:]
	}
	if _, err := fmt.Sscanf(version, "%d.%d", &major, &minor); err != nil {
		return 0
	}
	return major*100 + minor
}
