package diagnosis

import (
	"strings"
	"time"
)

// A Stream is a run of the lines in a source that one program wrote on one host, in order of time. A source is only a
// container: it may hold many streams, and the log of a node may consist of streams in many sources. Streams are not
// part of a report, but follow mode saves them.
type Stream struct {
	ID      string `json:"id"`                // unique in its source; see StreamHost
	Host    string `json:"host,omitempty"`    // the host, container or pod that its lines name
	File    string `json:"file,omitempty"`    // the name in the "==> FILE <==" header above it
	Process string `json:"process,omitempty"` // the executable that wrote it; see parser/programs.yaml
	Kind    Kind   `json:"kind,omitempty"`
	Version string `json:"version,omitempty"`
	Wrapper string `json:"wrapper,omitempty"`
	Records int    `json:"records"`
	// Workload is set if it has only lines of systemd or the kernel that the parser could give to no program.
	Workload Workload `json:"workload,omitzero"`
	// Units are the systemd units that write its records, or that it is about. A name without ".service" is only a
	// syslog tag or a description.
	Units []string `json:"units,omitempty"`

	First       time.Time `json:"first"`
	Last        time.Time `json:"last"`
	Zoned       bool      `json:"zoned,omitempty"`        // its times are known to be UTC
	YearAssumed bool      `json:"year_assumed,omitempty"` // no log shows its year

	Cut         *Cut        `json:"cut,omitempty"`   // set if it was split from the lines before it
	Mixed       bool        `json:"mixed,omitempty"` // it has lines of several executables, as a quickstart does
	Program     string      `json:"-"`               // see parser/programs.yaml
	Envelope    Envelope    `json:"-"`               // the first that its lines had
	FirstLine   int         `json:"-"`               // the line of its first record
	Fingerprint Fingerprint `json:"-"`
	Dump        DumpEnds    `json:"-"`
	Device      Device      `json:"-"`

	ZoneBasis ZoneBasis    `json:"-"`
	Prefix    *PrefixClock `json:"prefix,omitempty"` // set if its records have a journal's prefix that names no zone

	// These are set if its timestamps count from the start of a process.
	UndatedRun *Run `json:"-"`                 // at its first line
	LastRun    Run  `json:"last_run,omitzero"` // at its last line, if the start is known
}

// A Journal is the span of the lines that journald or syslog has for one host in a source, whichever programs wrote
// them. Like a Stream, it is not part of a report, but follow mode saves it.
type Journal struct {
	Host  string    `json:"host,omitempty"`
	File  string    `json:"file,omitempty"`
	First time.Time `json:"first"`
	Last  time.Time `json:"last"`
	Woke  time.Time `json:"woke,omitzero"` // the last line about a suspend
	// IsLocal is set if the times are the host's local ones, and no record shows how its own clock differs.
	IsLocal    bool `json:"local,omitempty"`
	HasSystemd bool `json:"systemd,omitempty"`
}

// A Workload is a systemd unit, or a process that the kernel names.
type Workload struct {
	Name       string `json:"name"`                 // without ".service"
	IsTask     bool   `json:"task,omitempty"`       // the kernel names it
	Executable string `json:"executable,omitempty"` // like Stream.Process, or else the name of a program
	Tie        Tie    `json:"tie,omitempty"`
}

// AnyServer is that of a process that is only called ziti: a controller, a router or a Go tunneler.
const AnyServer = "cli"

// TunnelerExecutable is the only one that is no part of the ziti binary.
const TunnelerExecutable = "ziti-edge-tunnel"

// MayBeSameExecutable reports whether two executables, which may be unknown, can be those of one process.
func MayBeSameExecutable(a, b string) bool {
	if a == AnyServer || b == AnyServer {
		return a != TunnelerExecutable && b != TunnelerExecutable
	}
	return a == "" || b == "" || a == b
}

// A Tie says how surely a Workload runs one of OpenZiti's programs.
type Tie int

// The ties, from the weakest.
const (
	Untied     Tie = iota // it is a job or a command, or has any name
	MayRunZiti            // it is named after OpenZiti, or is the only unit in its journal
	RunsZiti              // its name, description or process is that of a program
	Packaged              // it is the unit of a package
)

// IsOtherUnit reports whether there is a workload, and nothing about it suggests OpenZiti.
func (w Workload) IsOtherUnit() bool {
	return w.Name != "" && w.Tie == Untied && !strings.Contains(w.Name, "ziti") && !strings.Contains(w.Name, "zrok")
}

// RecordSpan returns the times of the first and the last record, to the millisecond. Unlike First and Last, it ignores
// the lines of a supervisor such as systemd, unless s was restored from saved state.
func (s *Stream) RecordSpan() (first, last time.Time) {
	if len(s.Fingerprint.Head) == 0 || s.Last.IsZero() {
		return s.First, s.Last
	}
	return time.UnixMilli(s.Fingerprint.Head[0].Time).UTC(), time.UnixMilli(s.Fingerprint.End.Time).UTC()
}

// A ZoneBasis says why some times are taken to be in UTC.
type ZoneBasis int

// The bases, in an order in which the greatest holds for several streams together.
const (
	NoZone      ZoneBasis = iota // the times have no date
	StatedZone                   // a wrapper, the records or the user state a zone, from which they were converted
	AssumedZone                  // they may be local; the Z in the JSON of OpenZiti's Go programs states nothing
)

// DumpEnds holds the parts of crash dumps at the ends of a stream.
type DumpEnds struct {
	Rest       string // the stack traces that it starts with, each line after a newline
	RestEnd    int    // their last line
	OnlyRest   bool   // it has nothing else
	Open       string // the dump that it ends with
	OpenLine   int
	Latest     string // its last dump, whatever follows
	LatestLine int
}

// A Run is the state of a process at one line.
type Run struct {
	PID    int           `json:"pid"`
	Uptime time.Duration `json:"uptime_ns"`
	Start  time.Time     `json:"start"`
}

// MinDistinctPID is the lowest process ID that identifies one run. In a container, every run has the same low ID.
const MinDistinctPID = 100

// A Cut is a point in a source at which time steps back or the program changes.
type Cut struct {
	After string    `json:"after"` // the ID of the stream that ends there
	From  time.Time `json:"from"`  // the times of the lines on either side
	To    time.Time `json:"to"`
	// Returns is set if the step back undoes an earlier leap forward, as after lines with a wrong time.
	Returns bool `json:"returns,omitempty"`
}

// StreamSeparator follows the host in the ID of any stream but the first of that host.
const StreamSeparator = "\x1f"

// StreamHost returns the host, container or pod in the ID of a stream, or "".
func StreamHost(id string) string {
	host, _, _ := strings.Cut(id, StreamSeparator)
	return host
}

// Fingerprint samples the first record of each second in a source. It is used to detect copies of the same log.
type Fingerprint struct {
	Samples []FingerprintSample
	Head    []FingerprintSample // the first records
	End     FingerprintSample   // the last record
	Stride  int64               // only seconds divisible by Stride are sampled
	Coarse  bool                // the log's timestamps have whole-second precision
}

// FingerprintSample identifies a record by its time in Unix milliseconds and a checksum of its
// text.
type FingerprintSample struct {
	Time     int64
	Checksum uint32
}

// A Device is the laptop or phone whose support archive has a log. All its logs form one node.
type Device struct {
	Key  string  `json:"key"`            // "" for a log from elsewhere
	Name string  `json:"name,omitempty"` // its hostname, or else one of its identities
	Role LogRole `json:"role"`
}

// A LogRole says what a log is to its device.
type LogRole string

// The roles.
const (
	MainLog      LogRole = "main"      // the tunneler's
	CompanionLog LogRole = "companion" // that of a user interface or a monitor
	MirrorLog    LogRole = "mirror"    // a system log that repeats the main one, and adds only crashes
)

// An Envelope is something around a line that shows that a container wrote it, whatever the wrapper is.
type Envelope string

// The envelopes. The installation types in the pack list them by these names.
const (
	RuntimeTimestamp Envelope = "runtime-timestamp" // from docker logs or kubectl logs with --timestamps
	ContainerField   Envelope = "container-field"   // a journal or a log shipper names the container
	PodField         Envelope = "pod-field"         // a log shipper names the pod
)

// WrapperNamesHost reports whether a wrapper names its streams after their host, unless they have a ContainerField.
func WrapperNamesHost(wrapper string) bool {
	return strings.HasPrefix(wrapper, "journald") || strings.HasPrefix(wrapper, "syslog")
}
