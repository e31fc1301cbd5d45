package cmd

import (
	"bufio"
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"zlog/internal/logstore"
)

// A collector that guesses a line's time may take another that stands in it, such as the build's in a start line, and the store then has
// the line at a wrong place. Most lines of a node tell how its own clock and the store's times differ; the few that differ by much more
// go where their own time says:
//
//	store   start@2020  start@2020  a@12:00  b@12:05  c@12:10
//	read                            start    a        start   c
const (
	misplaced     = 10 * time.Minute // from the place that a line's own time gives it
	mostMisplaced = 10_000           // lines of a node that are moved; of more the collector's times are as good as any
)

// drift says from which line on a node's own times are so much later than the store's.
type drift struct {
	line int
	by   time.Duration
}

// ownTime gives the time that a JSON record has itself.
func ownTime(text string) (time.Time, bool) {
	i := strings.LastIndex(text, `"time":"`)
	if i < 0 {
		return time.Time{}, false
	}
	at, _, _ := strings.Cut(text[i+len(`"time":"`):], `"`)
	t, err := time.Parse(time.RFC3339Nano, at)
	return t, err == nil
}

// drifted notes how a line's own time differs from the store's.
func (p *part) drifted(l logstore.Line) {
	own, ok := ownTime(l.Text)
	if !ok {
		return
	}
	by := own.Sub(time.Unix(0, l.Time))
	if n := len(p.drifts); n > 0 && (by-p.drifts[n-1].by).Abs() < misplaced || n > 2*mostMisplaced {
		return
	}
	p.drifts = append(p.drifts, drift{len(p.times), by})
}

// lasts gives how many lines a drift is of.
func (p *part) lasts(i int) int {
	if i+1 < len(p.drifts) {
		return p.drifts[i+1].line - p.drifts[i].line
	}
	return len(p.times) - p.drifts[i].line
}

// usual gives by how much the node's own times are later than the store's in most lines.
func (p *part) usual() time.Duration {
	lines := map[time.Duration]int{}
	best := time.Duration(0)
	for i, d := range p.drifts {
		about := d.by.Round(2 * misplaced)
		if lines[about] += p.lasts(i); lines[about] > lines[best.Round(2*misplaced)] || i == 0 {
			best = d.by
		}
	}
	return best
}

// ordered gives a part whose misplaced lines stand where their own times say.
func (e *env) ordered(p *part) (*part, error) {
	usual, wrong := p.usual(), 0
	for i, d := range p.drifts {
		if (d.by - usual).Abs() >= misplaced {
			wrong += p.lasts(i)
		}
	}
	if wrong == 0 || wrong > mostMisplaced || 2*wrong > len(p.times) {
		return p, nil
	}
	all := make([]logstore.Line, len(p.times))
	lines, by := bufio.NewReaderSize(p.Contents(), 64<<10), usual
	for i, at := range p.times {
		text, err := lines.ReadString('\n')
		if err != nil {
			return nil, fmt.Errorf("spool: %w", err)
		}
		if len(p.drifts) > 0 && p.drifts[0].line == i {
			by, p.drifts = p.drifts[0].by, p.drifts[1:]
		}
		if (by - usual).Abs() >= misplaced {
			if own, ok := ownTime(text); ok {
				at = own.Add(-usual).UnixNano()
			} else if i > 0 { // goes on the line before
				at = all[i-1].Time
			}
		}
		all[i] = logstore.Line{Node: p.node.Name, Time: at, Text: strings.TrimSuffix(text, "\n")}
	}
	slices.SortStableFunc(all, func(a, b logstore.Line) int { return cmp.Compare(a.Time, b.Time) })
	out, err := e.newPart(p.node)
	if err != nil {
		return nil, err
	}
	for _, l := range all {
		if err := out.add(l); err != nil {
			return nil, err
		}
	}
	return out, out.Flush()
}
