package effect

import (
	"slices"
	"strings"

	"zlog/internal/base/generic"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/dialreason"
	"zlog/internal/data/event/dialstep"
)

// A Capture is a value that zlog reads from the lines of an effect, or that a fact provides.
type Capture struct {
	Name string
	// Words has the vocabulary of each word of a constant value, in order. If Words is empty, any value is accepted.
	Words []Vocabulary
	// IsList is set if a value may have any number of words, all from the one vocabulary in Words.
	IsList bool
}

// A Vocabulary is the set of words that one position of a value accepts.
type Vocabulary struct {
	Words []string
	// IsOpen is set if zlog passes other words on to the diagnoses, so that a rule file can add a word by testing it.
	IsOpen bool
}

// Captures returns the captures that e accepts, including those that every effect accepts.
func (e Effect) Captures() []Capture {
	return slices.Concat(captures[e], AnyValue(unread[e]), common, ConnectionCaptures)
}

// ConnectionCaptures are read from any line that has capture.ConnectionType, with or without an effect.
// pack/shared/connection-state.yaml describes them.
var ConnectionCaptures = append(AnyValue("remote origin channel instance iteration"),
	OneOf(capture.ConnectionType, "authentication control-channel edge-router hosting link reported-link router"),
	OneOf("state", "up down failed removed cut"))

// common lists the captures that zlog reads from a line whatever its effect is.
var common = AnyValue("address endpoint error identityId last-status leader list member peer persists servers service")

// stages are the stages of a dial, in order.
var stages = strings.Join(generic.Map(dialstep.All, func(s dialstep.Step) string { return string(s) }), " ")

// reasons say why a dial failed at a stage.
var reasons = strings.Join(dialreason.All, " ")

// DialStep and DialWhy are the two words of a dial's "why", which the fact dial-fails provides separately.
var (
	DialStep = OneOf("step", stages)
	DialWhy  = Capture{Name: "why", Words: []Vocabulary{open(reasons)}}
)

// Action is what an operator's command asked of a cluster.
var Action = OneOf(capture.Action, "init add join promote demote remove transfer restore backup unknown")

// captures lists what each effect accepts besides the common captures. An effect that is absent accepts only those.
var captures = map[Effect][]Capture{
	BackendBroke: flags(capture.Reset),

	AddressesListed: AnyValue("addresses index"),
	AppendRejected:  AnyValue("next"),
	Applied:         AnyValue("index type"),
	ApplyFailed:     AnyValue("index"),
	BecameCandidate: AnyValue("self term"),
	BecameFollower:  AnyValue("self term"),
	BecameLeader:    AnyValue("self term"),
	ClusterID:       AnyValue("cluster"),
	Configured:      AnyValue("index"),
	ContactMissed:   AnyValue("elapsed"),
	ElectionWon:     AnyValue("term"),
	Founding:        AnyValue("id"),
	Leaderless:      AnyValue("elapsed"),
	LogShort:        AnyValue("last"),
	MembersChanged:  AnyValue("command"),
	ModelLoaded:     AnyValue("index"),
	ModelMigrated:   AnyValue("from"),
	ModelOpened:     AnyValue("to"),
	Named:           AnyValue("id"),
	OperationFailed: slices.Concat([]Capture{Action}, AnyValue("argument operation path typed-at via"),
		flags("direct forwarding misaddressed needless needs-leader no-cluster"),
		flags("pasted pending standalone uncommitted")),
	OperationRequested: {Action},
	OperationSucceeded: slices.Concat([]Capture{Action}, AnyValue("argument path typed-at"), flags("pasted")),
	ReadOnly:           AnyValue("local version"),
	RefusedCluster:     AnyValue("ours theirs"),
	Replicating:        AnyValue("suffrage"),
	RouterDeleted:      AnyValue("routerId"),
	RouterStarting:     AnyValue("pid release router-id version"),
	SnapshotApplied:    AnyValue("index"),
	Started:            AnyValue("id version"),
	Unreachable: append(AnyValue("caller error-name suffrage"),
		Capture{Name: "why", Words: []Vocabulary{open("awaited certificate name refused silent timeout")}}),

	Dial: append(AnyValue(`cause circuit client client-id conn destination egress from instance-id router server
		service-id socket to`),
		OneOf("at", string(dialstep.Client)+" "+stages),
		OneOf("went", "ok failed"),
		OneOf("event", "yes"),
		Capture{Name: "why", Words: []Vocabulary{closed(stages + " " + string(dialstep.Unsure)), open(reasons)}}),
	DialChange: append(AnyValue("by did entity kind local name router terminator version"),
		OneOf("anonymous", "yes"),
		OneOf("names-client", "yes"), // the name of the client that logged the line completes "did"
		Capture{Name: "touches", Words: []Vocabulary{open(stages + " " + reasons)}, IsList: true},
		Capture{Name: "makes", Words: []Vocabulary{open(reasons), open(reasons)}}),
	DialName: append(
		AnyValue(`addresses client egress ingress own-identity ports router router-host router-id server service-id
			terminator`),
		OneOf("self", "client router"),
		OneOf("role", "client"),
		OneOf("sees", "yes no"),
		OneOf("login", "refused unreachable"),
		Capture{Name: "identity-file"},
		Capture{Name: "tie"},
		Capture{Name: "tie-issuer"},
		OneOf("identity-state", "enrolling authenticated failing off"),
		OneOf("starts", "yes"),
		OneOf("hosts", "yes"),
		OneOf("did", "reconfigure"),
		OneOf("barred", "yes")),
}

// unread lists the captures that built-in signatures take, or took, although neither zlog nor a rule reads them. They
// are accepted so that a copy of such a signature causes no warning.
var unread = map[Effect]string{
	ApplyFailed:     "cmdType",
	ConnectionBroke: "channelId channelType",
	Crashed:         "crash signal",
	Dial:            "binding",
	DialName:        "ends",
	LinesDropped:    "debug drain_errors info since trace",
	LogShort:        "previous",
	Panicked:        "cause nodeId",
}

// AnyValue returns a capture that accepts any value for each of the space-separated names.
func AnyValue(names string) []Capture {
	var list []Capture
	for name := range strings.FieldsSeq(names) {
		list = append(list, Capture{Name: name})
	}
	return list
}

// OneOf returns a capture that accepts exactly one of the space-separated words.
func OneOf(name, words string) Capture {
	return Capture{Name: name, Words: []Vocabulary{closed(words)}}
}

// flags returns a capture that is "yes" or empty for each of the space-separated names.
func flags(names string) []Capture {
	var list []Capture
	for name := range strings.FieldsSeq(names) {
		list = append(list, OneOf(name, "yes"))
	}
	return list
}

func closed(words string) Vocabulary { return Vocabulary{Words: strings.Fields(words)} }

func open(words string) Vocabulary { return Vocabulary{Words: strings.Fields(words), IsOpen: true} }
