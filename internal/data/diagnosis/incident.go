package diagnosis

import (
	"slices"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/event"
)

// Pattern is the way in which brief failures add up to a problem.
type Pattern string

// The patterns. docs/design/thresholds.md names the rows that give them.
const (
	Frequent   Pattern = "frequent"   // many episodes within an hour
	Persistent Pattern = "persistent" // repeated failures with no success in between
	Widespread Pattern = "widespread" // continuous failures across many subjects
	Periodic   Pattern = "periodic"   // a scheduled request fails every time
	Rising     Pattern = "rising"     // a lasting increase over the log's earlier rate
)

// Impact is who and what an incident affects, as far as the logs show.
type Impact struct {
	Statement  string   `json:"statement,omitempty" text:"prose,sentence"`
	Services   []string `json:"services,omitempty" text:"log"`     // whose dials or binds fail
	Clients    []string `json:"clients,omitempty" text:"node"`     // whose dials or API requests fail
	Operations []string `json:"operations,omitempty" text:"fixed"` // that fail, such as "establish a link"
	Routers    []string `json:"routers,omitempty" text:"log,key"`  // the edge routers that the affected clients kept
	Redundant  bool     `json:"redundant,omitempty"`               // dials kept working

	Dials []DialTally `json:"dials,omitempty"` // for each of Services with failed dials in the logs
	// UntracedDials counts the other failed dials, whose lines name no service.
	UntracedDials int `json:"untraced_dials,omitempty"`

	FailsDials bool `json:"-" clone:"keep"` // dials are among the failing operations, even if no log counts them
	FailsBinds bool `json:"-" clone:"keep"` // so is the hosting of a service
	// FailedAtOnset is set if dials kept working, except in the first minute.
	FailedAtOnset bool `json:"-" clone:"keep"`
	// Offline lists the tunnelers that got through the start of the incident, but can no longer dial or host services.
	Offline []string `json:"-" clone:"drop" text:"log,name"`
}

// A DialTally counts the dials during an incident whose lines name one service. There may have been more.
type DialTally struct {
	Service string `json:"service" text:"log"`
	First   Time   `json:"first"` // the times of the first and last failures
	Last    Time   `json:"last"`
	Failed  int    `json:"failed"`
	Dials   int    `json:"dials,omitempty"` // all from First to Last; 0 if the logs cannot tell

	HasOnlyID bool `json:"-" clone:"keep"` // no line pairs Service, which is an ID, with a name
}

// Phrase says how many dials failed, as "at least 42 of 50 dials". Logs that were not provided may show more.
func (t DialTally) Phrase() string {
	return t.describe(textutil.Plural(max(t.Dials, t.Failed), " dial", " dials"))
}

// Amount is Phrase without the noun.
func (t DialTally) Amount() string { return t.describe("") }

func (t DialTally) describe(noun string) string {
	failed := "at least " + textutil.Thousands(t.Failed)
	switch {
	case t.Dials > t.Failed:
		return failed + " of " + textutil.Thousands(t.Dials) + noun
	case t.Dials > 1:
		return failed + noun + " in a row"
	}
	return failed + noun
}

// Total adds up the dials of all services. A client logs a service's name and a controller its ID, so the same dials
// may have a tally of each kind, and only the kind with more failures counts.
func (i *Impact) Total() DialTally {
	named, unnamed := i.sum(false), i.sum(true)
	if unnamed.Failed > named.Failed {
		return unnamed
	}
	return named
}

func (i *Impact) sum(hasOnlyID bool) (sum DialTally) {
	for _, t := range i.Dials {
		if t.HasOnlyID == hasOnlyID {
			sum.Failed += t.Failed
			sum.Dials += t.Dials
		}
	}

	if slices.ContainsFunc(i.Dials, func(t DialTally) bool { return t.Dials == 0 }) {
		sum.Dials = 0
	}
	return sum
}

// A Disconnection is a controller or router that other nodes lost.
type Disconnection struct {
	Peer  string   `json:"peer" text:"log,name"`
	Nodes []string `json:"nodes" text:"log,name"`
	Since Time     `json:"since"` // when the last of Nodes lost it
}

// IsOutage reports whether d is critical or makes a service unavailable.
func (d *Diagnosis) IsOutage() bool {
	return d.Severity == Critical || d.Impact != nil && len(d.Impact.Services) > 0
}

// A ShortOutage is a period in which dials or a node's connection kept failing too briefly to be a finding.
type ShortOutage struct {
	First     Time     `json:"first"` // the times of the first and last failed dials or, without any, attempts
	Last      Time     `json:"last"`
	Failed    int      `json:"failed"`                        // dials
	Nodes     []string `json:"nodes" text:"node"`             // those that logged the signature
	Signature string   `json:"signature" text:"fixed"`        // of the error in that period that is closest to a cause
	Because   string   `json:"because,omitempty" text:"rule"` // its underlying error, if that is known
}

// Interruptions summarizes the failures that were too brief or too few to be findings. Failures that overlap in time
// count as one interruption.
type Interruptions struct {
	Count      int      `json:"count"`
	LongestMS  int64    `json:"longest_ms"`
	First      Time     `json:"first"`
	Last       Time     `json:"last"`
	Signatures []string `json:"signatures" text:"fixed"`
	// Unrecovered is the last failure after which the logs end too soon to show a recovery, if there is one.
	Unrecovered Time `json:"unrecovered,omitzero"`
}

// Longest returns the duration of the longest interruption.
func (i *Interruptions) Longest() time.Duration { return time.Duration(i.LongestMS) * time.Millisecond }

// Merge returns the summary of both i and o, either of which may be nil.
func (i *Interruptions) Merge(o *Interruptions) *Interruptions {
	if i == nil {
		return o
	}
	if o == nil {
		return i
	}

	ids := slices.Concat(i.Signatures, o.Signatures)
	slices.Sort(ids)
	return &Interruptions{
		Count: i.Count + o.Count, LongestMS: max(i.LongestMS, o.LongestMS), Signatures: slices.Compact(ids),
		First: Time{event.Earlier(i.First.Time, o.First.Time)}, Last: Time{event.Later(i.Last.Time, o.Last.Time)},
		Unrecovered: Time{event.Later(i.Unrecovered.Time, o.Unrecovered.Time)},
	}
}

// A Silence is what it means that failed requests have stopped without a success. Their status is then unknown.
type Silence int

// The meanings.
const (
	NoSilence     Silence = iota
	AwaitsSuccess         // a log would show a success, so the fault counts until it is stale
	Lapsed                // no log would, so it counts only in the periods in which it failed
)

// IsCurrent reports whether d is neither resolved nor stale.
func (d *Diagnosis) IsCurrent() bool { return d.Status != Resolved && !d.Stale }

// HasCeased reports whether d is resolved or has lapsed. It is then told in the past tense.
func (d *Diagnosis) HasCeased() bool { return d.Status == Resolved || d.Silence == Lapsed }

// Past reports whether d has ceased or is stale, so that its plan repairs nothing.
func (d *Diagnosis) Past() bool { return d.HasCeased() || d.Stale }

// Alarming reports whether d is a problem, as opposed to information or a transient event.
func (d *Diagnosis) Alarming() bool {
	return d.Role != Transient && d.Severity.Rank() >= Warning.Rank()
}

// Duration returns the total time covered by d's occurrences.
func (d *Diagnosis) Duration() time.Duration { return TotalDuration(d.Occurrences) }

// TotalDuration returns the time that some disjoint occurrences cover.
func TotalDuration(all []Occurrence) (total time.Duration) {
	for _, o := range all {
		total += o.End().Sub(o.From.Time)
	}
	return total
}

// HasInferredPlace reports whether the place of d follows from its failing connections, and not from its own lines.
func (d *Diagnosis) HasInferredPlace() bool { return d.Fault != "" && len(d.Place) > 0 }

// IsExplainedBy reports whether cause is the finding that d's ExplainedBy refers to.
func (d *Diagnosis) IsExplainedBy(cause *Diagnosis) bool {
	if d.ExplainedBy != cause.ID || d.Cluster != cause.Cluster {
		return false
	}
	isFailedCheck := cause.Layer == "" && cause.Subject == ""
	return d.Subject == cause.Subject || isFailedCheck
}

// FailingServices returns the services at which the incident that d leads began, or nil if it began at a node.
func (d *Diagnosis) FailingServices() []string {
	switch {
	case d.Layer != BindLayer && d.Layer != BackendLayer && d.Layer != DialLayer:
	case d.Dial != nil && len(d.Dial.Services) > 0:
		return d.Dial.Services
	case d.Impact != nil:
		return d.Impact.Services
	}
	return nil
}

// Reaches reports whether d was, or may have been, present at or after a time. Critical damage that is logged once
// lasts until the logs show its repair, and so do requests whose success they would show.
func (d *Diagnosis) Reaches(since time.Time) bool {
	isUnrepaired := d.Severity == Critical && d.Silence != Lapsed || d.Silence == AwaitsSuccess
	if d.Status == Ongoing || d.IsCurrent() && isUnrepaired {
		return true
	}
	if d.Last.IsZero() || !d.Last.Before(since) {
		return true
	}
	return slices.ContainsFunc(d.Occurrences, func(o Occurrence) bool { return !o.End().Before(since) })
}

// Incidents returns the finding that leads each incident, in report order. Consequences, transient events and
// information are left out.
func (r *Result) Incidents() (current, earlier []*Diagnosis) {
	for i := range r.Diagnoses {
		switch d := &r.Diagnoses[i]; {
		case !d.Alarming() || d.Role == Consequence && r.hasCause(d):
		case d.IsCurrent():
			current = append(current, d)
		default:
			earlier = append(earlier, d)
		}
	}
	return current, earlier
}

// IncidentAt returns the first of some incidents that was in progress at a time, or nil.
func IncidentAt(incidents []*Diagnosis, at time.Time) *Diagnosis {
	for _, d := range incidents {
		if d.OccurrenceAt(at) != nil {
			return d
		}
	}
	return nil
}

// QuotedSignatures returns the IDs of the findings, and of the signatures of their evidence.
func (r *Result) QuotedSignatures() map[string]bool {
	quoted := map[string]bool{}
	for i := range r.Diagnoses {
		quoted[r.Diagnoses[i].ID] = true
		for _, e := range r.Diagnoses[i].Evidence {
			quoted[e.Signature] = true
		}
	}
	return quoted
}

// OtherMessages returns the known warnings and errors that no finding accounts for.
func (r *Result) OtherMessages() (other []*Signature) {
	quoted := r.QuotedSignatures()
	for i := range r.Signatures {
		if s := &r.Signatures[i]; s.ExplainedBy == "" && !s.Covered && !quoted[s.ID] &&
			s.Severity.Rank() >= Warning.Rank() {
			other = append(other, s)
		}
	}
	return other
}

// hasCause reports whether the cause of d is in the report. Filters such as --only may have removed it.
func (r *Result) hasCause(d *Diagnosis) bool {
	return slices.ContainsFunc(r.Diagnoses, func(c Diagnosis) bool {
		return c.ID == d.ExplainedBy && c.Cluster == d.Cluster && c.Alarming()
	})
}
