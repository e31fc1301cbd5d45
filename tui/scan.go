package tui

import (
	"context"
	"time"

	"zlog/internal/search/query"

	tea "github.com/charmbracelet/bubbletea"
)

// jobKind identifies which scan a scanProgressMsg belongs to.
type jobKind int

const (
	jobFilter jobKind = iota
	jobSearch
)

// scanJob is a background scan of the log. Its results are cumulative: each scanProgressMsg replaces the previous one.
type scanJob struct {
	ids         []uint32 // matches so far, in log order
	done, total int64
	running     bool
	seq         int
	cancel      context.CancelFunc
	err         error
	query       *query.Query
	startedAt   time.Time
	isRerun     bool // rescanning a log that grew; ids is kept until the scan finishes
	stale       bool // the log grew during the scan
	saveAtEnd   bool // the user asked to save the matches before all had arrived
}

// isPartial reports whether the matches of a new query are still arriving.
func (j *scanJob) isPartial() bool { return j.running && !j.isRerun }

// scanProgressMsg carries the progress and the matches so far of a scanJob.
type scanProgressMsg struct {
	kind         jobKind
	seq          int
	ids          []uint32
	done, total  int64
	last         bool
	progressOnly bool // ids is not set
	err          error
	next         <-chan scanProgressMsg
}

func (j *scanJob) stop() {
	if j.cancel != nil {
		j.cancel()
		j.cancel = nil
	}
	j.running = false
	j.isRerun = false
	j.stale = false
	j.saveAtEnd = false
	j.seq++
}

// rerunMsg requests another run of a scan. It is ignored if the scan has been replaced since.
type rerunMsg struct {
	kind jobKind
	seq  int
}

// rerun scans again because the log has grown. A running scan is not canceled, since it would never finish on a log
// that grows continuously. Instead, the next scan starts after a pause as long as that one took.
func (j *scanJob) rerun(m *Model, kind jobKind) tea.Cmd {
	if j.running {
		j.stale = true
		return nil
	}
	cmd := j.start(m, kind, j.query)
	j.isRerun = true
	return cmd
}

func (j *scanJob) percent() int { return int(100 * j.done / max(j.total, 1)) }

// start cancels any running scan and starts one for q. The previous matches remain until new ones arrive.
func (j *scanJob) start(m *Model, kind jobKind, q *query.Query) tea.Cmd {
	j.stop()
	if q == nil {
		return nil
	}

	ctx, cancel := context.WithCancel(context.Background())
	j.cancel = cancel
	j.running = true
	j.err = nil
	j.done = 0
	j.query = q
	j.startedAt = time.Now()

	ch := make(chan scanProgressMsg)
	head := scanProgressMsg{kind: kind, seq: j.seq, next: ch}
	scan := m.scanFor(q)
	return func() tea.Msg {
		go m.scan(ctx, head, q, scan, ch)
		return receive(ch)()
	}
}

// receive returns a command that waits for the next message on ch. The command returns nil once ch is closed.
func receive[M any](ch <-chan M) tea.Cmd {
	return func() tea.Msg {
		if msg, ok := <-ch; ok {
			return msg
		}
		return nil
	}
}

// scan sends the records that match q to ch, in copies of the message head, until it finishes or ctx is done. It runs
// in its own goroutine and closes ch. Partial results are sent only when their number has doubled, which bounds the
// cost of sorting them.
func (m *Model) scan(ctx context.Context, head scanProgressMsg, q *query.Query, scan Scan, ch chan<- scanProgressMsg) {
	defer close(ch)

	log := m.opt.Log
	var all []uint32
	sent := -1
	found := func(ids []uint32, done, total int64) {
		all = append(all, ids...)
		msg := head
		msg.done, msg.total = done, total
		msg.last = done >= total && ids == nil

		switch {
		case msg.last:
			msg.ids = log.SortByRow(all)
			sendOrCancel(ctx, ch, msg)
		case len(all) > 2*sent && len(all) < 1<<20:
			msg.ids = log.SortByRow(all)
			if sendIfReady(ch, msg) {
				sent = len(all)
			}
		default:
			msg.progressOnly = true
			sendIfReady(ch, msg)
		}
	}

	err := q.Select(ctx, log, scan, m.opt.RuleLines, found)
	if err != nil && ctx.Err() == nil {
		msg := head
		msg.err = err
		msg.last = true
		sendOrCancel(ctx, ch, msg)
	}
}

// sendOrCancel sends msg to ch, unless ctx is done first.
func sendOrCancel(ctx context.Context, ch chan<- scanProgressMsg, msg scanProgressMsg) {
	select {
	case ch <- msg:
	case <-ctx.Done():
	}
}

// sendIfReady sends msg to ch if its receiver is waiting, and reports whether it did.
func sendIfReady(ch chan<- scanProgressMsg, msg scanProgressMsg) bool {
	select {
	case ch <- msg:
		return true
	default:
		return false
	}
}

// handleScanProgress applies a filter or search result and returns a command that waits for the next one.
func (l *logPage) handleScanProgress(m *Model, msg scanProgressMsg) tea.Cmd {
	j := &l.filterJob
	if msg.kind == jobSearch {
		j = &l.searchJob
	}
	if msg.seq != j.seq {
		return receive(msg.next) // wait for the canceled scan to finish
	}
	if msg.err != nil {
		j.running = false
		return m.notifyError(msg.err.Error())
	}

	j.done, j.total = msg.done, msg.total
	if msg.progressOnly || j.isRerun && !msg.last {
		return receive(msg.next)
	}

	var next tea.Cmd
	j.ids = msg.ids
	if msg.last {
		if j.stale {
			seq := j.seq
			pause := min(time.Since(j.startedAt), 10*time.Second)
			next = tea.Tick(pause, func(time.Time) tea.Msg { return rerunMsg{msg.kind, seq} })
		}
		j.running = false
		j.isRerun = false
		j.stale = false
		if j.cancel != nil {
			j.cancel()
			j.cancel = nil
		}
	}

	if msg.kind == jobFilter {
		l.restoreCursor(m)
		if !l.hasID && l.n > 0 {
			l.goTo(m, 0, false)
		}
		l.emptyingTerm = ""
		if msg.last && len(j.ids) == 0 {
			next = tea.Batch(next, l.findEmptyingTerm(m))
		}
		if msg.last && j.saveAtEnd {
			j.saveAtEnd = false
			next = tea.Batch(next, m.saveLogLines())
		}
	} else if wider := l.widenSearch(m); wider != nil {
		next = wider
	} else {
		l.finishPendingJump(m, msg.last)
	}
	return tea.Batch(receive(msg.next), next)
}

// finishPendingJump moves to the match that the user is waiting for, as soon as the search can tell which it is.
func (l *logPage) finishPendingJump(m *Model, scanEnded bool) {
	search := l.activeSearch
	if search == nil || search.pendingStep == 0 {
		return
	}

	step := search.pendingStep
	hasHits := len(l.searchJob.ids) > 0
	if !hasHits && !scanEnded {
		return
	}
	// Only a final result can make the search wrap around, or report that nothing matches.
	isLoaded := m.resultVersion > 0 && len(m.latest.Loading) == 0
	isFinal := scanEnded && (hasHits || isLoaded)
	if isFinal || l.hasHitAhead(m, step) {
		search.pendingStep = 0
		l.jumpToNextHit(m, step, !search.skipCurrent)
	}
}
