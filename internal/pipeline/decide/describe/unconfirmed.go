package describe

import (
	"cmp"
	"slices"
	"strings"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// An uncertainty is what the logs leave open about a finding, and how the answer says so.
type uncertainty struct {
	// before and after enclose a headline. They fit both a sentence and a noun phrase, since a title can be either.
	before, after string
	check         string // the step that settles it, if the rule has none
}

const checkFullLogs = "Confirm the diagnosis by running zlog on the full logs from that time."

// uncertaintyOf returns what is open about a finding, or nil if it is confirmed or offers no diagnosis.
func uncertaintyOf(d *diagnosis.Diagnosis, c *finding.Linked) *uncertainty {
	if d.Confidence != diagnosis.Possible || c.Kind == finding.Unknown {
		return nil
	}

	guess := &uncertainty{before: `The problem may be "`, after: `"`, check: checkFullLogs}
	isGuess := c.Kind == finding.Check || c.Kind == finding.Rule && c.Best.Variant.Confidence == diagnosis.Possible
	switch bug := suspectedBug(c); {
	case isGuess && c.Rule != nil && c.Rule.Symptom, c.Bugs.RuledOut: // the failure itself is a fact
		return &uncertainty{after: " (earlier lines may show the cause)", check: checkFullLogs}
	case isGuess:
		return guess
	case bug != nil:
		guess.check = "Confirm the bug by comparing your version and symptoms with " + bug.Bug.Issue + "."
		if strings.HasPrefix(d.Title, bug.Title) {
			guess.before, guess.after = "This may be a known bug: ", ""
			return guess
		}
		return &uncertainty{after: " (may be a known bug)", check: guess.check} // the title only quotes the line
	case d.Permanent:
		return nil
	case c.Unconfirmed && d.Past():
		return &uncertainty{after: " (may have been harmless)"}
	case c.Unconfirmed && isAboutLifecycle(c): // an exit does not pass, but it can be intended
		return &uncertainty{after: " (may be part of a restart)", check: "Check whether the process is running now."}
	case c.Unconfirmed && c.Signature != nil && c.Signature.Program == "cli": // the CLI keeps no log
		return &uncertainty{after: " (may be temporary)", check: "Check whether the command still fails in this way."}
	case c.Unconfirmed:
		return &uncertainty{after: " (may be temporary)", check: "Confirm that the error still appears in the log."}
	}

	return &uncertainty{ // the text was pasted without the rest of its line
		after: " (the full log may show otherwise)",
		check: "Confirm the diagnosis by running zlog on the full log or output that contains this message.",
	}
}

// suspectedBug returns the signature of the bug to which c is attributed without proof, or nil.
func suspectedBug(c *finding.Linked) *rules.Signature {
	sig := cmp.Or(c.Bugs.Confirmed, c.Signature)
	if c.Kind != finding.Signature || sig.Bug == nil || sig.Bug.Explains(c.Scope.Node(c.LastLine().Node).Version) {
		return nil
	}
	return sig
}

// qualifyUnconfirmed hedges the headline of an unconfirmed finding. The summary does not repeat the doubt.
func qualifyUnconfirmed(d *diagnosis.Diagnosis, c *finding.Linked) {
	if open := uncertaintyOf(d, c); open != nil {
		c.Hedge(d, open.before, open.after)
	}
}

// endsInExit reports whether a process exited abnormally with one of the lines of c, or just after it.
func endsInExit(c *finding.Linked) bool {
	return c.GaveUp() || slices.ContainsFunc(c.Lines, func(m *event.Match) bool {
		if m.Level == event.LevelFatal || m.Effect == effect.ServiceExited {
			return true
		}

		node := c.Scope.History.Node(m.Node)
		if node == nil {
			return false
		}
		run := node.LifetimeAt(m.At)
		return run != nil && run.CrashLine() != nil && run.CrashLine().At.Sub(m.LastAt) <= event.Nearby
	})
}

// isAboutLifecycle reports whether the lines of c say that a process failed to start, to keep running or to stop.
func isAboutLifecycle(c *finding.Linked) bool {
	sig := c.Signature
	if sig == nil || c.Scope.Rules.LayerOf(sig) != diagnosis.ProcessLayer {
		return false
	}
	return sig.Operation != "" || sig.IsHarmlessAfterRestart()
}
