package parser

import (
	"bytes"
	"cmp"
	"fmt"
	"hash/crc32"
	"slices"
	"strconv"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/evidence"
)

// maxUnstructuredLines is the number of unstructured lines per source that are emitted whatever they say. Later ones
// are emitted only if they mention an OpenZiti program.
const maxUnstructuredLines = 10_000

// maxGaps limits the notices of lost lines that are kept per source.
const maxGaps = 100

// addUnstructured counts a line that is not a record, and emits it if it may concern an OpenZiti program. Such lines
// come from systemd, package scripts, shells and CLIs, or are partial records. They are rare, so they bypass the
// filter.
func (a *recordAssembler) addUnstructured(st *stream, p, ident []byte, wrapperTime timestamp, info *lineInfo) {
	a.learnYearFromSystemctl(p)
	if evidence.IsCLIOutput(p) { // the log is too long for cutCLIOutput, or the output is in a wrapper
		a.source.Skipped = []diagnosis.SkipReason{evidence.InsideLog}
	}

	st.wrapper = cmp.Or(st.wrapper, a.wrapper)
	isOtherUnit := info.workload != nil && st.workload.IsOtherUnit()
	relevant := !isOtherUnit && (info.workload != nil || a.mentionsKnownProgram(p))

	program := ""
	if info.clusterEvent {
		program = deploymentProgram
	} else if a.session.owns(info.line) {
		program = a.session.kind.Program
	}

	switch {
	case info.success:
		a.source.Events++
		a.session.successes++
		a.countFormat(FormatSession)
	case isOtherUnit && len(ident) > 0:
		a.source.Ignored++
	case relevant && wrapperTime.clock != event.ClockNone, a.session.owns(info.line), info.described:
		a.source.Continuation++ // from systemd, a command or Kubernetes
	default:
		a.source.Unparsed++
	}
	if relevant {
		a.recordJournaldSuppression(st, p, wrapperTime)
	}

	if !a.emitUnstructured {
		return
	}
	if !relevant && !isOtherUnit && !a.acceptsUnattributedLine(st, ident) && !a.isWantedText(p, info) {
		a.addUnrelated(st, p, ident, wrapperTime, info)
		return
	}
	a.unstructuredCount++

	at := a.emitLoose(st, p, wrapperTime, program, info)
	if relevant {
		st.times.extend(at)
		a.times.extend(at) // the log goes on after the process has exited
		a.noteCutoff(st, at)
	}
}

// addUnrelated emits a line that is no evidence, such as another program's, if Options.IncludeUnrelated is set. The
// name of its writer, if any, stays in front of it.
func (a *recordAssembler) addUnrelated(st *stream, p, ident []byte, wrapperTime timestamp, info *lineInfo) {
	p = trimTrailingSpace(p)
	isWanted := info.wanted || !a.hasFilter
	if !a.emitUnrelated || !isWanted || len(p) == 0 {
		return
	}

	if len(ident) > 0 {
		p = slices.Concat(ident, []byte(": "), p)
	}
	a.emitLoose(st, p, wrapperTime, "", info)
}

// emitLoose emits a line that is not a record, and returns its time.
func (a *recordAssembler) emitLoose(
	st *stream, p []byte, wrapperTime timestamp, program string, info *lineInfo,
) timestamp {
	// Events leave in line order. The exception is a crash dump, which systemd's lines about the exit often interrupt.
	if st.held && !st.emitted && st.kind != kindDump {
		st.emitted = true
		a.emitHeld(st)
	}

	own, n, _, _ := a.classifier.parseTimestamp(p)
	if n > 0 && n < len(p) && p[n] == ' ' && wrapperTime.clock == event.ClockNone { // docker logs -t
		if hasNanoseconds(p[:n]) {
			a.noteEnvelope(st, diagnosis.RuntimeTimestamp)
		}
		wrapperTime = own
		p = bytes.TrimLeft(p[n:], " ")
	}

	a.inferYear(st, timestamp{}, wrapperTime)
	at := a.timeOfPrefix(st, wrapperTime)
	if at.clock == event.ClockNone {
		at = st.clock.last
		if info.isBoot && st.lastLoose.clock == at.clock && at.before(st.lastLoose) {
			at = st.lastLoose
		}
	} else {
		st.lastLoose = at
	}
	at = a.applyZone(st, at)
	st.looseClock = max(st.looseClock, at.clock)

	text := a.eventText(p)
	a.ev = event.Event{
		Source: a.source.Name,
		Line:   info.line,
		Lines:  info.lines,
		Stream: st.id,
		Time:   at.time(),
		Clock:  at.clock,
		Msg:    text,
		Text:   text,
		Fields: a.session.label(a.fields[:0], info.line),
		Marks:  info.marks,
		Marked: info.marksComplete,
		Loose:  !info.isBoot,

		Untimed:  isBorrowed(at, timestamp{}, wrapperTime),
		Program:  program,
		Checksum: crc32.Checksum(p, castagnoli),
	}
	if info.message != "" {
		a.ev.Msg, a.ev.Marked = info.message, false
	}
	if info.eventAge != "" {
		a.ev.Add("age", info.eventAge)
	}
	a.emit(&a.ev)
	a.ev.Loose = false // the JSON fast path does not reset this field
	return at
}

// acceptsUnattributedLine reports whether to emit an unstructured line of st that mentions no known program.
func (a *recordAssembler) acceptsUnattributedLine(st *stream, ident []byte) bool {
	if a.unstructuredCount >= maxUnstructuredLines {
		return false
	}
	hasPID := bytes.HasSuffix(ident, []byte("]")) // its writer has been judged; see ignores
	return hasPID || st.name == a.unwrapper.described.name || !a.isBystander(st)
}

// isWantedText asks WriterFilter.Wants about an unstructured line.
func (a *recordAssembler) isWantedText(p []byte, info *lineInfo) bool {
	return a.isWantedAnyway(&unwrappedLine{payload: p}, &lineShape{kind: kindUnknown}, info)
}

// isBystander reports whether a host, pod or container has logged no records although others have. What Docker,
// Kubernetes or a script says about it is then no evidence.
func (a *recordAssembler) isBystander(st *stream) bool {
	return st.name != "" && st.program.records == 0 && a.source.Events > 0 && !mentionsZiti([]byte(st.name))
}

// mentionsZiti reports whether p contains the name of an OpenZiti program.
func mentionsZiti(p []byte) bool {
	for _, name := range zitiProgramNames() {
		if bytes.Contains(p, []byte(name)) {
			return true
		}
	}
	return false
}

// mentionsKnownProgram reports whether p contains the name of an OpenZiti program or of a stream that has records.
func (a *recordAssembler) mentionsKnownProgram(p []byte) bool {
	if mentionsZiti(p) {
		return true
	}
	for _, st := range a.streams {
		if name := st.name; len(name) > 3 && st.program.records > 0 && bytes.Contains(p, []byte(name)) {
			return true
		}
	}
	return false
}

// recordJournaldSuppression records a gap if p is journald's notice that it dropped lines (RateLimitBurst in
// journald.conf):
//
//	Suppressed 5321 messages from ziti-controller.service
func (a *recordAssembler) recordJournaldSuppression(st *stream, p []byte, wrapperTime timestamp) {
	rest, ok := bytes.CutPrefix(p, []byte("Suppressed "))
	if !ok {
		return
	}
	number, unit, found := bytes.Cut(rest, []byte(" messages from "))
	n, err := strconv.Atoi(string(number))
	if !found || err != nil || len(a.source.Gaps) >= maxGaps {
		return
	}

	from, to := a.applyZone(st, st.clock.last), a.applyZone(st, a.timeOfPrefix(st, wrapperTime))
	a.recordLoss(from.time(), to.time(), fmt.Sprintf(
		"journald dropped %d lines of %s because of rate limiting (RateLimitBurst in journald.conf)", n, unit))
}

// recordLoss records a gap in which lines are known to be missing.
func (a *recordAssembler) recordLoss(from, to time.Time, reason string) {
	a.source.Gaps = append(
		a.source.Gaps,
		diagnosis.Gap{From: diagnosis.Time{Time: from}, To: diagnosis.Time{Time: to}, Reason: reason},
	)
	a.source.Lost = append(a.source.Lost, reason)
}
