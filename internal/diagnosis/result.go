// Package diagnosis holds zlog's second noun: what went wrong, how sure that is, why, and what to do.
//
// Result is the whole answer of one run and the machine face of zlog: its JSON form is the report contract
// zlog.report/v1. Fields are added, never renamed. Nothing here knows how a diagnosis was found or is shown.
package diagnosis

import (
	"fmt"
	"slices"
	"strings"
	"time"
)

// Schema names the version of the JSON contract.
const Schema = "zlog.report/v1"

// Verdict is the one-word answer.
type Verdict string

// The verdicts.
const (
	Problem       Verdict = "problem"        // a diagnosis of severity warning or above
	Healthy       Verdict = "healthy"        // everything read, nothing found
	NotAssessable Verdict = "not-assessable" // too little was read to say
)

// Result is the whole answer. No slice in it is ever nil, and every slice is in a defined order.
type Result struct {
	Schema        string         `json:"schema"`
	Zlog          Tool           `json:"zlog"`
	Verdict       Verdict        `json:"verdict"`
	Story         []Moment       `json:"story"`
	Untold        int            `json:"untold,omitempty"` // moments that the story leaves out
	Sources       []Source       `json:"sources"`
	Nodes         []Node         `json:"nodes"`
	Clusters      []Cluster      `json:"clusters,omitempty"` // where the logs are of several; each is judged by itself
	Diagnoses     []Diagnosis    `json:"diagnoses"`
	Signatures    []Signature    `json:"signatures"`
	NotAssessable []Unassessed   `json:"not_assessable"`
	Unrecognised  []Unknown      `json:"unrecognised"`
	Wanted        []Wanted       `json:"wanted"`
	Hidden        Hidden         `json:"hidden"`
	Asked         Question       `json:"asked"`
	Timeline      Timeline       `json:"timeline"`
	Interruptions *Interruptions `json:"interruptions,omitempty"` // nil if there were none
	Redaction     *Redaction     `json:"redaction,omitempty"`     // nil if nothing was asked to be taken out

	// CheckedAt is set if certificate dates were compared with the current time, because the input has no time.
	CheckedAt Time `json:"checked_at,omitzero"`

	// Excerpt is set if the input is too short or too filtered to show whether a symptom stopped.
	Excerpt *Excerpt `json:"excerpt,omitempty"`
	// Inconclusive lists the warnings and errors of an excerpt that may be harmless or a symptom of a fault, the most
	// significant first. It is empty if there is a problem to report. Summary says what a message means, Cause when it
	// is harmless, and Remediation which logs would settle it.
	Inconclusive []Diagnosis `json:"inconclusive,omitempty"`
}

// Tool says which zlog and which rules made a report.
type Tool struct {
	Version string `json:"version"`
	Rules   Rules  `json:"rules"`
}

// Rules counts the rules that took part and names the files they came from.
type Rules struct {
	Files      []string `json:"files"`
	Signatures int      `json:"signatures"`
	Diagnoses  int      `json:"diagnoses"`
}

// Question says which part of the answer was asked for, and what that leaves out.
type Question struct {
	Since   Time     `json:"since"` // "" for the beginning
	Until   Time     `json:"until"` // "" for the end
	Node    string   `json:"node"`  // "" for all
	Only    []string `json:"only"`
	Skip    []string `json:"skip"`
	Ongoing bool     `json:"ongoing,omitempty"` // what is over is not
	LeftOut int      `json:"left_out"`          // diagnoses that were found and not asked for
	Empty   bool     `json:"empty"`             // nothing that was read lies within since and until
}

// Moment is one event on the timeline. Node lists one or more names, separated by ", ".
type Moment struct {
	Time   Time   `json:"time"`
	Node   string `json:"node"`
	What   string `json:"what"`
	Source string `json:"source"`
	Line   int    `json:"line"`
	Count  int    `json:"count"`

	Kind MomentKind `json:"kind,omitempty"`
}

// Source accounts for one input. Lines = Events + Continuation + Blank + Unparsed (a record of many lines is one
// event and continuations).
type Source struct {
	Name         string `json:"name"`
	Node         string `json:"node"`
	Format       string `json:"format"`
	Wrapper      string `json:"wrapper"`
	Bytes        int64  `json:"bytes"`
	Lines        int    `json:"lines"`
	Stored       int64  `json:"stored,omitempty"`       // lines that a log store has of it, of which Lines were fetched; their numbers count those. 0: all were read
	StoredBytes  int64  `json:"stored_bytes,omitempty"` // of these lines' texts, where the store counts them
	Events       int    `json:"events"`
	Continuation int    `json:"continuation"`
	Blank        int    `json:"blank"`
	Unparsed     int    `json:"unparsed"`
	CutBytes     int64  `json:"cut_bytes"` // of lines beyond the length limit
	First        Time   `json:"first"`
	Last         Time   `json:"last"`
	Gaps         []Gap  `json:"gaps"`
	Error        string `json:"error,omitempty"`   // why it could not be read, or not to its end
	Repeats      string `json:"repeats,omitempty"` // the source that has its lines, too, or some of them; they count once

	Evidence bool   `json:"evidence,omitempty"` // not a log, but a configuration, certificate or list; see Format
	Notice   string `json:"notice,omitempty"`   // what was deliberately left unread, such as a private key

	Kinds    map[string]Kind   `json:"-"` // of the programs that wrote its streams, where that is known
	Turned   int               `json:"-"` // its lines, if it was read from its end because its newest line is first; see Result.TurnLines
	Beats    Beats             `json:"-"`
	Zoned    bool              `json:"-"` // its times without a zone were read in one that the reader named
	Copy     bool              `json:"-"` // zlog made it of a log: it is redacted, or in a ticket
	Lost     []string          `json:"-"` // what its collector says that it left out
	Versions map[string]string `json:"-"` // and their versions
}

// Beats are how the seconds of a source began, by which copies of a log are known.
type Beats struct {
	At     []Beat
	Stride int64 // only of seconds that this divides
	Coarse bool  // the log counts whole seconds
}

// Beat is the first record of a second: when it was written, in milliseconds since 1970, and a sum of its text.
type Beat struct {
	Time int64
	Text uint32
}

// Known gives how many of a source's events say something: none if neither the format nor a time of any is known, as of an
// object that was cut before it came to them.
func (s *Source) Known() int {
	if s.Format == "" && s.First.IsZero() {
		return 0
	}
	return s.Events
}

// Gap is a span of a source in which lines are missing, or may be.
type Gap struct {
	From   Time   `json:"from"`
	To     Time   `json:"to"`
	Reason string `json:"reason"`
}

// ThisNode is the name of a node whose log was piped in, alone, and does not say who wrote it.
const ThisNode = "this node"

// Cluster is one of several networks whose logs were given together.
type Cluster struct {
	Name      string   `json:"name"`
	Nodes     []string `json:"nodes"`
	ClusterID string   `json:"cluster_id"`
	Verdict   Verdict  `json:"verdict"`
}

// Kind says which program wrote a node's log.
type Kind string

// The kinds.
const (
	Controller  Kind = "controller"
	Router      Kind = "router"
	Tunneler    Kind = "tunneler"
	Client      Kind = "client"
	UnknownKind Kind = "unknown"
)

// Node is one controller (or router) that wrote events, as it was at the end of its log.
type Node struct {
	Name          string   `json:"name"`
	ID            string   `json:"id"`
	Address       string   `json:"address"`
	Version       string   `json:"version"`
	ClusterID     string   `json:"cluster_id"`
	Starts        int      `json:"starts"`
	LastState     string   `json:"last_state"`
	ClockOffsetMS int64    `json:"clock_offset_ms"`
	Kind          Kind     `json:"kind,omitempty"`
	Cluster       string   `json:"cluster,omitempty"`      // name of the one in Result.Clusters
	Installation  string   `json:"installation,omitempty"` // how it is installed, if steps depend on it and its log tells: package, docker, kubernetes, …
	Clock         string   `json:"clock"`                  // what is known of its clock against the others', in plain words
	Sources       []string `json:"sources"`
}

// Role is what a diagnosis is to the others.
type Role string

// The roles.
const (
	RootCause    Role = "root-cause"
	Contributing Role = "contributing"
	Consequence  Role = "consequence"
	Transient    Role = "transient" // it happened and healed by itself
)

// Confidence is what the evidence earns.
type Confidence string

// The confidences, from strong to weak.
const (
	Certain  Confidence = "certain"
	Likely   Confidence = "likely"
	Possible Confidence = "possible"
)

// Rank gives 2 for certain, 1 for likely, 0 for anything else.
func (c Confidence) Rank() int {
	return max(0, slices.Index([]Confidence{Possible, Likely, Certain}, c))
}

// Diagnosis is one conclusion with everything a reader needs to act on it.
type Diagnosis struct {
	ID          string     `json:"id"`
	Title       string     `json:"title"`
	Role        Role       `json:"role"`
	Severity    Severity   `json:"severity"`
	Confidence  Confidence `json:"confidence"`
	Nodes       []string   `json:"nodes"`
	First       Time       `json:"first"`
	Last        Time       `json:"last"`
	Count       int        `json:"count"`
	Summary     string     `json:"summary"`
	Cause       string     `json:"cause"`
	Remediation []Step     `json:"remediation"`
	Prevention  string     `json:"prevention"`
	Confirm     []Confirm  `json:"confirm"`
	Rivals      []Rival    `json:"rivals"`
	Evidence    []Evidence `json:"evidence"`
	Explains    []string   `json:"explains"`
	ExplainedBy string     `json:"explained_by"`
	References  []string   `json:"references"`

	Status      Status       `json:"status,omitempty"`
	From        Time         `json:"from,omitzero"`  // when the trouble began; First is of the evidence
	Until       Time         `json:"until,omitzero"` // when it was over; none while it goes on, or if that is not known
	Occurrences []Occurrence `json:"occurrences,omitempty"`
	Stale       bool         `json:"stale,omitempty"`   // the status is unknown, but the log continues for a day without it
	Pattern     Pattern      `json:"pattern,omitempty"` // how brief failures add up to it
	Cluster     string       `json:"cluster,omitempty"` // name of the one in Result.Clusters
	Defect      *Defect      `json:"defect,omitempty"`  // of OpenZiti, where it is a known one

	RuledOut  []RuledOut `json:"ruled_out,omitempty"`
	Error     string     `json:"error,omitempty"`     // the innermost error of the decisive line, in the words of the log
	Unmatched bool       `json:"unmatched,omitempty"` // no rule matches the error, so ID is not a rule ID

	// Headline is Title with the nodes and values of this incident, in the tense of its status. It may be empty.
	Headline string `json:"headline,omitempty"`
	// AfterRecovery is set if Remediation investigates a resolved incident instead of fixing a current one.
	AfterRecovery bool `json:"after_recovery,omitempty"`
	// Caveat explains why an excerpt supports the finding only as a possibility.
	Caveat string `json:"caveat,omitempty"`
	// Dial is set if the finding explains why the dials of a service fail.
	Dial *DialIncident `json:"dial,omitempty"`
}

// RuledOut is a possible cause of a finding that a configuration, certificate or list excludes.
type RuledOut struct {
	ID     string   `json:"id"`
	Title  string   `json:"title"`
	Nodes  []string `json:"nodes"`
	Source string   `json:"source"`
	Line   int      `json:"line"`
}

// Status says whether what a diagnosis tells still goes on when the logs end.
type Status string

// The statuses. A success line ends a failure. Silence ends only one that is logged for as long as it lasts.
const (
	Ongoing       Status = "ongoing"
	Over          Status = "over"
	UnknownStatus Status = "unknown"
)

// Occurrence is one time that a diagnosis happened. None spans a time in which all was well.
type Occurrence struct {
	From   Time     `json:"from"`
	Last   Time     `json:"last"`           // when it was seen last
	Until  Time     `json:"until,omitzero"` // when it was over; none while it goes on, or if that is not known
	Status Status   `json:"status"`
	Nodes  []string `json:"nodes,omitempty"` // whom it was about this time
}

// Defect is a known fault of OpenZiti itself.
type Defect struct {
	Issue   string   `json:"issue"`    // such as openziti/ziti#4296
	FixedIn []string `json:"fixed_in"` // releases, one for each line of releases; none if there is none yet
}

// Confirm is a safe, read-only command and what it prints if the diagnosis is right.
type Confirm struct {
	Command string `json:"command"`
	Expect  string `json:"expect"`
}

// Rival is another explanation of the same lines, and what tells the two apart.
type Rival struct {
	Cause string `json:"cause"`
	Tell  string `json:"tell" yaml:"check,tell"`
}

// Evidence is an event that shows a diagnosis. Text is the record as written, without its wrapper. A line that
// repeats is given once, with Count and the time of the last.
type Evidence struct {
	Source    string `json:"source"`
	Line      int    `json:"line"`
	Time      Time   `json:"time"`
	Node      string `json:"node"`
	Signature string `json:"signature"`
	Says      string `json:"says"` // what the line means, in plain words
	Text      string `json:"text"`
	Count     int    `json:"count"`
	Last      Time   `json:"last"`
	Key       bool   `json:"key,omitempty"` // the diagnosis rests on this line, or it shows the recovery; other lines are symptoms
}

// Signature sums up the matches of one signature.
type Signature struct {
	ID          string   `json:"id"`
	Title       string   `json:"title"`
	Severity    Severity `json:"severity"`
	Count       int      `json:"count"`
	First       Time     `json:"first"`
	Last        Time     `json:"last"`
	Nodes       []string `json:"nodes"`
	ExplainedBy string   `json:"explained_by"`
	Normal      string   `json:"normal"`             // why it is harmless here, "" if it is not
	AliasOf     string   `json:"alias_of,omitempty"` // for a row under a former id, the current id
}

// Unassessed names a diagnosis that could be neither made nor ruled out, or a limit of the logs (log-ends-early, …)
// beyond which nothing could.
type Unassessed struct {
	ID     string `json:"id"`
	Reason string `json:"reason"`
	Need   string `json:"need"` // the log that would let it be judged; "" for a diagnosis
}

// Limits that reports tell in words of their own.
const (
	LogNotGiven       = "log-not-given"      // a member is spoken of, and none of its log is here
	MemberUnreachable = "member-unreachable" // a member cannot be reached until the logs end, and its own log does not tell why
	LinesLost         = "lines-lost"         // a log's collector left lines out, and says so
	LinesMixed        = "lines-mixed"        // a log holds the lines of several nodes, and nothing says whose each is
	LinesRefused      = "lines-refused"      // a log store takes no line in which a field is of another type than before
	LinesTwice        = "lines-twice"        // a log store has lines more than once
	EventsAlone       = "events-alone"       // the controller's events are here, which tell nothing of the cluster, and not its log
	WarningsAlone     = "warnings-alone"     // somebody took the warnings and errors out of the logs: most causes stand in other lines
	NotCollected      = "not-collected"      // "zlog collect" could not read a host or a log
	NewerRelease      = "newer-release"      // the logs are from a later OpenZiti than zlog knows
)

// Limit says whether it is a limit of the logs, and no diagnosis. What it needs is among Result.Wanted.
func (u Unassessed) Limit() bool { return u.Need != "" }

// Wanted is something that zlog would need to say more.
type Wanted struct {
	What string `json:"what"`
	Why  string `json:"why"`
	Node string `json:"node"` // whose log it is, if none of it is here; else ""
}

// Unknown is a group of warnings or errors that no signature knows.
type Unknown struct {
	Template string   `json:"template"`
	Level    string   `json:"level"`
	Count    int      `json:"count"`
	First    Time     `json:"first"`
	Last     Time     `json:"last"`
	Nodes    []string `json:"nodes"`
	Source   string   `json:"source"`
	Line     int      `json:"line"`
	Text     string   `json:"text"`
	Because  string   `json:"because,omitempty"` // the reason that it ends with, if zlog knows it
}

// Unexplained counts the kinds of errors that no signature knows. With them nobody can say that all is well. What failed for a reason
// that is known, and did not fail again until the logs ended, is ordinary.
func (r *Result) Unexplained() int {
	end, n := r.End(), 0
	for _, u := range r.Unrecognised {
		switch u.Level {
		case "error", "fatal", "panic":
			if u.Because == "" || end.Sub(u.Last.Time) < wentOn {
				n++
			}
		}
	}
	return n
}

// End gives the last time in the logs.
func (r *Result) End() time.Time {
	var end time.Time
	for i := range r.Sources {
		if r.Sources[i].Last.After(end) {
			end = r.Sources[i].Last.Time
		}
	}
	return end
}

// wentOn is how long a log must go on without an error for that to say something.
const wentOn = 10 * time.Minute

// Time is a time.Time whose JSON form is RFC 3339 in UTC with milliseconds, or "" for the zero time.
type Time struct{ time.Time }

// MarshalJSON implements json.Marshaler.
func (t Time) MarshalJSON() ([]byte, error) {
	if t.IsZero() {
		return []byte(`""`), nil
	}
	return []byte(`"` + t.UTC().Format("2006-01-02T15:04:05.000Z") + `"`), nil
}

// UnmarshalJSON implements json.Unmarshaler; it is the inverse of MarshalJSON.
func (t *Time) UnmarshalJSON(b []byte) error {
	if s := string(b); s == `""` || s == "null" {
		t.Time = time.Time{}
		return nil
	}
	// RFC 3339 allows a space instead of the T, and YAML tools write it that way.
	v, err := time.Parse(`"`+time.RFC3339+`"`, strings.Replace(string(b), " ", "T", 1))
	if err != nil {
		return fmt.Errorf("invalid time %.40s: want a time such as \"2026-11-22T19:32:09.476Z\"", b)
	}
	t.Time = v.UTC()
	return nil
}

// TurnLines gives lines of sources that were read from their end the numbers that they have in the file.
func (r *Result) TurnLines() {
	total := map[string]int{}
	for i := range r.Sources {
		if n := r.Sources[i].Turned; n > 0 {
			total[r.Sources[i].Name] = n
		}
	}
	if len(total) == 0 {
		return
	}
	r.Cites(func(source *string, line *int) {
		if n := total[*source]; n > 0 && *line > 0 {
			*line = n + 1 - *line
		}
	})
}

// Cites visits each line that a result names.
func (r *Result) Cites(visit func(source *string, line *int)) {
	for _, list := range [][]Diagnosis{r.Diagnoses, r.Inconclusive} {
		for i := range list {
			for j := range list[i].Evidence {
				visit(&list[i].Evidence[j].Source, &list[i].Evidence[j].Line)
			}
		}
	}
	for i := range r.Story {
		visit(&r.Story[i].Source, &r.Story[i].Line)
	}
	for i := range r.Unrecognised {
		visit(&r.Unrecognised[i].Source, &r.Unrecognised[i].Line)
	}
}
