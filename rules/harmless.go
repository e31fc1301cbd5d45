package rules

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"zlog/internal/event"
)

// A HarmlessCondition is a condition under which a line is harmless. All of its fields must hold. Times, Lasts and
// Recovers are the older way to write a Retry.
type Circumstance struct {
	Times   int      `yaml:"times"`          // logged at most this many times on the node
	In      Span     `yaml:"in"`             // within this time; by default, in the whole log
	Lasts   Span     `yaml:"lasts"`          // the episode lasts at most this long
	Start   Span     `yaml:"start"`          // within this time after the program started
	Stop    Span     `yaml:"stop"`           // within this time of the program's shutdown
	Restart Span     `yaml:"restart"`        // within this time of the start or shutdown of any program in the input
	Then    []string `yaml:"then"`           // one of these signatures follows on the same node
	After   []string `yaml:"after"`          // one of these signatures precedes it
	Without []string `yaml:"without"`        // none of these signatures follows
	Within  Span     `yaml:"within"`         // the time limit for then, after and without
	Works   Span     `yaml:"recovers,works"` // the operation succeeds within this time
	Same    []string `yaml:"same"`           // captures that must have the same values in the lines that count
	When    *Test    `yaml:"when"`           // a condition on the record
}

// DependsOnEpisode reports whether c depends on the episode that a line belongs to.
func (c *Circumstance) DependsOnEpisode() bool {
	return c.Times > 0 || c.Lasts.Duration > 0 || c.Works.Duration > 0
}

// retryDefaults holds the defaults for failures that programs or people retry.
type retryDefaults struct {
	Attempts []string       `yaml:"operations,attempts"` // the operations whose signatures get these defaults
	Harmless []Circumstance `yaml:"harmless"`            // the default for harmless
	Retried  *Retry         `yaml:"retried"`             // the default for retried
	OnDemand []string       `yaml:"on-demand"`           // operations that run only at a client's or user's request
	Decisive []string       `yaml:"decisive"`            // reasons, by ID or owner, that identify a root cause
}

// usesDefaults reports whether the retry defaults apply to sig.
func (s *Set) usesDefaults(sig *Signature) bool {
	return len(sig.Harmless) == 0 && sig.Retried == nil && slices.Contains(s.retryDefaults.Attempts, sig.Attempt)
}

// HarmlessConditions returns the conditions under which the lines of sig are harmless.
func (s *Set) HarmlessConditions(sig *Signature) []Circumstance {
	if s.usesDefaults(sig) {
		return s.retryDefaults.Harmless
	}
	return sig.Harmless
}

// checkHarmless checks that the signatures and captures named by harmless and retried exist.
func (c *checker) checkHarmless(sig *Signature) {
	if r := sig.Retried; r != nil {
		c.checkRetry(sig, r)
	}
	for i := range sig.Harmless {
		x := &sig.Harmless[i]
		for _, id := range slices.Concat(x.Then, x.After, x.Without) {
			if c.set.byID[id] == nil {
				c.fail(sig.pos, sig.ID, "harmless: unknown signature %q%s", id, didYouMean(id, c.set.byID))
			}
		}
		for _, name := range x.Same {
			if !slices.ContainsFunc(sig.Capture, func(of Capture) bool { return of.Name == name }) {
				c.fail(sig.pos, sig.ID, "harmless: same: the signature does not capture %q", name)
			}
		}
		if a := c.set.operations[sig.Attempt]; x.Works.Duration > 0 && (a == nil || len(a.Works) == 0) {
			c.fail(sig.pos, sig.ID, "harmless: recovers: operation %q has no success signatures", sig.Attempt)
		}
	}
}

func (c *checker) checkRetry(sig *Signature, r *Retry) {
	for _, id := range r.Success {
		if c.set.byID[id] == nil {
			c.fail(sig.pos, sig.ID, "retried: success: unknown signature %q%s", id, didYouMean(id, c.set.byID))
		}
	}
	for _, name := range r.Subject {
		// An override may replace the captures of a built-in signature, which then has no subject.
		if len(sig.files) == 1 && !slices.ContainsFunc(sig.Capture, func(of Capture) bool { return of.Name == name }) {
			c.fail(sig.pos, sig.ID, "retried: subject: the signature does not capture %q", name)
		}
	}
	if a := c.set.operations[sig.Attempt]; r.Once && len(r.Success) == 0 && (a == nil || len(a.Works) == 0) {
		c.fail(sig.pos, sig.ID, "retried: once: nothing can end an episode; list the signatures that do in success")
	}
}

// HarmlessCapture is the capture that lists the harmless conditions whose "when" a record satisfies. Each index is
// followed by a space.
const HarmlessCapture = "harmless"

// harmlessIndexes returns the value of HarmlessCapture for e.
func (sig *Signature) harmlessIndexes(e *event.Event) string {
	out := ""
	for i := range sig.Harmless {
		if t := sig.Harmless[i].When; t != nil && t.holds(e) {
			out += strconv.Itoa(i) + " "
		}
	}
	return out
}

// classify drops the matches of one signature on one node that are harmless in their circumstances. It splits the
// rest into failures that are judged by episode and failures that are a problem on their own. Both are in order.
func (s *solver) classify(set *Set, sig *Signature, ms []*event.Match) (retried, fatal []*event.Match) {
	all := set.HarmlessConditions(sig)
	holds := make([]func(*event.Match) bool, len(all))
	for i := range all {
		holds[i] = s.harmlessPredicate(&all[i], i)
	}
	allRetried := set.RetrySettings(sig) != nil && !slices.ContainsFunc(all, func(c Circumstance) bool { return c.DependsOnEpisode() })
	for _, m := range ms {
		harmless, timed := false, allRetried
		for i := range all {
			if holds[i](m) {
				timed, harmless = timed || all[i].DependsOnEpisode(), harmless || !all[i].DependsOnEpisode()
			}
		}
		switch {
		case harmless:
		case timed:
			retried = append(retried, m)
		default:
			fatal = append(fatal, m)
		}
	}
	return retried, fatal
}

// The effects of the lines that the start, stop and restart conditions refer to.
var (
	startEffects = []string{"effect:started", "effect:starting"}
	stopEffects  = []string{"effect:stopping", "effect:stopped"}
)

// harmlessPredicate returns a function that reports whether c, the nth harmless condition of its signature, holds for a
// match. It ignores the fields of c that depend on episodes.
func (s *solver) harmlessPredicate(c *Circumstance, n int) func(*event.Match) bool {
	var all []func(*event.Match) bool
	near := func(want bool, ids, same []string, from, to time.Duration) {
		when := s.matchTimes(ids, same)
		all = append(all, func(m *event.Match) bool {
			return anyBetween(when[subjectKey(m, same)], m.At.Add(from), m.LastAt.Add(to)) == want
		})
	}
	within := cmp.Or(c.Within.Duration, 1<<62)
	if mark := " " + strconv.Itoa(n) + " "; c.When != nil {
		all = append(all, func(m *event.Match) bool { return strings.Contains(" "+m.Capture(HarmlessCapture), mark) })
	}
	if len(c.Then) > 0 {
		near(true, c.Then, c.Same, 0, within)
	}
	if len(c.After) > 0 {
		near(true, c.After, c.Same, -within, 0)
	}
	if len(c.Without) > 0 {
		near(false, c.Without, c.Same, 0, within)
	}
	if c.Start.Duration > 0 {
		near(true, startEffects, nil, -c.Start.Duration, 0)
	}
	if c.Stop.Duration > 0 {
		near(true, stopEffects, nil, -c.Stop.Duration, c.Stop.Duration)
	}
	if d := c.Restart.Duration; d > 0 {
		all = append(all, func(m *event.Match) bool { return anyBetween(s.restartTimes(), m.At.Add(-d), m.LastAt.Add(d)) })
	}
	return func(m *event.Match) bool {
		return !slices.ContainsFunc(all, func(holds func(*event.Match) bool) bool { return !holds(m) })
	}
}

// matchTimes returns the times, in order, of the lines of some signatures, keyed by subjectKey. An ID that starts with
// "effect:" stands for all signatures with that effect.
func (s *solver) matchTimes(ids, same []string) map[string][]time.Time {
	key := strings.Join(ids, " ") + "\x00" + strings.Join(same, " ")
	if known := s.times[key]; known != nil {
		return known
	}
	out := map[string][]time.Time{}
	s.times[key] = out
	for _, id := range ids {
		matches := s.byID[id]
		if name, ok := strings.CutPrefix(id, "effect:"); ok {
			matches = s.matchesByEffect()[name]
		}
		for _, m := range matches {
			v := subjectKey(m, same)
			out[v] = append(out[v], m.At, m.LastAt)
			// In a very large log, one match stands for hours of lines about any subject. Assume an even spread.
			if span := m.LastAt.Sub(m.At); span > backoffGap {
				v = subjectKey(&event.Match{Node: m.Node}, same)
				step := max(time.Minute, span/time.Duration(max(1, m.Count)))
				for at := m.At.Add(step); at.Before(m.LastAt); at = at.Add(step) {
					out[v] = append(out[v], at)
				}
			}
		}
	}
	for _, list := range out {
		slices.SortFunc(list, time.Time.Compare)
	}
	return out
}

// restartTimes returns the times, in order, at which any program started or stopped.
func (s *solver) restartTimes() []time.Time {
	if s.restarts == nil {
		for _, node := range s.matchTimes(slices.Concat(startEffects, stopEffects), nil) {
			s.restarts = append(s.restarts, node...)
		}
		slices.SortFunc(s.restarts, time.Time.Compare)
	}
	return s.restarts
}

// subjectKey returns a key made of the node of m and the values of some of its captures.
func subjectKey(m *event.Match, same []string) string {
	out := m.Node
	for _, name := range same {
		out += "\x00" + m.Capture(name)
	}
	return out
}

// anyBetween reports whether one of the sorted times is in [from, to].
func anyBetween(when []time.Time, from, to time.Time) bool {
	i, _ := slices.BinarySearchFunc(when, from, time.Time.Compare)
	return i < len(when) && !when[i].After(to)
}

// logSpan returns the start and end of a node's log.
func (s *solver) logSpan(node string) (from, to time.Time) {
	if s.spans == nil {
		s.spans = s.findLogSpans()
	}
	of := s.spans[node]
	return of[0], of[1]
}

func (s *solver) findLogSpans() map[string][2]time.Time {
	all := map[string][2]time.Time{}
	for _, m := range s.input.Matches {
		if m.At.IsZero() {
			continue
		}
		of := all[m.Node]
		if of[0].IsZero() || m.At.Before(of[0]) {
			of[0] = m.At
		}
		if m.LastAt.After(of[1]) {
			of[1] = m.LastAt
		}
		all[m.Node] = of
	}
	if s.input.End == nil {
		return all
	}
	for node, of := range all { // the log may continue after its last match
		if end := s.input.End(node); end.After(of[1]) {
			all[node] = [2]time.Time{of[0], end}
		}
	}
	return all
}

// matchesByEffect returns the matches grouped by effect.
func (s *solver) matchesByEffect() map[string][]*event.Match {
	if s.byEffect == nil {
		s.byEffect = map[string][]*event.Match{}
		for _, m := range s.input.Matches {
			if m.Effect != "" {
				s.byEffect[string(m.Effect)] = append(s.byEffect[string(m.Effect)], m)
			}
		}
	}
	return s.byEffect
}
