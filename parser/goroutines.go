package parser

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"

	"zlog/internal/base/textutil"
	"zlog/internal/data/event"
)

// A leak or a deadlock shows in a dump as many goroutines with the same stack. The parser keeps only the start of a
// dump, so it counts the stacks as they pass, and emits each pile-up as an event of its own: the stack of the first of
// its goroutines, and a last line with their number. It also emits the stacks that have waited longest for a mutex.

const (
	minPileUp = 500 // goroutines; an idle controller or router has fewer than that in all
	// Each open connection has a goroutine that waits for I/O, and a few that serve it. A stack that occurs at most
	// this many times per connection is load, not a leak.
	maxPerConnection = 1.5

	maxPileUps       = 3    // per dump
	maxLockWaits     = 20   // per dump; in a deadlock, one of the longest waits is that of the lock's holder
	maxStacks        = 1024 // distinct stacks that are counted
	maxIDs           = 1024 // a dump starts with its oldest goroutines, which the next dump repeats
	maxCountedBytes  = 8 << 10
	pileUpLineFormat = "\n...%d goroutines have this stack"
)

// pileUpField is the field of an event that has the size of its pile-up.
const pileUpField = "goroutines"

var pileUpLine = textutil.LazyRegexp(`\n\.\.\.(\d+) goroutines have this stack$`)

// lockWaitField is the field of an event that has the minutes for which its goroutine has waited for a mutex.
const lockWaitField = "lock-wait"

// lockWait matches the start of a stack that has waited at least two minutes for a mutex. Before Go 1.20, the state of
// that goroutine was semacquire, like that of one in a WaitGroup, so only its first frames tell.
var lockWait = textutil.LazyRegexp(`^goroutine [^\n\[]*\[(?:sync\.(?:RW)?Mutex\.R?Lock, ([2-9]|\d{2,9}) minutes|` +
	`semacquire, ([2-9]|\d{2,9}) minutes.*(?:\n(?:runtime\.|sync\.|\s).*)*\nsync\.\(\*(?:RW)?Mutex\))`)

// lockWaitMinutes returns how long the goroutine whose stack begins text has waited for a mutex, or 0 if not for long.
func lockWaitMinutes(text []byte) int {
	if header, _, _ := bytes.Cut(text, []byte("\n")); !bytes.Contains(header, []byte(" minutes")) {
		return 0
	}

	found := lockWait().FindSubmatch(text)
	if found == nil {
		return 0
	}
	minutes, _ := strconv.Atoi(string(found[1]) + string(found[2])) // only one group matched
	return minutes
}

// stackCount counts the goroutines whose stacks have the same functions.
type stackCount struct {
	text  []byte // the stack of the first goroutine
	line  int
	count int
}

// goroutineCounter groups the goroutines of one dump by stack.
type goroutineCounter struct {
	stacks      map[string]*stackCount // by the names of the functions
	connections int
	ids         map[string]bool
	earlier     []*stackCount // the pile-ups of a dump that this one was appended to

	longestWait int                   // minutes for which a goroutine has waited for a mutex
	waiters     map[string]stackCount // the goroutines that have waited that long, by the names of the functions

	current   stackCount // its line is 0 between goroutines
	functions []byte
}

// addLine counts a line of the dump.
func (c *goroutineCounter) addLine(p []byte, line int) {
	switch {
	case isGoroutineHeader(p):
		c.endGoroutine()
		c.noteID(p)
		if bytes.Contains(p, []byte("[IO wait")) {
			c.connections++
			return
		}
		c.current = stackCount{text: append(c.current.text[:0], p...), line: line}
	case len(p) == 0:
		c.endGoroutine()
	case c.current.line > 0 && len(c.current.text)+len(p) < maxCountedBytes:
		c.current.text = append(append(c.current.text, '\n'), p...)
		if call := bytes.LastIndexByte(p, '('); call > 0 && p[len(p)-1] == ')' {
			c.functions = append(append(c.functions, p[:call]...), '\n')
		}
	}
}

// noteID starts another dump if a header repeats the ID of a goroutine. Each thread has a goroutine 0.
func (c *goroutineCounter) noteID(header []byte) {
	id, _, _ := bytes.Cut(bytes.TrimPrefix(header, []byte("goroutine ")), []byte(" "))
	if c.ids[string(id)] {
		earlier := c.takePileUps()
		c.earlier = earlier
	}

	if c.ids == nil {
		c.ids = map[string]bool{}
	}
	if len(c.ids) < maxIDs && string(id) != "0" {
		c.ids[string(id)] = true
	}
}

func (c *goroutineCounter) endGoroutine() {
	c.noteLockWait()
	if known := c.stacks[string(c.functions)]; known != nil {
		known.count++
	} else if len(c.functions) > 0 && len(c.stacks) < maxStacks {
		if c.stacks == nil {
			c.stacks = map[string]*stackCount{}
		}
		c.stacks[string(c.functions)] = &stackCount{bytes.Clone(c.current.text), c.current.line, 1}
	}

	c.current.line = 0
	c.functions = c.functions[:0]
}

func (c *goroutineCounter) noteLockWait() {
	minutes := lockWaitMinutes(c.current.text)
	if c.current.line == 0 || minutes == 0 || minutes < c.longestWait {
		return
	}

	if minutes > c.longestWait {
		c.longestWait = minutes
		c.waiters = map[string]stackCount{}
	}
	if _, isKnown := c.waiters[string(c.functions)]; !isKnown && len(c.waiters) < maxLockWaits {
		c.waiters[string(c.functions)] = stackCount{text: bytes.Clone(c.current.text), line: c.current.line}
	}
}

// takePileUps returns the largest pile-ups in order of line, and resets the counter.
func (c *goroutineCounter) takePileUps() (found []*stackCount) {
	c.endGoroutine()

	for _, s := range c.stacks {
		if s.count >= minPileUp && float64(s.count) > maxPerConnection*float64(c.connections) {
			found = append(found, s)
		}
	}
	if len(found) == 0 { // the last dump may be cut off
		found = c.earlier
	}

	*c = goroutineCounter{}
	slices.SortFunc(found, func(a, b *stackCount) int {
		return cmp.Or(b.count-a.count, a.line-b.line, bytes.Compare(a.text, b.text))
	})
	found = found[:min(len(found), maxPileUps)]
	slices.SortStableFunc(found, func(a, b *stackCount) int { return a.line - b.line })
	return found
}

// emitStacks emits the pile-ups and the longest waits for a mutex in the dump that st is holding. Each spans the rest
// of the dump, so that an excerpt has the same count.
func (a *recordAssembler) emitStacks(st *stream) {
	stacks := map[int]string{} // by line
	st.goroutines.endGoroutine()
	for _, waiter := range st.goroutines.waiters {
		if waiter.line != st.line { // the dump's own event has that stack
			stacks[waiter.line] = string(waiter.text)
		}
	}
	for _, pile := range st.goroutines.takePileUps() {
		stacks[pile.line] = string(pile.text) + fmt.Sprintf(pileUpLineFormat, pile.count)
	}

	for _, line := range slices.Sorted(maps.Keys(stacks)) {
		var ev event.Event
		st.fillEvent(&ev, a.source.Name, false)
		a.setProgram(&ev, st, false)
		ev.Line = line
		ev.Lines = max(1, st.line+st.lines-line)
		ev.Cut = 0
		ev.Silence = 0
		a.emit(WithDump(&ev, stacks[line]))
	}
}

// showsLeakOrHang reports whether e is a pile-up or a long wait for a mutex.
func showsLeakOrHang(e *event.Event) bool {
	return slices.ContainsFunc(e.Fields, func(f event.Field) bool {
		return f.Key == pileUpField || f.Key == lockWaitField
	})
}
