package health

import (
	"slices"
	"time"

	"zlog/internal/base/table"
	"zlog/internal/data/event"
)

// A burst is at most two minutes of failed attempts, before or after an outage.
type burst struct {
	*run
	outage    *run
	alike     []*run // the other runs near the outage that have the error and the service of the burst
	follows   bool   // the burst comes after the outage
	recovered bool   // the service worked between the burst and the outage
	awaited   bool   // the logs have successes of the service, so they would show a recovery
}

// bursts decides whether a burst counts as a problem, or is set aside as isolated. One that no row applies to is
// isolated. Each Try returns whether the burst counts, and whether the row applies. In the examples, a dial fails every
// minute from 09:00 to 09:30.
var bursts = table.New([]table.Row[burst, bool]{
	// Another dial fails at 09:38.
	{Name: "burst-within-pace", Says: "A burst within ten missed attempts of the outage is part of it.",
		Try: func(b burst) (bool, bool) { return true, !b.recovered && b.distance(b.outage) <= b.patience() }},
	// A router logs three failed handshakes at 10:00, 10:20 and 10:40. They may be a scanner's, and do not count.
	{Name: "burst-of-strangers", Says: "A router's failed incoming connections count only from eight.",
		Try: func(b burst) (bool, bool) { return b.attempts >= minAttempts, b.series.Source == PeerRetries }},
	// Dials to another service fail at 09:50, 10:10 and 10:30.
	{Name: "burst-recurs", Says: "Three bursts with one error and service are a problem.",
		Try: func(b burst) (bool, bool) { return true, 1+len(b.alike) >= 3 }},
	// Eight dials fail at 10:30 with another error, and the logs end at 10:35.
	{Name: "burst-ends-logs", Says: "The logs end on eight failures, or on those of the only client.",
		Try: func(b burst) (bool, bool) {
			return true, b.silence() <= event.Settled && (b.series.OneUser || b.attempts >= minAttempts)
		}},
	// A router's link dial times out at 08:45, and again at 10:10.
	{Name: "burst-of-retries", Says: "A node's own retries back off, so those from 20 minutes before the outage count.",
		Try: func(b burst) (bool, bool) {
			return b.follows || b.distance(b.outage) <= 2*event.Related, b.series.Source == OwnRetries
		}},
	// A dial succeeds at 09:40, and one fails at 10:30.
	{Name: "burst-differs", Says: "A burst after a success, or with another error or service, is separate.",
		Try: func(b burst) (bool, bool) { return false, b.recovered || !b.resembles(b.outage) }},
	// A dial fails at 10:30, and the logs end at 10:35.
	{Name: "burst-may-go-on", Says: "The outage's error returned, and the logs end before ten attempts are missed.",
		Try: func(b burst) (bool, bool) { return true, b.follows && b.silence() <= max(b.patience(), RetryGap) }},
	// The only client tries again at 10:30.
	{Name: "burst-after-pause", Says: "The outage's error returned, and users may only have stopped trying.",
		Try: func(b burst) (bool, bool) {
			recurs := len(b.alike) > 0 && b.alike[0].From.After(b.outage.From) == b.follows
			awaitsRecovery := b.follows && b.awaited
			return true, awaitsRecovery || recurs || b.series.OneUser
		}},
})

// belongs reports whether a short run is part of an outage or a problem of its own. near are the runs around the
// outage.
func (s *Series) belongs(short, outage *run, near []*run) bool {
	b := burst{run: short, outage: outage, follows: short.From.After(outage.From)}
	b.alike = slices.DeleteFunc(slices.Clone(near), func(r *run) bool { return r == short || !short.resembles(r) })
	if short.service() != "" {
		from, to := event.Earlier(short.Last, outage.Last), event.Later(short.From, outage.From)
		times := s.Successes(short.service(), from, to)
		_, b.recovered = FirstBetween(times, from, to)
		b.awaited = len(times) > 0
	}

	counts, rule := bursts.Decide(b)
	s.DecidedBy = rule.AddTo(s.DecidedBy)
	return counts
}

// patience returns how long ten attempts take at the pace of the outage.
func (b burst) patience() time.Duration { return missedTurns * b.outage.mean }

// silence returns how long the logs continue after the burst.
func (b burst) silence() time.Duration { return b.series.End.Sub(b.Last) }
