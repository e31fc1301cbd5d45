package logstore

import (
	"bufio"
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"zlog/internal/input/fileio"
)

// A collector that guesses timestamps may pick the wrong one from a line, such as the build date in a startup message.
// The store then returns that line out of order. Most lines agree on the offset between the node's clock and the
// store's timestamps, so the few outliers can be moved back:
//
//	stored   start@2020  start@2020  a@12:00  b@12:05  c@12:10
//	sorted                           start    a        start   c
const (
	outlierOffset = 10 * time.Minute // a line this far from the usual offset is misplaced
	maxOutliers   = 10_000           // with more than this, the store's order is kept
)

// nodeLogSplitter distributes fetched lines to one temporary file per node.
type nodeLogSplitter struct {
	temp *fileio.TempFiles
	logs map[string]*nodeLog
}

func (n *nodeLogSplitter) get(node string) (*nodeLog, error) {
	if log := n.logs[node]; log != nil {
		return log, nil
	}
	spool, err := n.temp.NewSpool()
	if err != nil {
		return nil, err
	}
	n.logs[node] = &nodeLog{Spool: spool}
	return n.logs[node], nil
}

func (n *nodeLogSplitter) add(l Line) error {
	log, err := n.get(l.Node)
	if err != nil {
		return err
	}
	return log.add(l)
}

// finish returns the complete log of a node, with misplaced lines moved to where their own timestamps belong.
func (n *nodeLogSplitter) finish(node string) (*nodeLog, error) {
	log, err := n.get(node)
	if err != nil {
		return nil, err
	}
	if err := log.Flush(); err != nil {
		return nil, fmt.Errorf("write temporary file: %w", err)
	}
	if !log.hasOutliers() {
		return log, nil
	}

	lines, err := log.sorted(node)
	if err != nil {
		return nil, fmt.Errorf("read temporary file: %w", err)
	}
	delete(n.logs, node)
	for _, l := range lines {
		if err := n.add(l); err != nil {
			return nil, err
		}
	}
	return n.logs[node], n.logs[node].Flush()
}

// nodeLog holds the lines of one node.
type nodeLog struct {
	*fileio.Spool
	times []int64 // the store's timestamp for each line
	runs  []offsetRun
}

// offsetRun marks the first of a run of consecutive lines whose logged timestamps differ from the store's timestamps by
// about the same offset.
type offsetRun struct {
	firstLine int
	offset    time.Duration
}

// add appends a line, which may be a multi-line record that the collector joined.
func (log *nodeLog) add(l Line) error {
	if log.Size()+int64(len(l.Text)) > fileio.MaxTempBytes {
		return fmt.Errorf("the log from %s exceeds %d GB; use a shorter time range", l.Node, fileio.MaxTempBytes>>30)
	}
	log.trackOffset(l)
	for range 1 + strings.Count(l.Text, "\n") {
		log.times = append(log.times, l.Time)
	}
	_, err := log.Write([]byte(l.Text + "\n"))
	return err
}

func (log *nodeLog) trackOffset(l Line) {
	own, ok := recordTimestamp(l.Text)
	if !ok {
		return
	}
	offset := own.Sub(time.Unix(0, l.Time))
	if n := len(log.runs); n > 0 && (offset-log.runs[n-1].offset).Abs() < outlierOffset || n > 2*maxOutliers {
		return
	}
	log.runs = append(log.runs, offsetRun{len(log.times), offset})
}

// runLength returns the number of lines in run i.
func (log *nodeLog) runLength(i int) int {
	if i+1 < len(log.runs) {
		return log.runs[i+1].firstLine - log.runs[i].firstLine
	}
	return len(log.times) - log.runs[i].firstLine
}

// dominantClockOffset returns the difference between logged and store timestamps that applies to the most lines.
func (log *nodeLog) dominantClockOffset() time.Duration {
	lines := map[time.Duration]int{}
	var usual time.Duration
	for i, r := range log.runs {
		bucket := r.offset.Round(2 * outlierOffset)
		lines[bucket] += log.runLength(i)
		if lines[bucket] > lines[usual.Round(2*outlierOffset)] || i == 0 {
			usual = r.offset
		}
	}
	return usual
}

// hasOutliers reports whether some lines, but at most half and at most maxOutliers, have an unusual difference between
// their logged and store timestamps, which means that the store has them out of order.
func (log *nodeLog) hasOutliers() bool {
	usual := log.dominantClockOffset()
	outliers := 0
	for i, r := range log.runs {
		if (r.offset - usual).Abs() >= outlierOffset {
			outliers += log.runLength(i)
		}
	}
	return outliers > 0 && outliers <= maxOutliers && 2*outliers <= len(log.times)
}

// sorted returns all lines, labeled with node, in time order. A line that the store has out of order is placed by its
// logged timestamp rather than the store's.
func (log *nodeLog) sorted(node string) ([]Line, error) {
	lines := make([]Line, len(log.times))
	in := bufio.NewReaderSize(log.Contents(), 64<<10)
	usual := log.dominantClockOffset()
	offset := usual
	runs := log.runs

	for i, at := range log.times {
		text, err := in.ReadString('\n')
		if err != nil {
			return nil, err
		}
		if len(runs) > 0 && runs[0].firstLine == i {
			offset = runs[0].offset
			runs = runs[1:]
		}
		if (offset - usual).Abs() >= outlierOffset {
			if own, ok := recordTimestamp(text); ok {
				at = own.Add(-usual).UnixNano()
			} else if i > 0 { // a continuation line stays with its record
				at = lines[i-1].Time
			}
		}
		lines[i] = Line{Node: node, Time: at, Text: strings.TrimSuffix(text, "\n")}
	}
	slices.SortStableFunc(lines, func(a, b Line) int { return cmp.Compare(a.Time, b.Time) })
	return lines, nil
}

// recordTimestamp returns the time field of a JSON record.
func recordTimestamp(text string) (time.Time, bool) {
	const key = `"time":"`
	_, rest, _ := strings.CutLast(text, key)
	value, _, _ := strings.Cut(rest, `"`)
	t, err := time.Parse(time.RFC3339Nano, value)
	return t, err == nil
}
