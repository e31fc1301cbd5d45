package judge

import (
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// An attribution records which lines the judged rules already account for: their own, and similar lines from the same
// time. A rule that is only a symptom leaves its lines to signatures that name a cause.
type attribution struct {
	lines   map[event.Position]*finding.Judged
	similar map[similarityKey][]*finding.Judged
}

// similarityKey groups similar lines.
type similarityKey struct{ signature, node string }

const anyNode = ""

func newAttribution(found []*finding.Judged) attribution {
	a := attribution{map[event.Position]*finding.Judged{}, map[similarityKey][]*finding.Judged{}}
	for _, c := range found {
		if c.Symptom {
			continue
		}
		for _, m := range slices.Concat(c.Lines, c.Supporting) {
			a.lines[m.Position()] = c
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

// explains reports whether a rule accounts for a line whose error names the layer at the given depth. A rule about a
// later layer does not: it only describes the effect, as a link that is down does for an expired certificate.
func (a attribution) explains(m *event.Match, depth int) bool {
	covers := func(c *finding.Judged) bool {
		layer := c.Rule.EffectiveLayer()
		return layer.Depth() <= depth || layer == rules.RaftLayer && depth > rules.HostLayer.Depth()
	}
	during := func(c *finding.Judged) bool {
		return covers(c) && diagnosis.AnyOverlaps(c.Occurrences, m.At.Add(-event.Nearby), m.LastAt.Add(event.Nearby))
	}
	if c := a.lines[m.Position()]; c != nil && covers(c) {
		return true
	}
	return slices.ContainsFunc(a.similar[similarityKey{m.Signature, m.Node}], during) ||
		slices.ContainsFunc(a.similar[similarityKey{m.Signature, anyNode}], during)
}
