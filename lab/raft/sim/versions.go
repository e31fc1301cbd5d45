package main

// A version is an OpenZiti release, with the differences that the simulator imitates.
type version struct {
	name          string
	messageFiles  []string // a name in a later file replaces the same name in an earlier one
	warningLevel  string
	isV2          bool // it logs its member list and its elections, and warns only once that it is uninitialized
	hasPeerDialer bool // it keeps a channel to every member, for which Raft only waits
	dropsRaftLog  bool // Raft's logger has a formatter that discards everything (controller/raft/hclog_adapter.go)
}

var versions = map[string]version{
	"1.6": {name: "v1.6.8", messageFiles: []string{"messages.txt"}, warningLevel: "warning"},
	"2.0": {
		name: "v2.0.3", messageFiles: []string{"messages.txt", "messages-2.0.txt"}, warningLevel: "warning", isV2: true,
	},
	"2.1": {
		name: "v2.1.0-pre2", messageFiles: []string{"messages.txt", "messages-2.0.txt", "messages-2.1.txt"},
		warningLevel: "warn", isV2: true, hasPeerDialer: true, dropsRaftLog: true,
	},
}

// release is the version that all controllers run.
var release version
