package follow

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"time"
)

const (
	maxConcurrentHooks = 4
	maxQueuedEvents    = 1000
	firstRetryDelay    = time.Second
	maxRetryDelay      = 5 * time.Minute
	shutdownGrace      = 2 * time.Second // for running hooks after an interrupt
)

// queue delivers events at least once. An event stays queued until send succeeds. The events of one incident are sent
// in order, and so are all that have the same diagnosis ID, by which some hooks match them. A failure holds up no other
// ID.
type queue struct {
	send func(context.Context, Event) error
	warn func(string)

	sendCtx context.Context
	abort   context.CancelFunc
	closing chan struct{} // closed to stop retries
	slots   chan struct{}
	workers sync.WaitGroup

	mu      sync.Mutex
	pending []*Event
	sending map[string]*Event // by diagnosis ID; an entry exists while the ID has a worker
}

func newQueue(send func(context.Context, Event) error, warn func(string)) *queue {
	q := &queue{
		send:    send,
		warn:    warn,
		closing: make(chan struct{}),
		slots:   make(chan struct{}, maxConcurrentHooks),
		sending: map[string]*Event{},
	}
	q.sendCtx, q.abort = context.WithCancel(context.Background())
	return q
}

// add queues an event without blocking.
func (q *queue) add(ev Event) {
	q.mu.Lock()
	defer q.mu.Unlock()

	q.pending = append(q.pending, &ev)
	if q.sending[ev.Diagnosis.ID] == nil {
		q.sending[ev.Diagnosis.ID] = &ev
		q.workers.Go(func() { q.sendIncidentEvents(&ev) })
	}

	if len(q.pending) > maxQueuedEvents {
		q.dropSuperseded()
	}
}

// dropSuperseded removes the oldest waiting event that is followed by another for the same incident. The latest state
// of an incident is therefore never lost. The caller must hold q.mu.
func (q *queue) dropSuperseded() {
	latest := map[[2]string]*Event{}
	for _, ev := range q.pending {
		latest[[2]string{ev.Diagnosis.ID, ev.Incident}] = ev
	}
	for i, ev := range q.pending {
		if id := ev.Diagnosis.ID; ev != latest[[2]string{id, ev.Incident}] && ev != q.sending[id] {
			q.pending = slices.Delete(q.pending, i, i+1)
			q.warn(fmt.Sprintf("--on-finding: the queue is full; dropped an outdated %s event for %s", ev.Event, id))
			return
		}
	}
}

// undelivered returns the events that have not been sent successfully, oldest first.
func (q *queue) undelivered() []Event {
	q.mu.Lock()
	defer q.mu.Unlock()
	var events []Event
	for _, ev := range q.pending {
		events = append(events, *ev)
	}
	return events
}

// close stops retrying and waits for the events that can still be sent. Once ctx is done, they get only shutdownGrace.
func (q *queue) close(ctx context.Context) {
	close(q.closing)
	go func() {
		q.workers.Wait()
		q.abort()
	}()
	select {
	case <-q.sendCtx.Done():
	case <-ctx.Done():
		defer time.AfterFunc(shutdownGrace, q.abort).Stop()
	}
	q.workers.Wait()
}

// sendIncidentEvents sends ev and then the later events of the same incident.
func (q *queue) sendIncidentEvents(ev *Event) {
	for ev != nil && q.sendWithRetry(ev) {
		ev = q.advance(ev)
	}
}

// sendWithRetry reports whether ev was delivered before the queue closed.
func (q *queue) sendWithRetry(ev *Event) bool {
	for delay := firstRetryDelay; ; delay = min(2*delay, maxRetryDelay) {
		q.slots <- struct{}{}
		err := q.send(q.sendCtx, *ev)
		<-q.slots
		if err == nil {
			return true
		}
		q.warn(fmt.Sprintf("--on-finding failed for the %s event of %s: %v", ev.Event, ev.Diagnosis.ID, err))
		select {
		case <-q.closing:
			return false
		case <-time.After(delay):
		}
	}
}

// advance removes a delivered event and returns the next one for its incident, or nil.
func (q *queue) advance(delivered *Event) *Event {
	q.mu.Lock()
	defer q.mu.Unlock()
	id := delivered.Diagnosis.ID
	q.pending = slices.DeleteFunc(q.pending, func(ev *Event) bool { return ev == delivered })
	delete(q.sending, id)
	if i := slices.IndexFunc(q.pending, func(ev *Event) bool { return ev.Diagnosis.ID == id }); i >= 0 {
		q.sending[id] = q.pending[i]
	}
	return q.sending[id]
}
