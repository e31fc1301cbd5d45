package plan

import (
	"fmt"
	"slices"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/nodes"
)

// searchSuppliedLogs has the steps that would fetch the log of a peer search it instead, if it is part of the input.
func (d *draft) searchSuppliedLogs() {
	for i := range d.Remediation {
		st := &d.Remediation[i]
		if !st.AsksPeerLog || st.Command == "" {
			continue
		}
		peer := d.loggedPeer(st.RunOn)
		if peer == nil {
			continue
		}

		at := func(offset time.Duration) string { return d.Last.Add(offset).UTC().Format(time.RFC3339) }
		values := map[string]string{"peer": peer.Name, "from": at(-event.Nearby), "until": at(event.Nearby)}
		for _, search := range d.recipeSteps("recipe-search-supplied-log", values) {
			st.Command, st.Script, st.Does = search.Command, search.Script, search.Does
			st.SetRunOn(search.RunOn)
		}
	}
}

// loggedPeer returns the node on which a step is run, if its log covers the last failure on the same clock, or nil.
func (d *draft) loggedPeer(on diagnosis.RunOn) *nodes.Node {
	h := d.Finding.Scope.History
	peer, controllers := h.Node(on.Place), h.Controllers()
	if d.set.RunOnKind(on.Place) == diagnosis.Controller && len(controllers) == 1 && len(h.MemberNames()) <= 1 {
		peer = controllers[0]
	}
	if peer == nil || peer.Offset != 0 || !event.HasDate(d.Last.Time) {
		return nil
	}
	if d.Last.Before(peer.First) || d.Last.Sub(peer.Last) > event.Simultaneous {
		return nil
	}
	return peer
}

// citeListedFiles has a check refer to the row of its file, if that follows the last failure in the same paste. A check
// before a step with a warning stays, because the file may have changed since.
func (d *draft) citeListedFiles() {
	if len(d.Finding.Lines) == 0 {
		return
	}

	failure := d.Finding.LastLine()
	for i := range slices.Backward(d.Remediation) {
		st := &d.Remediation[i]
		if st.Danger != "" {
			return
		}
		for _, file := range slices.Backward(d.Finding.Scope.Source(failure.Source).Files) {
			if st.Purpose == diagnosis.ToCheck && st.Command == "ls -l "+file.Path && file.Line > failure.Line {
				st.Do = textutil.AppendSentence(st.Do, fmt.Sprintf("Line %d of the paste lists it.", file.Line))
				st.Command = ""
				st.SetRunOn(diagnosis.RunOn{})
			}
		}
	}
}
