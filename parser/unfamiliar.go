package parser

import (
	"cmp"
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

// minSDKFailures is how often an ignored writer must log an ambiguous error of the Go SDK to be suspected of using it.
// The SDK retries, so a failure that lasts is logged many times.
const minSDKFailures = 3

// failureCounts counts the warnings, errors and crashes of a writer that rules match.
type failureCounts struct {
	all, ofSDK     int
	hasSharedCrash bool // it crashed in a library that OpenZiti uses too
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
func (w *writer) noteIgnoredFailure(sign event.Sign, line []byte) {
	w.failures.add(sign)
	isInDump := w.record != nil && w.record.assembled.held && w.record.assembled.kind == kindDump
	if isInDump && containsAny(unsafeString(line), loadWriterSigns().SharedFrames) {
		w.failures.hasSharedCrash = true
	}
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
		u.MayBeZiti = u.MayBeZiti || w.failures.ofSDK >= minSDKFailures || w.failures.hasSharedCrash
		byName[u.Name] = u
	}

	var list []diagnosis.UnfamiliarWriter
	for _, u := range byName {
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
