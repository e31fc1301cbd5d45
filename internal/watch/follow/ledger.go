package follow

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/base/timefmt"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

// The kinds of Event.
const (
	Open     = "open"
	Update   = "update"
	Resolved = "resolved"
)

// Event is a change in the state of an incident. For an update or a resolution, Why describes the change.
type Event struct {
	Event string `json:"event"`
	Why   string `json:"why,omitempty" text:"prose"`
	// Diagnosis is the current finding, but has the ID with which the incident was opened.
	Diagnosis diagnosis.Diagnosis `json:"diagnosis"`
	// Incident is that ID, with a suffix such as ":2" if another open incident had it already.
	Incident string `json:"incident,omitempty"`
	Rule     string `json:"rule,omitempty"` // the ID of the current finding
}

// stillOngoing is the Why of the update that follows the resolution of another incident with the same ID.
const stillOngoing = "still ongoing"

// forHook returns the event as a hook receives it. One that matches events by the ID of their diagnosis has just closed
// the alert of an incident that is still ongoing, so its opening is repeated. Hooks tolerate duplicates.
func (ev Event) forHook() Event {
	if ev.Why == stillOngoing {
		ev.Event = Open
	}
	return ev
}

// retractionDelay is how long a diagnosis must be absent before it is retracted. A line that has not yet arrived from
// another node may bring it back.
const retractionDelay = 250 * time.Millisecond

// Ledger turns the results of successive evaluations into incidents. An incident is opened once, updated when something
// significant changes, and resolved once, either because it recovered or because its diagnosis was retracted. If it
// grows into a more severe problem, that is opened as an incident of its own; see Incident.isOutgrownBy.
//
//	evaluations  d  d  d' d  -  -       d      d
//	events       O     U     R          O      R
type Ledger struct {
	Incidents map[string]*Incident `json:"incidents"` // under unique names, which mean nothing

	// The nodes of the current evaluation, as people see them.
	names      diagnosis.DisplayNames
	shownNodes []diagnosis.Node

	waiting map[string]silence // provisional diagnoses that have not been reported, by ID and subject
	// laggingSince is where the log that is furthest behind ends. It is zero if there is none to wait for.
	laggingSince time.Time
	logTime      time.Time            // where the log that is furthest ahead ends
	firstDue     map[string]time.Time // when each diagnosis began to wait for that log, by ID and subject
	// reportedUntil is how far an earlier version had read the logs. What had ended by then is no news.
	reportedUntil time.Time
}

// Incident tracks one problem across evaluations, whichever rule reports it.
type Incident struct {
	Last        diagnosis.Diagnosis `json:"last"`
	OpenedAs    string              `json:"opened_as,omitempty"` // the ID of its first diagnosis
	OpenedWith  diagnosis.Severity  `json:"opened_with,omitempty"`
	Key         string              `json:"key,omitempty"` // see Event.Incident
	Open        bool                `json:"open"`
	Newest      diagnosis.Time      `json:"newest"` // time of the latest evidence, by the node's clock
	CountDigits int                 `json:"tenfold"`
	// Affected has every name that an event since the opening has reported as affected. Last may no longer list it.
	Affected []string `json:"affected,omitempty"`

	partOf       *Incident // the open incident that reports its failures; see noteParts
	reported     []string  // the changes that the incident's updates have described
	missingSince time.Time
	logTimeAtEnd time.Time // how far the newest log had got when the incident was resolved
}

// NewLedger returns an empty Ledger.
func NewLedger() *Ledger { return &Ledger{Incidents: map[string]*Incident{}} }

// Observe records the diagnoses of one evaluation and returns the resulting events. resolution describes how a
// diagnosis was resolved, or returns "" if it is ongoing. now may come from any monotonic clock. If recheckAfter is not
// zero, Observe must be called again after that duration.
func (l *Ledger) Observe(
	findings []diagnosis.Diagnosis,
	resolution func(*diagnosis.Diagnosis) string,
	now time.Time,
) (events []Event, recheckAfter time.Duration) {
	a := l.assign(findings)
	due, recheckAfter := l.withholdProvisional(findings, a, now)
	due, lagWait := l.awaitLaggingLogs(due, findings, a, now)
	recheckAfter = sooner(recheckAfter, lagWait)

	present := map[*Incident]bool{}
	for _, merged := range a.merged { // even if their finding is still provisional
		for _, incident := range merged {
			present[incident] = true
			incident.missingSince = time.Time{}
		}
	}

	for _, d := range due {
		incident := a.owner[d]
		why := resolution(d)
		if incident == nil || !incident.Open {
			isOver := why != ""
			incident = l.reopen(incident, d, isMereSymptom(d, findings, due, isOver), isOver)
			if incident != nil {
				events = append(events, incident.event(Open, "", d))
			}
		} else if changes := incident.describeChanges(d, l.mention); incident.isNews(changes, d) {
			textutil.AppendUnique(&incident.reported, changes)
			events = append(events, incident.event(Update, changes, d))
			incident.update(d)
		}

		incidents := a.merged[d]
		if incident != nil {
			present[incident] = true
			incident.missingSince = time.Time{}
			incidents = append([]*Incident{incident}, incidents...)
		}
		for _, incident := range incidents {
			incident.Newest.Time = event.Later(incident.Newest.Time, latestEvidenceTime(d))
			if why != "" {
				incident.Open = false
				incident.logTimeAtEnd = l.logTime
				incident.update(d)
				events = append(events, incident.event(Resolved, why, d))
			}
		}
	}

	for _, incident := range l.list(true) {
		if present[incident] {
			continue
		}
		if o := incident.asRestart(findings); o != nil { // no lagging log can disprove it
			events = append(events, incident.endWith(o))
			continue
		}

		if incident.missingSince.IsZero() {
			incident.missingSince = now
		}
		if wait := incident.missingSince.Add(l.absenceLimit()).Sub(now); wait > 0 {
			recheckAfter = sooner(recheckAfter, wait)
			continue
		}
		events = append(events, incident.retract(findings))
	}

	return append(events, l.reminders(events)...), recheckAfter
}

// isMereSymptom reports whether another of the findings explains d, so that d needs no incident of its own. due lists
// the findings that are being reported.
func isMereSymptom(
	d *diagnosis.Diagnosis, findings []diagnosis.Diagnosis, due []*diagnosis.Diagnosis, isOver bool,
) bool {
	if slices.Contains(due, causeOf(d, findings)) {
		return true
	}
	lead := leadOf(d, findings)
	if lead == d {
		return false
	}

	// While the lead is provisional, its first open symptom stands in for it. systemd alone logs two at each exit.
	standsIn := func(o *diagnosis.Diagnosis) bool {
		isOpen := o.Status != diagnosis.Resolved && !slices.Contains(due, causeOf(o, findings))
		return isOpen && leadOf(o, findings) == lead
	}
	hasStandIn := slices.ContainsFunc(due[:slices.Index(due, d)], standsIn)

	// Its direct cause may still be provisional, and a symptom that is over is no news.
	return isOver || slices.Contains(due, lead) || hasStandIn
}

// reopen opens an incident for d and returns it, or returns nil if d is no news. incident is the closed incident that d
// continues, if any.
func (l *Ledger) reopen(incident *Incident, d *diagnosis.Diagnosis, isExplained, isOver bool) *Incident {
	newest := latestEvidenceTime(d)
	isNews := !isOver || l.reportedUntil.IsZero() || event.Later(d.Last.Time, d.Until.Time).After(l.reportedUntil)
	switch {
	case isExplained, incident != nil && incident.partOf != nil:
		return nil
	case incident == nil:
		incident = l.add(d.ID)
	case incident.failsAgain(d):
	case incident.endedAfter(d) || !newest.After(incident.Newest.Time):
		return nil
	case d.Role == diagnosis.Transient && !incident.hasRecurred(d):
		isNews = false
	}

	incident.Affected = nil
	incident.reported = nil
	incident.CountDigits = 0
	incident.update(d)
	incident.Newest.Time = event.Later(incident.Newest.Time, newest)

	if !isNews {
		return nil
	}
	incident.OpenedAs = d.ID
	incident.OpenedWith = d.Severity
	incident.Key = l.unusedKey(d.ID)
	incident.Open = true
	return incident
}

// reminders returns an update for each open incident that has the same ID as one that was just resolved.
func (l *Ledger) reminders(events []Event) (updates []Event) {
	for _, x := range l.list(true) {
		isNamesake := func(ev Event) bool { return ev.Event == Resolved && ev.Diagnosis.ID == x.OpenedAs }
		if slices.ContainsFunc(events, isNamesake) {
			updates = append(updates, x.event(Update, stillOngoing, &x.Last))
		}
	}
	return updates
}

// mention returns what the Why of an event calls a node.
func (l *Ledger) mention(node string) string {
	return diagnosis.InSentence(l.shownNodes, l.names.Of(node))
}

// AnyOpen reports whether any incident is open.
func (l *Ledger) AnyOpen() bool { return len(l.list(true)) > 0 }

// migrate completes a ledger that was read from a state file. Earlier versions saved no keys, and a manually edited
// file may contain nil incidents. currentID returns the ID that a rule has now.
func (l *Ledger) migrate(currentID func(id string) string) {
	maps.DeleteFunc(l.Incidents, func(_ string, incident *Incident) bool { return incident == nil })
	for _, name := range textutil.SortedKeys(l.Incidents) {
		incident := l.Incidents[name]
		incident.OpenedAs = cmp.Or(incident.OpenedAs, incident.Last.ID)
		incident.OpenedWith = cmp.Or(incident.OpenedWith, incident.Last.Severity)
		incident.Last.ID = currentID(incident.Last.ID)
		if incident.Open && incident.Key == "" {
			incident.Key = l.unusedKey(incident.OpenedAs)
		}
	}
}

// list returns the open incidents or the closed ones, in a fixed order.
func (l *Ledger) list(open bool) (all []*Incident) {
	for _, name := range textutil.SortedKeys(l.Incidents) {
		if x := l.Incidents[name]; x.Open == open {
			all = append(all, x)
		}
	}
	return all
}

// add adds a closed incident.
func (l *Ledger) add(id string) *Incident {
	x := &Incident{}
	l.Incidents[firstUnused(id, func(name string) bool { return l.Incidents[name] != nil })] = x
	return x
}

// unusedKey returns a key that no open incident has.
func (l *Ledger) unusedKey(id string) string {
	open := l.list(true)
	return firstUnused(id, func(key string) bool {
		return slices.ContainsFunc(open, func(x *Incident) bool { return x.Key == key })
	})
}

// firstUnused returns the first of id, id:2, id:3 and so on that is not in use.
func firstUnused(id string, inUse func(string) bool) string {
	name := id
	for n := 2; inUse(name); n++ {
		name = id + ":" + strconv.Itoa(n)
	}
	return name
}

// CitedLines returns a function that reports whether a line is evidence for an open incident.
func (l *Ledger) CitedLines() func(source string, line int) bool {
	type place struct {
		source string
		line   int
	}
	held := map[place]bool{}
	for _, incident := range l.Incidents {
		for _, e := range incident.Last.Evidence {
			if incident.Open {
				held[place{e.Source, e.Line}] = true
			}
		}
	}
	return func(source string, line int) bool { return held[place{source, line}] }
}

func (inc *Incident) event(kind, why string, d *diagnosis.Diagnosis) Event {
	ev := Event{Event: kind, Why: why, Diagnosis: *d, Incident: inc.Key, Rule: d.ID}
	ev.Diagnosis.ID = inc.OpenedAs
	return ev
}

// retract closes an incident that no finding reports. It may have become an earlier occurrence of one that reports
// another subject.
func (inc *Incident) retract(findings []diagnosis.Diagnosis) Event {
	for i := range findings {
		o := findings[i].OccurrenceAt(inc.Last.From.Time)
		if o != nil && o.Status == diagnosis.Resolved && o.From.Sub(inc.Last.From.Time).Abs() <= event.Nearby &&
			findings[i].Alarming() && findings[i].Layer == inc.Last.Layer {
			return inc.endWith(o)
		}
	}
	inc.Open = false
	return inc.event(Resolved, "no longer supported by the logs", &inc.Last)
}

// asRestart returns the routine event that an incident has turned out to be, or nil. A node that was stopped in an
// orderly way is down only until it starts: from then on, the same shutdown line begins a planned restart.
func (inc *Incident) asRestart(findings []diagnosis.Diagnosis) *diagnosis.Occurrence {
	was := &inc.Last
	for i := range findings {
		if findings[i].Role != diagnosis.Transient || !shareLine(was, &findings[i]) {
			continue
		}
		o := findings[i].OccurrenceAt(was.From.Time)
		if o != nil && o.From.Sub(was.From.Time).Abs() <= event.Simultaneous && o.Until.After(was.Last.Time) {
			return o
		}
	}
	return nil
}

// endWith closes an incident that ended as an occurrence of another finding did.
func (inc *Incident) endWith(o *diagnosis.Occurrence) Event {
	inc.Open = false
	inc.Last.Status = o.Status
	inc.Last.Last = o.Last
	inc.Last.Until = o.Until
	return inc.event(Resolved, recoveredAt(o.Until), &inc.Last)
}

func recoveredAt(t diagnosis.Time) string {
	return "recovered at " + timefmt.UTC.Format(t.Time, timefmt.Second)
}

// failsAgain reports whether d is ongoing, with a failure since inc was resolved. The lines that it quotes may all be
// older, as when a backend that refused connections now resets them.
func (inc *Incident) failsAgain(d *diagnosis.Diagnosis) bool {
	resolvedAt := event.Later(inc.Last.Last.Time, inc.Last.Until.Time)
	return d.Status == diagnosis.Ongoing && d.Last.Sub(resolvedAt) > event.Simultaneous
}

// accountsFor reports whether inc, which may be nil, already stands for d: it is open, or was resolved after d ended.
func (inc *Incident) accountsFor(d *diagnosis.Diagnosis) bool {
	return inc != nil && (inc.Open || inc.endedAfter(d))
}

// endedAfter reports whether d is over and has no failure since inc was resolved. Its rule and the lines that it quotes
// can still change.
func (inc *Incident) endedAfter(d *diagnosis.Diagnosis) bool {
	if d.Status != diagnosis.Resolved || d.Last.IsZero() {
		return false
	}
	// The late lines of a lagging log can move the end of the same occurrence, which is no news.
	isSameOccurrence := !d.From.IsZero() && d.From.Before(inc.Last.Until.Time)
	arrivedLate := isSameOccurrence && !d.Last.After(inc.logTimeAtEnd)
	// So can the dials that fail while a host that has reconnected is binding its services again.
	caughtUp := isSameOccurrence && shareService(&inc.Last, d) && d.Last.Sub(inc.Last.Until.Time) <= event.Nearby
	return arrivedLate || caughtUp || d.Last.Sub(inc.Last.Until.Time) <= event.Simultaneous
}

// hasRecurred reports whether d has a newer line for a signature that was already evidence for inc. Lines of other
// signatures are only follow-ups, such as the former leader returning after a failover.
func (inc *Incident) hasRecurred(d *diagnosis.Diagnosis) bool {
	showed := map[string]bool{}
	for i := range inc.Last.Evidence {
		showed[inc.Last.Evidence[i].Signature] = true
	}
	for i := range d.Evidence {
		e := &d.Evidence[i]
		if showed[e.Signature] && event.Later(e.Time.Time, e.Last.Time).After(inc.Newest.Time) {
			return true
		}
	}
	return false
}

func (inc *Incident) update(d *diagnosis.Diagnosis) {
	inc.Last = *d
	inc.CountDigits = max(inc.CountDigits, countDigits(d.Count))
	for _, name := range affected(d) {
		textutil.AppendUnique(&inc.Affected, name)
	}
}

// describeChanges describes the changes to a finding that an operator may act on. It returns "" if there are none.
func (inc *Incident) describeChanges(d *diagnosis.Diagnosis, mention func(string) string) string {
	const maxNamed = 3
	was := &inc.Last
	var why []string

	sameRule := d.ID == was.ID // the confidence and the count of different rules cannot be compared
	if !sameRule {
		why = append(why, "explanation changed from "+was.ID)
	}
	known := slices.Concat(inc.Affected, affected(was)) // an earlier version did not save Affected
	fresh := slices.DeleteFunc(affected(d), func(name string) bool { return slices.Contains(known, name) })
	if len(fresh) > 0 {
		why = append(why, "also affects "+textutil.AndAtMost(generic.Map(fresh, mention), maxNamed, "others"))
	}

	if d.Severity != was.Severity {
		why = append(why, "severity changed from "+string(was.Severity)+" to "+string(d.Severity))
	}
	if sameRule && d.Confidence.Rank() > was.Confidence.Rank() {
		why = append(why, "confidence rose from "+string(was.Confidence)+" to "+string(d.Confidence))
	}
	if d.ExplainedBy != was.ExplainedBy {
		if d.ExplainedBy != "" {
			why = append(why, "caused by "+d.ExplainedBy)
		} else {
			why = append(why, "no longer attributed to "+was.ExplainedBy)
		}
	}

	if sameRule && countDigits(d.Count) > inc.CountDigits {
		why = append(why, "ongoing, seen "+textutil.Thousands(d.Count)+" times")
	}
	return strings.Join(why, "; ")
}

// isNews reports whether some changes are worth an update. Two rules that share a headline can take turns to lead an
// outage with every retry.
func (inc *Incident) isNews(changes string, d *diagnosis.Diagnosis) bool {
	if changes == "" {
		return false
	}
	if d.Severity != inc.Last.Severity || cmp.Or(d.Headline, d.Title) != cmp.Or(inc.Last.Headline, inc.Last.Title) {
		return true
	}
	return !slices.Contains(inc.reported, changes)
}

// affected returns the sorted names of the nodes and services that a finding is about.
func affected(d *diagnosis.Diagnosis) []string {
	names := slices.Concat(d.Nodes, d.Place, d.FailingServices())
	slices.Sort(names)
	return slices.Compact(names)
}

// countDigits returns the number of decimal digits in n.
func countDigits(n int) int {
	digits := 1
	for ; n >= 10; n /= 10 {
		digits++
	}
	return digits
}

// latestEvidenceTime returns the time of the latest evidence for d. It uses the node's own clock, because corrected
// times can change as more lines arrive.
func latestEvidenceTime(d *diagnosis.Diagnosis) time.Time {
	var t time.Time
	for i := range d.Evidence {
		t = event.Later(t, event.Later(d.Evidence[i].Time.Time, d.Evidence[i].Last.Time))
	}
	return t
}
