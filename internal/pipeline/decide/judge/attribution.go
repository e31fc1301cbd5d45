package judge

import (
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// An attribution records which lines the diagnosis rules already account for: the lines in their solutions, and lines
// of the same signatures from the same time. A rule that only describes a symptom accounts for no lines, so that a
// signature can still name the cause.
type attribution struct {
	lines   *event.LineMap[*finding.Judged]
	similar map[similarityKey][]*finding.Judged
}

// A similarityKey identifies the lines of one signature on one node, or on any node.
type similarityKey struct{ signature, node string }

const anyNode = ""

// newAttribution returns the attribution for the diagnosis rules in found.
func newAttribution(found []*finding.Judged) attribution {
	a := attribution{&event.LineMap[*finding.Judged]{}, map[similarityKey][]*finding.Judged{}}
	for _, c := range found {
		if c.Symptom {
			continue
		}

		for _, m := range slices.Concat(c.Lines, c.Supporting) {
			*a.lines.At(m.Position()) = c
		}
		for _, m := range c.AllLines() {
			a.add(similarityKey{m.Signature, m.Node}, c)
		}
		for _, sig := range c.Rule.Evidence {
			a.add(similarityKey{sig, anyNode}, c)
		}
	}
	return a
}

func (a attribution) add(k similarityKey, c *finding.Judged) {
	if !slices.Contains(a.similar[k], c) {
		a.similar[k] = append(a.similar[k], c)
	}
}

// explains reports whether a diagnosis rule accounts for m, whose error is about the layer at the given depth. A rule
// about a later layer cannot account for m, because that rule describes only the effect. For example, "the link is
// down" does not account for a line about an expired certificate.
func (a attribution) explains(sig *rules.Signature, m *event.Match, depth int) bool {
	covers := func(c *finding.Judged) bool {
		if m.Level == event.LevelFatal && c.IsBareLoop() { // such a rule quotes the error, but does not explain it
			return false
		}
		if c.IsNoiseBeside(sig) || c.Outlasting[m] {
			return false
		}
		layer := c.Rule.EffectiveLayer()
		return layer.Depth() <= depth || layer == diagnosis.RaftLayer && depth > diagnosis.HostLayer.Depth()
	}
	during := func(c *finding.Judged) bool {
		return covers(c) && diagnosis.AnyOverlaps(c.Occurrences, m.At.Add(-event.Nearby), m.LastAt.Add(event.Nearby))
	}

	if c := *a.lines.At(m.Position()); c != nil && covers(c) {
		return true
	}
	return slices.ContainsFunc(a.similar[similarityKey{m.Signature, m.Node}], during) ||
		slices.ContainsFunc(a.similar[similarityKey{m.Signature, anyNode}], during)
}

// isListedCrash reports whether c is a known crash that a diagnosis rule in found lists as evidence. That rule names
// the fault which keeps triggering the bug.
func isListedCrash(c *finding.Judged, found []*finding.Judged) bool {
	return len(c.Signature.Frames) > 0 &&
		slices.ContainsFunc(found, func(f *finding.Judged) bool { return slices.Contains(f.Rule.Evidence, c.ID) })
}
