package summary

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/base/timefmt"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

// describeHealthy fills in the answer for a result without problems.
func (a *Answer) describeHealthy(r *diagnosis.Result) {
	a.Status = StatusHealthy
	a.Headline = "No problems found"
	a.Subtitle = a.describeAnalyzedInput(r)
	if len(r.ShortOutages) > 0 && len(r.Unrecovered) == 0 {
		a.Headline = "No current problems"
	}
	if _, _, clipped := requestedSpan(r); clipped {
		a.Headline += " in the requested time range"
	}
	if len(r.Stopped) > 0 {
		a.Headline += ", but " + a.describeStops(r, r.Stopped)
	} else if slices.ContainsFunc(r.Limitations, provesMissingLines) {
		a.Headline += ", but the logs are incomplete"
	} else if slices.ContainsFunc(r.Limitations, diagnosis.Limitation.IsOfInput) {
		a.Headline += ", but the logs may be incomplete"
	}

	if countErrors(r.Unrecognized) > 0 {
		a.Unrecognized = r.Unrecognized
	}
	if d := unjoinedClusters(r); d != nil {
		about := ForFinding(r, d)
		a.Headline = "No problems found, but these controllers form separate clusters"
		a.Finding = d
		a.Explanation = about.Explanation
		a.Evidence = about.Evidence
	}

	changes := a.Clock.membershipNotes(r)
	if len(changes) > 0 {
		a.Members = a.Clock.Members(&r.Memberships[0].Table, false)
	}
	sentences := slices.Concat(a.shortOutageNotes(r), a.openFailureNotes(r), changes)
	a.Explanation = cmp.Or(a.Explanation, strings.Join(sentences, " "))
	a.Notes = slices.Concat(a.frequentRestartNotes(r), a.eventNotes(r), a.interruptionNote(r), dispositionNotes(r))
}

// provesMissingLines reports whether u shows that the input lacks something. An idle process logs nothing, so a log
// that ends early may be whole.
func provesMissingLines(u diagnosis.Limitation) bool {
	return u.IsOfInput() && u.ID != diagnosis.EndsAtStart && u.ID != diagnosis.EndsEarly
}

// describeStops returns a clause about the nodes whose logs end with a shutdown.
func (a *Answer) describeStops(r *diagnosis.Result, all []diagnosis.Stop) string {
	var names []string
	var last diagnosis.Time
	for _, stop := range all {
		names = append(names, diagnosis.InSentence(r.Nodes, stop.Node))
		last.Time = event.Later(last.Time, stop.At.Time)
	}
	slices.Sort(names)

	when := ""
	if at := a.Clock.At(last); at != "" {
		when = textutil.Plural(len(all), " at ", " by ") + at
	}
	return textutil.AndAtMost(names, 3, "others") + " shut down" + when +
		textutil.Plural(len(all), " and has", " and have") + " not restarted"
}

// openFailureNotes mentions what is no finding, and yet is not known to be over or harmless.
func (a *Answer) openFailureNotes(r *diagnosis.Result) (out []string) {
	const minRepeats = 10
	out = append(a.unrecoveredNote(r), a.lossNotes(r)...)
	out = append(out, a.disconnectionNote(r)...)
	for _, u := range r.Limitations {
		if u.ID == diagnosis.Unassigned || u.ID == diagnosis.UnassignedPod {
			out = append(out, EnsurePeriod(u.Reason))
		}
	}
	for _, s := range r.Signatures {
		if s.Resets > 0 {
			out = append(out, fmt.Sprintf("Backend servers reset %s of one host's %s connections, and the logs do "+
				"not show whether they had responded first.",
				textutil.Thousands(s.Resets), textutil.Thousands(s.Connections)))
		}
	}

	for _, u := range r.Unrecognized {
		if u.Count >= minRepeats && !u.First.IsZero() && a.Unrecognized == nil {
			return append(out, fmt.Sprintf("A warning that matches no rule was logged %s times since %s: %s",
				textutil.Thousands(u.Count), a.Clock.At(u.First),
				ElideMiddleBytes(ReadableMessage(u.Text), MaxWholeQuote)))
		}
	}
	return out
}

// lossNotes mentions the services that have lost their hosts, although no finding says that dials fail.
func (a *Answer) lossNotes(r *diagnosis.Result) (out []string) {
	var services []string
	var last diagnosis.Time
	for _, loss := range r.Unhosted {
		if loss.Service == "" {
			out = append(out, a.Clock.UntracedLoss(loss.At))
		} else {
			services = append(services, loss.Service)
			last.Time = event.Later(last.Time, loss.At.Time)
		}
	}

	if n := len(services); n > 0 {
		format := textutil.Plural(n, "Service %s lost its last known host or terminator at %s.",
			"Services %s had lost their last known hosts or terminators by %s.")
		out = append(out, fmt.Sprintf(format, textutil.AndAtMost(services, 2, "others"), a.Clock.At(last)))
	}
	return out
}

// UntracedLoss says when terminators were removed whose services are unknown, or returns "" for the zero time.
func (c Clock) UntracedLoss(at diagnosis.Time) string {
	if at.IsZero() {
		return ""
	}
	return "Terminators of services that no line names were removed at " + c.At(at) + ", and none was created since."
}

// unrecoveredNote mentions the services whose last dials failed.
func (a *Answer) unrecoveredNote(r *diagnosis.Result) (out []string) {
	var services []string
	var last diagnosis.Time
	failed := 0
	for _, tally := range r.Unrecovered {
		services = append(services, tally.Service)
		last.Time = event.Later(last.Time, tally.Last.Time)
		failed += tally.Failed
	}

	if failed > 0 {
		out = append(out, fmt.Sprintf("%s to %s failed (last at %s), and no later success is logged.",
			textutil.Count(failed, "dial", "dials"), textutil.AndAtMost(services, 2, "other services"),
			a.Clock.At(last)))
	}
	return out
}

func (a *Answer) disconnectionNote(r *diagnosis.Result) []string {
	all := r.Disconnected
	var peers []string
	for _, d := range all {
		peers = append(peers, diagnosis.InSentence(r.Nodes, d.Peer))
	}

	switch len(all) {
	case 0:
		return nil
	case 1:
		who := textutil.AndAtMost(diagnosis.AllInSentence(r.Nodes, all[0].Nodes), 2, "other nodes")
		return []string{fmt.Sprintf("%s lost the connection to %s at %s, and no reconnect is logged.",
			diagnosis.CapitalizeRole(who), peers[0], a.Clock.At(all[0].Since))}
	}
	return []string{fmt.Sprintf("The connections to %s were lost, and no reconnect is logged.",
		textutil.AndAtMost(peers, 2, "other nodes"))}
}

// unjoinedClusters returns the diagnosis that concerns several clusters at once, or nil. Each of them is healthy, but
// they may have been meant to be one.
func unjoinedClusters(r *diagnosis.Result) *diagnosis.Diagnosis {
	for i := range r.Diagnoses {
		d := &r.Diagnoses[i]
		if d.Cluster == "" && slices.ContainsFunc(r.Clusters, func(c diagnosis.Cluster) bool {
			return slices.ContainsFunc(d.Nodes, func(n string) bool { return slices.Contains(c.Nodes, n) })
		}) {
			return d
		}
	}
	return nil
}

// maxEventNotes is how many routine events, such as a planned restart, are described individually.
const maxEventNotes = 2

// eventNotes describes the routine events in logs without a problem.
func (a *Answer) eventNotes(r *diagnosis.Result) []string {
	var out []string
	more := 0
	for i := range r.Diagnoses {
		switch d := &r.Diagnoses[i]; {
		case d == a.Finding, isCountedAsFrequent(r, d):
		case len(out) < maxEventNotes && len(plannedDowntimes(r, d)) > 1:
			out = append(out, a.restartNote(d, plannedDowntimes(r, d)))
		case len(out) < maxEventNotes:
			out = append(out, a.eventNote(r, d))
		default:
			more++
		}
	}

	if more > 0 {
		out = append(out, textutil.Count(more, "more routine event is", "more routine events are")+" not shown.")
	}
	return out
}

// eventNote returns the first sentence of a finding, with the time of the event that it describes.
func (a *Answer) eventNote(r *diagnosis.Result, d *diagnosis.Diagnosis) string {
	note := strings.TrimSuffix(a.Clock.RewriteTimestamps(firstSentence(d.Summary)), ".")
	at := a.Clock.At(d.SummaryAt)
	first := a.Clock.At(startOf(d))
	n := len(d.Occurrences)
	if n > 0 {
		first = a.Clock.At(d.Occurrences[0].From)
	}

	if down := plannedDowntimes(r, d); len(down) == 1 && down[0].To.Sub(down[0].From.Time) >= time.Minute {
		note += " after " + textutil.Duration(down[0].To.Sub(down[0].From.Time))
	}

	switch {
	case n > 1 && at != "":
		return fmt.Sprintf("%s (%s; one of %d such events, starting %s).", note, at, n, first)
	case n > 1 && first != "":
		return fmt.Sprintf("%s (%d times, starting %s).", note, n, first)
	case cmp.Or(at, first) != "":
		return note + " (" + cmp.Or(at, first) + ")."
	}
	return note + "."
}

// plannedDowntimes returns, in time order, the periods in which the nodes of a finding about clean restarts were down.
func plannedDowntimes(r *diagnosis.Result, d *diagnosis.Diagnosis) []diagnosis.Span {
	if !isCleanRestart(d) {
		return nil
	}

	var out []diagnosis.Span
	for _, lane := range r.Timeline.Lanes {
		for i, s := range lane.Spans {
			restarted := slices.ContainsFunc(lane.Spans[i:],
				func(s diagnosis.Span) bool { return s.State == diagnosis.LaneUp })
			if s.State == diagnosis.LaneDown && restarted && slices.Contains(d.Nodes, lane.Node) &&
				diagnosis.AnyOverlaps(d.Occurrences, s.From.Time, s.To.Time) {
				out = append(out, s)
			}
		}
	}

	slices.SortStableFunc(out, func(a, b diagnosis.Span) int { return a.From.Compare(b.From.Time) })
	return out
}

// restartNote sums up several planned restarts, so that a rolling restart does not read as one outage of all nodes.
func (a *Answer) restartNote(d *diagnosis.Diagnosis, down []diagnosis.Span) string {
	days := map[string]bool{}
	rolling := len(d.Nodes) > 1
	longest := time.Duration(0)
	for i, s := range down {
		days[a.Clock.Zone.Format(s.From.Time, timefmt.Date)] = true
		rolling = rolling && (i == 0 || !s.From.Before(down[i-1].To.Time))
		longest = max(longest, s.To.Sub(s.From.Time))
	}

	note := fmt.Sprintf("%d planned restarts of %s", len(down), shortenLists(textutil.And(d.Nodes)))
	if len(days) > 1 {
		note += fmt.Sprintf(" on %d days", len(days))
	}
	if rolling {
		note += ", one at a time"
	}
	return fmt.Sprintf("%s, starting %s; the longest took %s.", note, a.Clock.At(down[0].From),
		textutil.Duration(longest))
}

// interruptionNote sums up the brief failures. Those during a finding are not among them.
func (a *Answer) interruptionNote(r *diagnosis.Result) []string {
	bursts := r.Interruptions
	if bursts == nil || bursts.Count == len(r.ShortOutages) && bursts.Unrecovered.IsZero() {
		return nil
	}

	kind := "burst"
	if bursts.Longest() < event.MinRunLength {
		kind = "brief " + kind
	}
	subject := textutil.Count(bursts.Count, kind, kind+"s") + " of errors"
	isOnly := func(s diagnosis.Signature) bool { return len(bursts.Signatures) == 1 && s.ID == bursts.Signatures[0] }
	if k := slices.IndexFunc(r.Signatures, isOnly); k >= 0 {
		subject = textutil.Count(bursts.Count, kind, kind+"s") + ` of "` + r.Signatures[k].Title + `"`
	}
	if len(r.ShortOutages) > 0 {
		subject = "In all, " + subject
	}

	switch {
	case !bursts.Unrecovered.IsZero():
		last := a.Clock.At(bursts.Unrecovered)
		return []string{subject + " occurred. No recovery is logged yet, but the logs end soon after " + last + "."}
	case bursts.Longest() < time.Second:
		return []string{subject + " came and went."}
	case bursts.Count == 1:
		return []string{subject + " ended after " + textutil.Duration(bursts.Longest()) + "."}
	default:
		return []string{subject + " came and went; the longest lasted " + textutil.Duration(bursts.Longest()) + "."}
	}
}

// dispositionNotes counts the types of warning and error that are no problem, by the reason for that. It cannot count
// lines, because one line may match several signatures.
func dispositionNotes(r *diagnosis.Result) []string {
	counts := map[diagnosis.Disposition]int{}
	for _, s := range r.OtherMessages() {
		counts[s.Disposition]++
	}
	for _, u := range r.Unrecognized {
		counts[u.Disposition]++
	}

	var parts []string
	total := 0
	for _, d := range []diagnosis.Disposition{diagnosis.Harmless, diagnosis.Recovered, diagnosis.Isolated} {
		total += counts[d]
		if counts[d] > 0 {
			parts = append(parts, fmt.Sprintf("%d %s", counts[d], d))
		}
	}
	if total == 0 {
		return nil
	}

	if len(parts) == 1 {
		_, reason, _ := strings.Cut(parts[0], " ")
		return []string{"Ignored " + textutil.Count(total, "type", "types") + " of " + reason + " warning or error."}
	}
	return []string{"Ignored " + textutil.Count(total, "type", "types") + " of warning or error: " +
		textutil.And(parts) + "."}
}

// maxNamedClusters is how many clusters with the same verdict are named instead of counted.
const maxNamedClusters = 4

// clusterNotes returns the verdict for each cluster if the logs come from more than one.
func clusterNotes(r *diagnosis.Result) []string {
	if len(r.Clusters) < 2 {
		return nil
	}

	names := map[diagnosis.Verdict][]string{}
	for _, c := range r.Clusters {
		name := c.Name
		if strings.Contains(name, ", ") { // named after its controllers
			name = "[" + name + "]"
		}
		names[c.Verdict] = append(names[c.Verdict], name)
	}

	var note strings.Builder
	fmt.Fprintf(&note, "The logs come from %d clusters.", len(r.Clusters))
	for _, v := range []struct {
		verdict diagnosis.Verdict
		label   string
	}{{diagnosis.Problem, "With problems"}, {diagnosis.NotAssessable, "Not enough data"},
		{diagnosis.Healthy, "Healthy"}} {
		switch n := len(names[v.verdict]); {
		case n > maxNamedClusters:
			fmt.Fprintf(&note, " %s: %d clusters.", v.label, n)
		case n > 0:
			fmt.Fprintf(&note, " %s: %s.", v.label, textutil.And(names[v.verdict]))
		}
	}
	if d := unjoinedClusters(r); d != nil && r.Verdict != diagnosis.Healthy && !slices.Contains(Findings(r), d) {
		note.WriteString(" " + EnsurePeriod(d.Summary))
	}
	return []string{note.String()}
}
