package analysis

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/base/timefmt"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/streams"
	"zlog/internal/model/history"
	"zlog/internal/model/nodes"
	"zlog/parser"
	"zlog/rules"
)

// maxUnfilteredWarnings is the most lines that an input of only warnings and errors may have before it is assumed to
// have been filtered by level.
const maxUnfilteredWarnings = 10

// filteredInputLimitations reports input that is missing a whole class of lines and therefore cannot support a healthy
// verdict. Every OpenZiti process logs many lines below the warning level, unless they were filtered out.
func (sess *Session) filteredInputLimitations(sources []diagnosis.Source, h *history.History) []diagnosis.Limitation {
	records := 0
	for i := range sources {
		records += sources[i].Events
	}

	isLog := func(s diagnosis.Source) bool { return s.Format != parser.FormatEvents }
	switch {
	case sess.hasOnlyWarnings(sources) && records > maxUnfilteredWarnings:
		return []diagnosis.Limitation{{
			ID:     diagnosis.WarningsOnly,
			Reason: "the logs contain only warnings and errors, and most causes appear in other lines",
			Need:   "the full logs",
		}}
	case records > 0 && len(h.Matches) == 0 && !slices.ContainsFunc(sources, isLog):
		return []diagnosis.Limitation{{
			ID:     diagnosis.EventsOnly,
			Reason: "the input is a controller's event stream, which records changes rather than errors",
			Need:   "the controller's log",
		}}
	}
	return sess.filteredControllerLimitations(h)
}

// filteredControllerLimitations reports the controllers whose logs were filtered, although other logs were not.
// An idle controller logs nothing but the handshakes and logins that it rejects, so those show no filter.
func (sess *Session) filteredControllerLimitations(h *history.History) (all []diagnosis.Limitation) {
	for _, n := range h.Controllers() {
		records := 0
		for _, piece := range n.Pieces() {
			records += piece.Records
		}
		if n.Quiet && records-sess.countRejections(n) > maxUnfilteredWarnings {
			all = append(all, diagnosis.Limitation{
				ID:     diagnosis.LogFiltered,
				Reason: "the log from " + n.Name + " has only warnings and errors, so problems there may be missed",
				Need:   "the full log from " + n.Name,
			})
		}
	}
	return all
}

// countRejections returns how many records of a node are about a handshake or a login that it rejected.
func (sess *Session) countRejections(n *nodes.Node) (count int) {
	counted := map[event.Position]bool{}
	for _, m := range n.Matches {
		sig := sess.analyzer.Rules.Signature(m.Signature)
		if sig == nil || counted[m.Position()] {
			continue
		}
		if sig.LoggedBy == rules.Listener || sess.analyzer.Rules.LayerOf(sig) == diagnosis.APILayer {
			counted[m.Position()] = true
			count += m.Count
		}
	}
	return count
}

// mostlyUnparsedLimitations reports input of which most lines were not parsed, naming the source if only one is
// affected.
func mostlyUnparsedLimitations(sources []diagnosis.Source) []diagnosis.Limitation {
	var names []string
	var unparsed, lines int
	for _, s := range streams.CountByLog(sources) {
		// A finding can also rest on a line that no format parses, so a long source counts without any records.
		if s.MostlyUnparsed() || s.Events == 0 && s.Unparsed > max(s.Continuation, maxExcerptRecords) {
			names = append(names, filepath.Base(s.Name))
			unparsed += s.Unparsed
			lines += s.Lines
		}
	}
	if len(names) == 0 {
		return nil
	}

	where := textutil.Count(len(names), "log", "logs")
	if len(names) == 1 {
		where = sourceLabel(names[0])
	}
	return []diagnosis.Limitation{{
		ID: diagnosis.MostlyUnparsed,
		Reason: fmt.Sprintf("%s of %s lines in %s were not parsed",
			textutil.Thousands(unparsed), textutil.Thousands(lines), where),
		Need: "the logs as OpenZiti wrote them",
	}}
}

// otherProgramLimitations reports input whose records may all be other programs'.
func (sess *Session) otherProgramLimitations() []diagnosis.Limitation {
	if !sess.lacksZiti {
		return nil
	}
	return []diagnosis.Limitation{{
		ID:     diagnosis.NoZitiLines,
		Reason: "nothing shows that an OpenZiti program wrote these lines",
		Need:   "the log of a controller, router or tunneler",
	}}
}

// ignoredWriterLimitations reports that an ignored program may be OpenZiti's. The sources name it.
func ignoredWriterLimitations(sources []diagnosis.Source) []diagnosis.Limitation {
	if !slices.ContainsFunc(sources, func(s diagnosis.Source) bool { return s.HasPossibleZitiWriter() }) {
		return nil
	}
	return []diagnosis.Limitation{{
		ID:     diagnosis.WriterIgnored,
		Reason: "an ignored program logged errors that OpenZiti logs too",
		Need:   "a separate run on the log of the ignored program",
	}}
}

// droppedLineLimitations returns a limitation for each notice in which a log collector says that it dropped lines, and
// one for the logs whose lines a pager cut off.
func droppedLineLimitations(sources []diagnosis.Source) []diagnosis.Limitation {
	var limits []diagnosis.Limitation
	var paged []string
	for i := range sources {
		name := sourceLabel(filepath.Base(sources[i].Name))
		for _, what := range sources[i].Lost {
			if what == parser.CutByPager {
				paged = append(paged, name)
				continue
			}
			limits = append(limits, diagnosis.Limitation{
				ID:     diagnosis.LinesLost,
				Reason: "in " + name + ", " + what,
				Need:   "the missing lines",
			})
		}
	}
	if len(paged) == 0 {
		return limits
	}

	return append(limits, diagnosis.Limitation{
		ID: diagnosis.LinesCut,
		Reason: "a pager cut off lines in " + textutil.AndAtMost(paged, 3, "other logs") +
			" at `>`; to get the whole lines, redirect the command's output to a file",
		Need: "the whole lines, saved without a pager",
	})
}

// unobservedLimitations reports the periods that were given up to stay within the memory budget.
func (sess *Session) unobservedLimitations(set *nodes.Set) []diagnosis.Limitation {
	var until time.Time
	logs := map[string]bool{}
	for _, l := range sess.History.Record.Logs() {
		end := l.UnobservedUntil.Add(-set.OffsetOf(l.Source, l.Stream))
		if l.Truncated && !sess.following && !end.Before(sess.from) {
			until = event.Later(until, end)
			logs[sourceLabel(filepath.Base(l.Source))] = true
		}
	}
	if len(logs) == 0 {
		return nil
	}

	period := "the first lines"
	need := "a shorter part of the logs"
	if !until.IsZero() {
		period = "the lines up to " + timefmt.UTC.Format(until, timefmt.DayMinute)
		need = "a second run with --until"
	}
	return []diagnosis.Limitation{{
		ID: diagnosis.Unobserved, Need: need,
		Reason: fmt.Sprintf("%s in %s were not analyzed, because there are too many to keep", period,
			textutil.AndAtMost(textutil.SortedKeys(logs), 3, "other logs")),
	}}
}

func sourceLabel(name string) string {
	if name == "-" {
		return "the input"
	}
	return name
}

// collectionFailures returns the hosts and logs that "zlog collect" could not read.
func (sess *Session) collectionFailures() []diagnosis.Limitation {
	var limits []diagnosis.Limitation
	for _, collection := range sess.evidence.Collections() {
		for _, m := range collection.Missed {
			if m.Required {
				limits = append(limits, diagnosis.Limitation{
					ID: diagnosis.NotCollected, Need: m.What + " from " + m.Target,
					Reason: fmt.Sprintf("could not collect %s from %s: %s", m.What, m.Target, m.Reason),
				})
			}
		}
	}
	return limits
}

// unassignedLimitations names the failing units and pods that were left out. A site can give OpenZiti's any name.
// A unit's description tells it from OpenZiti's own, but nothing tells a pod, so that withholds the all-clear.
func unassignedLimitations(names []string) []diagnosis.Limitation {
	if len(names) == 0 {
		return nil
	}

	id := diagnosis.Unassigned
	if slices.ContainsFunc(names, func(name string) bool { return strings.HasPrefix(name, "pod ") }) {
		id = diagnosis.UnassignedPod
	}
	return []diagnosis.Limitation{{
		ID: id,
		Reason: "The failures of " + textutil.AndAtMost(names, 3, "others") + " were left out, because no line shows " +
			"that they concern OpenZiti. If they do, add that program's log",
	}}
}
