package summary

import (
	"cmp"
	"fmt"
	"slices"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
)

// maxRestartNotes is how many nodes get a sentence each about their frequent restarts.
const maxRestartNotes = 3

// describeAbruptRestarts is the answer when frequent restarts without a shutdown are all that prevents an all-clear.
func (a *Answer) describeAbruptRestarts(r *diagnosis.Result) {
	abrupt := generic.Filter(r.Restarts, diagnosis.Restarts.IsAbrupt)
	a.Headline = textutil.AndAtMost(restartedNodes(r, abrupt), 3, "others") +
		" restarted repeatedly, and did not always log a shutdown"
	a.Explanation = "A kill or a crash cannot be ruled out. " +
		"Run `zlog rules show exits-silently-in-loop` for the checks."
}

// frequentRestartNotes gives the count of each node that restarted frequently, the most worrying first.
func (a *Answer) frequentRestartNotes(r *diagnosis.Result) (out []string) {
	all := slices.SortedStableFunc(slices.Values(r.Restarts), func(x, y diagnosis.Restarts) int {
		return cmp.Or(y.Abrupt-x.Abrupt, y.Count-x.Count)
	})

	shown := all[:min(len(all), maxRestartNotes)]
	for i, node := range restartedNodes(r, shown) {
		out = append(out, a.frequentRestartNote(node, shown[i]))
	}
	if rest := all[len(shown):]; len(rest) > 0 {
		counts := generic.Map(rest, func(x diagnosis.Restarts) string {
			return fmt.Sprintf("%s (%d times)", x.Node, x.Count)
		})
		out = append(out, textutil.AndAtMost(counts, maxRestartNotes, "others")+" also restarted frequently.")
	}
	return out
}

func (a *Answer) frequentRestartNote(node string, x diagnosis.Restarts) string {
	note := fmt.Sprintf("%s restarted %s times from %s to %s", node, textutil.Thousands(x.Count),
		a.Clock.At(x.First), a.Clock.At(x.Last))
	if x.InHour < x.Count {
		note += fmt.Sprintf(" (%s within an hour)", textutil.Thousands(x.InHour))
	}

	switch {
	case x.AllOrderly:
		return note + ", each time after a clean shutdown."
	case x.Abrupt == x.Count:
		return note + ", each time without logging a shutdown."
	case x.Abrupt == 1:
		return note + ", at least once without logging a shutdown."
	case x.Abrupt > 1:
		return note + ", at least " + textutil.Thousands(x.Abrupt) + " times without logging a shutdown."
	}
	return note + "."
}

// restartedNodes returns how a sentence that begins with them calls the nodes of some restarts.
func restartedNodes(r *diagnosis.Result, all []diagnosis.Restarts) []string {
	return generic.Map(all, func(x diagnosis.Restarts) string {
		if diagnosis.Mention(r.Nodes, x.Node) == diagnosis.ThisNode {
			return "The process"
		}
		return x.Node
	})
}

func isCleanRestart(d *diagnosis.Diagnosis) bool {
	return d.ID == "planned-restart" || d.ID == "router-restarted"
}

// isCountedAsFrequent reports whether the notes about frequent restarts cover all that d reports.
func isCountedAsFrequent(r *diagnosis.Result, d *diagnosis.Diagnosis) bool {
	return isCleanRestart(d) && len(d.Nodes) > 0 && generic.Every(d.Nodes, func(node string) bool {
		return slices.ContainsFunc(r.Restarts, func(x diagnosis.Restarts) bool { return x.Node == node })
	})
}
