package follow

import (
	"context"
	"errors"
	"slices"
	"strconv"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"zlog/internal/data/diagnosis"
)

// receiver records events, and rejects those of the incident named by failing.
type receiver struct {
	mu       sync.Mutex
	failing  string
	received []string
}

func (r *receiver) send(_ context.Context, ev Event) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	if ev.Diagnosis.ID == r.failing {
		return errors.New("unavailable")
	}
	r.received = append(r.received, ev.Event+" "+ev.Diagnosis.ID)
	return nil
}

func eventOf(kind, id string) Event {
	return Event{Event: kind, Diagnosis: diagnosis.Diagnosis{ID: id}}
}

func TestQueue_RetriesInOrderWithoutBlockingOtherIncidents(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := &receiver{failing: "a"}
		q := newQueue(r.send, func(string) {})
		q.add(eventOf(Open, "a"))
		q.add(eventOf(Resolved, "a"))
		q.add(eventOf(Open, "b"))
		time.Sleep(time.Hour) // synthetic time
		if n := len(q.undelivered()); n != 2 {
			t.Errorf("%d events are undelivered, want 2", n)
		}
		r.mu.Lock()
		r.failing = ""
		r.mu.Unlock()
		time.Sleep(maxRetryDelay)
		q.close(t.Context())
		if want := []string{"open b", "open a", "resolved a"}; !slices.Equal(r.received, want) || q.undelivered() != nil {
			t.Errorf("received %q, want %q; undelivered: %v", r.received, want, q.undelivered())
		}
	})
}

func TestQueue_OverflowKeepsLatestEventOfEachIncident(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		q := newQueue(func(context.Context, Event) error { return errors.New("unavailable") }, func(string) {})
		q.add(eventOf(Open, "rare"))
		for i := range 2 * maxQueuedEvents {
			q.add(eventOf(strconv.Itoa(i), "flapping"))
		}
		q.close(t.Context())
		events := q.undelivered()
		first, last := events[0], events[len(events)-1]
		if len(events) != maxQueuedEvents || first.Diagnosis.ID != "rare" || last.Event != "1999" {
			t.Errorf("kept %d events, from %s to %s", len(events), first.Diagnosis.ID, last.Event)
		}
	})
}

func TestQueue_CloseCancelsSlowSendOnlyAfterInterrupt(t *testing.T) {
	for _, interrupted := range []bool{false, true} {
		synctest.Test(t, func(t *testing.T) {
			q := newQueue(func(ctx context.Context, _ Event) error {
				select {
				case <-ctx.Done():
				case <-time.After(10 * shutdownGrace):
				}
				return ctx.Err()
			}, func(string) {})
			q.add(eventOf(Open, "a"))
			ctx, cancel := context.WithCancel(t.Context())
			defer cancel()
			if interrupted {
				cancel()
			}
			q.close(ctx)
			if pending := len(q.undelivered()) > 0; pending != interrupted {
				t.Errorf("interrupted: %v, still pending: %v", interrupted, pending)
			}
		})
	}
}
