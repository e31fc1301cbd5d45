package rules

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"zlog/internal/event"
)

// Circumstance is when a line means no trouble. All that it says must hold.
type Circumstance struct {
	Times   int      `yaml:"times"`   // seen no more than so many times on this node
	In      Span     `yaml:"in"`      // within this timespan; in all, if none is given
	Lasts   Span     `yaml:"lasts"`   // came for no longer than this, with half an hour before and behind without one
	Start   Span     `yaml:"start"`   // so soon after the program started
	Stop    Span     `yaml:"stop"`    // so soon before the program ended, or after it was told to
	Restart Span     `yaml:"restart"` // so near to the start or the end of any program whose log is here
	Then    []string `yaml:"then"`    // one of these signatures follows on the same node
	After   []string `yaml:"after"`   // one of these came before
	Without []string `yaml:"without"` // none of these follows
	Within  Span     `yaml:"within"`  // so soon
	Works   Span     `yaml:"works"`   // what was attempted works again so soon
	Same    []string `yaml:"same"`    // captures: of the lines that are counted, or follow, only those with the same values count
	When    *Test    `yaml:"when"`    // the record holds this
}

// apart is how long nothing came between two times that something came.
const apart = 30 * time.Minute

// repeated has the attempts that are made again and again, and when it is ordinary that one fails. It holds for the signatures of
// these attempts that say nothing of their own.
type repeated struct {
	Attempts []string       `yaml:"attempts"`
	Harmless []Circumstance `yaml:"harmless"`
}

// circumstancesOf gives when a signature's lines mean no trouble.
func (s *Set) circumstancesOf(sig *Signature) []Circumstance {
	if len(sig.Harmless) == 0 && slices.Contains(s.repeated.Attempts, sig.Attempt) {
		return s.repeated.Harmless
	}
	return sig.Harmless
}

// circumstances checks that what the circumstances of a signature name is there.
func (c *checker) circumstances(sig *Signature) {
	for i := range sig.Harmless {
		x := &sig.Harmless[i]
		for _, id := range slices.Concat(x.Then, x.After, x.Without) {
			if c.set.byID[id] == nil {
				c.fail(sig.pos, sig.ID, "harmless: no signature %q%s", id, didYouMean(id, c.set.byID))
			}
		}
		for _, name := range x.Same {
			if !slices.ContainsFunc(sig.Capture, func(of Capture) bool { return of.Name == name }) {
				c.fail(sig.pos, sig.ID, "harmless: same: it captures no %q", name)
			}
		}
		if a := c.set.attempts[sig.Attempt]; x.Works.Duration > 0 && (a == nil || len(a.Works) == 0) {
			c.fail(sig.pos, sig.ID, "harmless: works: attempt %q names no signature that proves it", sig.Attempt)
		}
	}
}

// harmlessMark is the capture that says which circumstances' tests a record met: their numbers, with a blank behind each.
const harmlessMark = "harmless"

// circumstances gives the numbers of the circumstances whose test the event meets.
func (sig *Signature) circumstances(e *event.Event) string {
	out := ""
	for i := range sig.Harmless {
		if t := sig.Harmless[i].When; t != nil && t.holds(e) {
			out += strconv.Itoa(i) + " "
		}
	}
	return out
}

// troubles leaves out the matches of a signature on one node that mean no trouble in their circumstances.
func (s *solver) troubles(set *Set, sig *Signature, ms []*event.Match) []*event.Match {
	ms = slices.Clone(ms)
	slices.SortStableFunc(ms, func(a, b *event.Match) int { return a.At.Compare(b.At) })
	harmless := make([]bool, len(ms))
	all := set.circumstancesOf(sig)
	for i := range all {
		c := &all[i]
		holds := s.circumstance(set, sig, c, ms)
		for j, m := range ms {
			met := c.When == nil || strings.Contains(" "+m.Capture(harmlessMark), " "+strconv.Itoa(i)+" ")
			harmless[j] = harmless[j] || met && holds(j)
		}
	}
	var out []*event.Match
	for i, m := range ms {
		if !harmless[i] {
			out = append(out, m)
		}
	}
	return out
}

// circumstance gives what tells of which of the matches alike of a node a circumstance holds, but for its test of the record.
func (s *solver) circumstance(set *Set, sig *Signature, c *Circumstance, ms []*event.Match) func(int) bool {
	var all []func(int) bool
	ask := func(ids []string, same []string, from, to time.Duration) {
		when := s.moments(ids, same)
		all = append(all, func(i int) bool {
			return between(when[valuesOf(ms[i], same)], ms[i].At.Add(from), ms[i].LastAt.Add(to))
		})
	}
	within := c.Within.Duration
	if within == 0 {
		within = 1 << 62
	}
	if len(c.Then) > 0 {
		ask(c.Then, c.Same, 0, within)
	}
	if c.Works.Duration > 0 {
		var works []string
		if a := set.attempts[sig.Attempt]; a != nil {
			works = a.Works
		}
		ask(works, c.Same, 0, c.Works.Duration)
		proved, passed := all[len(all)-1], s.passed(ms, c.Works.Duration)
		all[len(all)-1] = func(i int) bool { return proved(i) || passed[i] }
	}
	if len(c.After) > 0 {
		ask(c.After, c.Same, -within, 0)
	}
	if c.Start.Duration > 0 {
		ask([]string{"effect:started", "effect:starting", "effect:begins"}, nil, -c.Start.Duration, 0)
	}
	if c.Stop.Duration > 0 {
		ask([]string{"effect:stopping", "effect:stopped", "effect:ends"}, nil, -c.Stop.Duration, c.Stop.Duration)
	}
	if c.Restart.Duration > 0 {
		when := s.turns()
		all = append(all, func(i int) bool {
			return between(when, ms[i].At.Add(-c.Restart.Duration), ms[i].LastAt.Add(c.Restart.Duration))
		})
	}
	if len(c.Without) > 0 {
		ask(c.Without, c.Same, 0, within)
		follows := all[len(all)-1]
		all[len(all)-1] = func(i int) bool { return !follows(i) }
	}
	proved := len(all) > 0 && len(c.Without) == 0
	if c.Times > 0 || c.Lasts.Duration > 0 {
		few := s.few(c, ms, proved)
		all = append(all, func(i int) bool { return few[i] })
	}
	return func(i int) bool {
		return !slices.ContainsFunc(all, func(holds func(int) bool) bool { return !holds(i) })
	}
}

// few says of which matches alike of a node, in order, there are as few, and for as short a time, as a circumstance says. Where nothing
// else proves that all went well the log must show it: of a short extract nobody can say that a line is rare.
func (s *solver) few(c *Circumstance, ms []*event.Match, proved bool) []bool {
	out := make([]bool, len(ms))
	var from, to time.Time
	if len(ms) > 0 {
		from, to = s.extent(ms[0].Node)
	}
	groups := map[string][]int{}
	for i, m := range ms {
		v := valuesOf(m, c.Same)
		groups[v] = append(groups[v], i)
	}
	proved = proved || len(outbreaks(ms, nil)) > often // it had gone by itself so often, and will this time
	for _, of := range groups {
		for _, one := range outbreaks(ms, of) {
			last := ms[one[len(one)-1]].LastAt
			short := c.Lasts.Duration == 0 || last.Sub(ms[one[0]].At) <= c.Lasts.Duration && (proved || to.Sub(last) >= c.Lasts.Duration)
			for _, i := range one {
				out[i] = short
			}
		}
		if c.Times > 0 {
			rare := proved || to.Sub(from) >= c.In.Duration && to.Sub(ms[of[len(of)-1]].LastAt) >= c.In.Duration/10
			tooMany(ms, of, c, func(i int) { out[i] = false })
			if !rare {
				for _, i := range of {
					out[i] = false
				}
			}
		}
	}
	for i, m := range ms { // of lines without a time nobody can say how long they came
		out[i] = out[i] && (!m.At.IsZero() || c.Lasts.Duration == 0 && c.In.Duration == 0)
	}
	return out
}

// passed says which matches alike of a node came for a short time only, where the log lacks what would prove that it works again:
// somebody took the warnings and errors out of it, or the program writes no others.
func (s *solver) passed(ms []*event.Match, short time.Duration) []bool {
	out := make([]bool, len(ms))
	if len(ms) == 0 || !s.c.Loud {
		return out
	}
	_, end := s.extent(ms[0].Node)
	all := outbreaks(ms, nil)
	for _, one := range all {
		first, last := ms[one[0]].At, ms[one[len(one)-1]].LastAt
		for _, i := range one {
			out[i] = !last.IsZero() && last.Sub(first) <= short && (end.Sub(last) > apart || len(all) > often)
		}
	}
	return out
}

// outbreaks cuts some of the matches, in order, or all for nil, into the times that they came, with a while between in which none did.
func outbreaks(ms []*event.Match, of []int) [][]int {
	if of == nil {
		for i := range ms {
			of = append(of, i)
		}
	}
	var out [][]int
	for i, at := range of {
		if i == 0 || ms[at].At.Sub(ms[of[i-1]].LastAt) > apart {
			out = append(out, nil)
		}
		out[len(out)-1] = append(out[len(out)-1], at)
	}
	return out
}

// often is how many times something must have gone by itself before the same is expected of the last one.
const often = 3

// tooMany names the matches that stand in a span with more than a circumstance allows.
func tooMany(ms []*event.Match, of []int, c *Circumstance, name func(int)) {
	first, named, count := 0, 0, 0
	for i := range of {
		count += ms[of[i]].Count
		for c.In.Duration > 0 && ms[of[i]].LastAt.Sub(ms[of[first]].At) > c.In.Duration && first < i {
			count -= ms[of[first]].Count
			first++
		}
		if count > c.Times {
			for named = max(named, first); named <= i; named++ {
				name(of[named])
			}
		}
	}
}

// moments gives when lines of some signatures came, in order, by node and the values of some captures. An id that begins with effect:
// stands for all signatures of that effect.
func (s *solver) moments(ids, same []string) map[string][]time.Time {
	key := strings.Join(ids, " ") + "\x00" + strings.Join(same, " ")
	if known := s.when[key]; known != nil { // many signatures ask the same
		return known
	}
	out := map[string][]time.Time{}
	s.when[key] = out
	add := func(m *event.Match) {
		v := valuesOf(m, same)
		out[v] = append(out[v], m.At, m.LastAt)
	}
	for _, id := range ids {
		effect, is := strings.CutPrefix(id, "effect:")
		for _, m := range s.byID[id] {
			add(m)
		}
		for _, m := range s.effects()[effect] {
			if is {
				add(m)
			}
		}
	}
	for _, list := range out {
		slices.SortFunc(list, time.Time.Compare)
	}
	return out
}

// turns gives when any program started or ended, in order.
func (s *solver) turns() []time.Time {
	if s.turned == nil {
		for _, node := range s.moments([]string{"effect:started", "effect:starting", "effect:begins", "effect:stopping", "effect:stopped", "effect:ends"}, nil) {
			s.turned = append(s.turned, node...)
		}
		slices.SortFunc(s.turned, time.Time.Compare)
	}
	return s.turned
}

// valuesOf gives what matches alike have in common: the node, and the values of some captures.
func valuesOf(m *event.Match, same []string) string {
	out := m.Node
	for _, name := range same {
		out += "\x00" + m.Capture(name)
	}
	return out
}

// between says whether one of some moments in order lies in a span.
func between(when []time.Time, from, to time.Time) bool {
	i, _ := slices.BinarySearchFunc(when, from, time.Time.Compare)
	return i < len(when) && !when[i].After(to)
}

// extent gives from when until when a node's log goes.
func (s *solver) extent(node string) (from, to time.Time) {
	if s.spans == nil {
		s.spans = s.extents()
	}
	of := s.spans[node]
	return of[0], of[1]
}

func (s *solver) extents() map[string][2]time.Time {
	all := map[string][2]time.Time{}
	for _, m := range s.c.Matches {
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
	if s.c.End == nil {
		return all
	}
	for node, of := range all { // the last line that a rule knows is not the last of the log
		if end := s.c.End(node); end.After(of[1]) {
			all[node] = [2]time.Time{of[0], end}
		}
	}
	return all
}

// effects gives the matches by effect.
func (s *solver) effects() map[string][]*event.Match {
	if s.byEffect == nil {
		s.byEffect = map[string][]*event.Match{}
		for _, m := range s.c.Matches {
			if m.Effect != "" {
				s.byEffect[string(m.Effect)] = append(s.byEffect[string(m.Effect)], m)
			}
		}
	}
	return s.byEffect
}
