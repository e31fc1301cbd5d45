package parser

import (
	"cmp"
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

// failureCounts counts the warnings, errors and crashes of a writer that rules match.
type failureCounts struct {
	all, ofSDK int
	series     failureSeries // the latest ambiguous errors of the Go SDK

	// suspect has the periods in which the writer retried, or crashed in a library that OpenZiti uses too.
	suspect []diagnosis.SuspectPeriod
}

// maxSuspectPeriods bounds the memory for one writer. Later failures extend the last period.
const maxSuspectPeriods = 1000

// addSuspect adds a period, or extends the last one if they have the same start.
func (c *failureCounts) addSuspect(from, to timestamp) {
	var period diagnosis.SuspectPeriod
	if from.hasDate() && to.hasDate() {
		period = diagnosis.SuspectPeriod{From: from.time(), To: to.time()}
	}

	n := len(c.suspect)
	if n == maxSuspectPeriods || n > 0 && c.suspect[n-1].From.Equal(period.From) {
		c.suspect[n-1].To = event.Later(c.suspect[n-1].To, period.To)
		return
	}
	c.suspect = append(c.suspect, period)
}

func (c *failureCounts) add(sign event.Sign) {
	if sign >= event.CommonError {
		c.all++
	}
	if sign >= event.AmbiguousSDK {
		c.ofSDK++
	}
}

// isUnfamiliar reports whether w is none of the programs that writers.yaml knows, and none of Android's.
func (w *writer) isUnfamiliar() bool { return !w.isCommon && !w.isSupervisor && w.kind != logcatWriter }

// noteIgnoredFailure counts the failure, if any, in an ignored line of w with the given sign.
func (a *recordAssembler) noteIgnoredFailure(w *writer, sign event.Sign, line *unwrappedLine, shape *lineShape) {
	c := &w.failures
	c.add(sign)
	if sign >= event.AmbiguousSDK {
		c.series.add(a.timeOfIgnored(line, shape))
		if c.series.looksLikeRetries() {
			c.addSuspect(c.series.times.first, c.series.times.last)
		}
	}

	isInDump := w.record != nil && w.record.assembled.held && w.record.assembled.kind == kindDump
	if isInDump && containsAny(unsafeString(line.payload), loadWriterSigns().SharedFrames) {
		at := a.timeOfIgnored(line, shape)
		c.addSuspect(at, at)
	}
}

// timeOfIgnored returns the time of an ignored line, without advancing the clock of any stream.
func (a *recordAssembler) timeOfIgnored(line *unwrappedLine, shape *lineShape) timestamp {
	own := shape.at.ifPlausible()
	if !own.hasDate() {
		own = timestamp{} // a relative time needs the earlier lines of its stream
	}

	st := stream{piece: &piece{}}
	st.key = pieceKey{file: a.root.key.file, host: string(line.stream)}
	st.clock.wall = a.statedDate

	wrap := st.clock.withYear(line.at.ifPlausible())
	if host := a.prefixClocks.hosts[Origin{File: st.key.file, Host: string(line.host())}]; host != nil &&
		lacksZone(wrap) && !own.hasDate() {
		wrap = host.lead.convert(wrap, a.source.Lines, false)
	}
	return a.applyZone(&st, st.clock.resolve(own, wrap))
}

// unfamiliar returns the unfamiliar writers that were ignored although rules match their errors, sorted by name.
func (ws *writerSet) unfamiliar() []diagnosis.UnfamiliarWriter {
	byName := map[string]diagnosis.UnfamiliarWriter{}
	for _, w := range ws.all {
		isIgnored := w.ignored > 0 && w.owner != ownedByZiti && w.kind != unitWriter
		if !isIgnored || !w.isUnfamiliar() || w.failures.all == 0 {
			continue
		}
		u := byName[w.label()] // the same tag may appear on several hosts
		u.Name = w.label()
		u.Errors += w.failures.all
		u.Suspect = append(u.Suspect, w.failures.suspect...)
		u.MayBeZiti = len(u.Suspect) > 0
		byName[u.Name] = u
	}

	var list []diagnosis.UnfamiliarWriter
	for _, u := range byName {
		slices.SortFunc(u.Suspect, func(a, b diagnosis.SuspectPeriod) int {
			return cmp.Or(a.From.Compare(b.From), a.To.Compare(b.To))
		})
		list = append(list, u)
	}
	slices.SortFunc(list, func(a, b diagnosis.UnfamiliarWriter) int { return cmp.Compare(a.Name, b.Name) })
	return list
}

// label returns the name by which the user can select the lines of w, or "" if those are the lines of a file.
func (w *writer) label() string {
	switch w.kind {
	case fileWriter:
		return ""
	case containerWriter:
		return cmp.Or(w.place, w.name)
	}
	return w.name
}
