package plan

import (
	"fmt"
	"path"
	"slices"
	"strings"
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
		values := map[string]string{"peer": peer.Name, "from": at(-event.Nearby), "until": at(event.Simultaneous)}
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

// citePastedOutput has a check refer to its output, if that follows the failure in the same paste. A check before a
// step with a warning stays, because the host may have changed since.
func (d *draft) citePastedOutput() {
	if len(d.Evidence) == 0 {
		return
	}

	failure := &d.Evidence[0]
	pasted := d.Finding.Scope.Source(failure.Source).Commands
	for i := range slices.Backward(d.Remediation) {
		st := &d.Remediation[i]
		if st.Danger != "" {
			return
		}
		for _, typed := range slices.Backward(pasted) {
			if st.Purpose == diagnosis.ToCheck && typed.Line > failure.Line && printsSame(typed.Text, st.Command) {
				st.Do = textutil.AppendSentence(st.Do, fmt.Sprintf("Use the output at %s:%d.", failure.Source, typed.Line))
				st.Command = ""
				st.SetRunOn(diagnosis.RunOn{})
			}
		}
	}
}

// longListing captures the path of a command that shows the owners and modes of a file, or of those in a directory.
var longListing = textutil.LazyRegexp(`^ls -[ahn]*l[ahn]* (/\S+)$`)

// printsSame reports whether the output of a typed command includes that of a wanted one.
func printsSame(typed, wanted string) bool {
	typed, wanted = strings.TrimPrefix(typed, "sudo "), strings.TrimPrefix(wanted, "sudo ")
	listed, file := longListing().FindStringSubmatch(typed), longListing().FindStringSubmatch(wanted)
	if listed == nil || file == nil {
		return wanted != "" && typed == wanted
	}
	return slices.Contains([]string{file[1], path.Dir(file[1])}, path.Clean(listed[1]))
}
