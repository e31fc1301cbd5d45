package streams

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

// SplitDumps records the crash dumps that begin in one piece of a log and continue in another. The zero value has none.
type SplitDumps struct {
	whole   map[event.Position]string // the text, by the position of the first part
	restEnd map[Key]int               // the last line of a later part
}

// FindSplitDumps joins each dump at the end of a piece to the stack traces at the start of the next.
func FindSplitDumps(sources []diagnosis.Source) SplitDumps {
	found := SplitDumps{whole: map[event.Position]string{}, restEnd: map[Key]int{}}
	logs := map[Log][]*Piece{}
	exports := map[string][]*Piece{} // by host and base name
	for i := range sources {
		for _, s := range sources[i].Streams {
			p := newPiece(sources[i].Name, s)
			logs[p.Log] = append(logs[p.Log], p)
			name := p.Host + " " + path.Base(p.Log.File)
			if s.Dump.Latest+s.Dump.Rest != "" && len(exports[name]) < maxComparedEnds {
				exports[name] = append(exports[name], p)
			}
		}
	}

	for _, pieces := range logs {
		slices.SortStableFunc(pieces, func(a, b *Piece) int {
			return cmp.Or(byRotation(a, b), a.First.Compare(b.First))
		})
		for i, p := range pieces {
			switch {
			case p.Dump.Open == "":
			case len(pieces) == 1 && !hasWholeStack(p.Dump.Open): // cat x.log x.log.1
				found.join(p, pieces)
			default:
				found.join(p, pieces[i+1:])
			}
		}
	}

	for _, pieces := range exports {
		for _, p := range pieces {
			found.completeFromOverlap(p, pieces)
		}
	}
	return found
}

// Any reports whether some dump is split.
func (d SplitDumps) Any() bool { return len(d.whole) > 0 }

// Affect reports whether a stream may have a part of a dump.
func (d SplitDumps) Affect(key Key) bool {
	for start := range d.whole {
		if start.Source == key.Source {
			return true
		}
	}
	return d.restEnd[key] > 0
}

// Whole returns the whole text of the dump that e is the first part of, or "".
func (d SplitDumps) Whole(e *event.Event) string {
	return d.whole[event.Position{Source: e.Source, Line: e.Line}]
}

// IsRest reports whether e is a later part of a dump.
func (d SplitDumps) IsRest(e *event.Event) bool { return e.Line <= d.restEnd[Key{e.Source, e.Stream}] }

func (d SplitDumps) join(first *Piece, later []*Piece) {
	parts := []string{first.Dump.Open}
	for _, p := range later {
		if p.Dump.Rest != "" {
			parts = append(parts, p.Dump.Rest)
			d.restEnd[p.Key] = p.Dump.RestEnd
		}
		if !p.Dump.OnlyRest {
			break
		}
	}
	if len(parts) > 1 {
		d.whole[event.Position{Source: first.Source, Line: first.Dump.OpenLine}] = strings.Join(parts, "")
	}
}

// completeFromOverlap completes the dump at the end of p from another export that repeats its last lines.
func (d SplitDumps) completeFromOverlap(p *Piece, exports []*Piece) {
	open := p.Dump.Open
	at := event.Position{Source: p.Source, Line: p.Dump.OpenLine}
	for _, other := range exports {
		if open == "" || other.Source == p.Source || d.whole[at] != "" {
			continue
		}
		if strings.HasPrefix(other.Dump.Latest, open+"\n") {
			d.whole[at] = other.Dump.Latest
			if other.Dump.LatestLine == 1 && p.Dump.OpenLine > 1 { // without a time, it is not known to be a repeat
				d.restEnd[other.Key] = 1
			}
		}

		for i := 0; i < len(open) && d.whole[at] == ""; i++ {
			if open[i] == '\n' && strings.HasPrefix(other.Dump.Rest+"\n", open[i:]+"\n") {
				d.whole[at] = open[:i] + other.Dump.Rest
				d.restEnd[other.Key] = other.Dump.RestEnd
			}
		}
	}
}

// hasWholeStack reports whether a Go dump reaches the outermost frame of its first goroutine.
func hasWholeStack(dump string) bool {
	return strings.Contains(dump, "\ncreated by ") || strings.Contains(dump, "\nmain.main(")
}
