package analysis

import (
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/history"
	"zlog/parser"
)

// newWriterFilter returns a filter that judges unfamiliar writers by the rules. It keeps the records of other programs
// for which the user has rules, and the writers that the earlier report cites.
func (a *Analyzer) newWriterFilter() *parser.WriterFilter {
	names, signatures := a.citedWriters()
	return &parser.WriterFilter{
		Wants:         a.Rules.UserRuleFilter(),
		NewSignReader: func() func(*event.Event) event.Sign { return a.Rules.SignReader(signatures) },
		Expected:      names,
	}
}

// citedWriters returns the files and nodes of the applications that the earlier findings cite. A report has no syslog
// tags, so it also returns the signatures by which to find those writers.
func (a *Analyzer) citedWriters() (names, signatures []string) {
	if a.Earlier == nil {
		return nil, nil
	}

	for _, d := range slices.Concat(a.Earlier.Diagnoses, a.Earlier.Inconclusive) {
		for _, e := range d.Evidence {
			if a.mayBeFromApplication(e) {
				names = append(names, e.Source, e.Node)
				signatures = append(signatures, e.Signature)
			}
		}
	}
	return names, signatures
}

// mayBeFromApplication reports whether the writer of a line in the earlier report could be ignored in other logs. A
// controller, router or tunneler always shows what it is, and the user's rules apply to any writer.
func (a *Analyzer) mayBeFromApplication(e diagnosis.Evidence) bool {
	if sig := a.Rules.Signature(e.Signature); sig != nil && sig.IsOfGoSDK() {
		return true // the application may share the journal of a controller
	} else if sig != nil && !sig.IsBuiltin() {
		return false
	}

	return slices.ContainsFunc(a.Earlier.Nodes, func(n diagnosis.Node) bool {
		return n.Name == e.Node && n.Kind != diagnosis.Controller && n.Kind != diagnosis.Router &&
			n.Kind != diagnosis.Tunneler
	})
}

// clearWritersOutsideRange stops suspecting the ignored programs that failed only outside the requested time range.
func (sess *Session) clearWritersOutsideRange(sources []diagnosis.Source, h *history.History) {
	for i := range sources {
		s := &sources[i]
		var offset time.Duration // known only if the program shares the clock of one node
		if len(s.Unfamiliar) > 0 && len(s.Streams) == 1 {
			offset = h.OffsetOf(s.Name, s.Streams[0].ID)
		}

		isOutside := func(p diagnosis.SuspectPeriod) bool {
			isEarlier := p.To.Add(-offset).Before(sess.from)
			isLater := !sess.to.IsZero() && p.From.Add(-offset).After(sess.to)
			return !p.From.IsZero() && (isEarlier || isLater)
		}
		for j, w := range s.Unfamiliar {
			if len(w.Suspect) > 0 {
				s.Unfamiliar[j].MayBeZiti = !generic.Every(w.Suspect, isOutside)
			}
		}
	}
}
