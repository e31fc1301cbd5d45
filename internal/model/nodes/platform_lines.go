package nodes

import (
	"cmp"
	"slices"
	"sort"
	"strings"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
	"zlog/internal/input/streams"
	"zlog/internal/model/intake"
)

// assignPlatformLines gives each node the lines of systemd, the kernel, Docker and Kubernetes that are about it, and
// that the parser could not give to it. What is left becomes a node if it is about an OpenZiti program, and is dropped
// otherwise. Afterward, no node has such a line about anything else.
func assignPlatformLines(all []*Node) []*Node {
	a := assigner{byPlace: map[string][]*Node{}, activities: map[*Node]*activity{}}
	var workloads, outputs []*Node
	for _, n := range all {
		switch {
		case n.workload().Name != "":
			workloads = append(workloads, n)
			continue
		case n.IsPlatformOutput():
			outputs = append(outputs, n)
		default:
			a.processes = append(a.processes, n)
		}
		a.keep(n)
	}

	// A unit that remains can get the lines of a less certain one, and then those of the kernel.
	isGone := map[*Node]bool{}
	rank := func(n *Node) diagnosis.Tie {
		if w := n.workload(); !w.IsTask {
			return w.Tie
		}
		return -1
	}
	slices.SortStableFunc(workloads, func(x, y *Node) int { return cmp.Compare(rank(y), rank(x)) })
	for _, n := range workloads {
		switch isGone[n] = a.assignWorkload(n); {
		case isGone[n]:
		case a.isNode(n):
			a.keep(n)
		default:
			isGone[n] = true
			if w := n.workload(); w.Tie == diagnosis.MayRunZiti && !w.IsTask && len(failuresIn(n.Streams)) > 0 {
				n.Streams[0].Unassigned = []string{"unit " + w.Name}
			}
		}
	}
	for _, n := range outputs {
		if owner := a.ownerOfOutput(n, len(outputs) == 1); owner != nil {
			owner.adopt(n.Streams...)
			isGone[n] = true
		}
	}
	return slices.DeleteFunc(all, func(n *Node) bool { return isGone[n] })
}

// An assigner holds the nodes that lines can be assigned to.
type assigner struct {
	processes  []*Node            // those with logs of their own
	byPlace    map[string][]*Node // those and the output that remains; see placeOf
	activities map[*Node]*activity
}

func (a *assigner) keep(n *Node) {
	for _, st := range n.Streams {
		if place := placeOf(st); !slices.Contains(a.byPlace[place], n) {
			a.byPlace[place] = append(a.byPlace[place], n)
		}
	}
}

// placeOf returns the host that the lines of a stream name, or else their file.
func placeOf(st *intake.Stream) string { return cmp.Or(st.Log().Host, "\x00"+st.Log().File) }

// isNode reports whether the lines about a workload that is no known node's make one. A routine restart of a silent
// program beside another does not, and a host may have a unit whose condition keeps it from running. A unit that is
// only named after OpenZiti makes a node if its host has no other, and a job if the input has nothing else.
func (a *assigner) isNode(n *Node) bool {
	switch w := n.workload(); w.Tie {
	case diagnosis.Untied:
		return len(a.byPlace) == 0 && !w.IsOtherUnit()
	case diagnosis.MayRunZiti:
		return len(a.byPlace) == 0 || len(a.byPlace[placeOf(n.Streams[0])]) == 0 && len(failuresIn(n.Streams)) > 0
	}
	isSkip := func(m *event.Match) bool { return m.Capture(capture.UnitSkipped) != "" }
	isBesideOther := slices.ContainsFunc(a.byPlace[placeOf(n.Streams[0])], (*Node).HasRecords)
	return !isBesideOther || !generic.Every(failuresIn(n.Streams), isSkip)
}

// assignWorkload gives away the lines about a unit or a process, and reports whether none is left. The kernel has one
// name for several programs, so each of its lines is assigned on its own.
func (a *assigner) assignWorkload(n *Node) (isEmpty bool) {
	w, place := n.workload(), n.Streams[0]
	candidates, isNear := a.candidatesFor(w, place)
	if !w.IsTask {
		owner := a.ownerOfUnit(n, candidates, isNear)
		if owner != nil {
			owner.adopt(n.Streams...)
		}
		return owner != nil
	}

	if !isNear { // no process ID tells a user's command from a node that was started in a shell
		w.Tie = max(w.Tie, diagnosis.MayRunZiti)
	}
	n.Streams = slices.DeleteFunc(n.Streams, func(st *intake.Stream) bool {
		byOwner := map[*Node][]*event.Match{}
		for _, m := range st.Matches {
			owner := a.likeliest(candidates, []*event.Match{m}, w.Tie, isNear)
			byOwner[owner] = append(byOwner[owner], m)
		}
		for _, owner := range candidates {
			if part := *st; byOwner[owner] != nil {
				part.Matches = byOwner[owner]
				owner.adopt(&part)
			}
		}
		st.Matches = byOwner[nil]
		return st.Matches == nil
	})
	return len(n.Streams) == 0
}

// candidatesFor returns the nodes whose programs fit a workload, and whether a host or a name places them with it.
// Those that are known to run on other hosts are left out.
func (a *assigner) candidatesFor(w diagnosis.Workload, st *intake.Stream) (found []*Node, isNear bool) {
	host := st.Log().Host
	fits := func(p *Node) bool { return p.mayRun(w.Executable) }
	if found = generic.Filter(a.byPlace[placeOf(st)], fits); len(found) > 0 {
		return found, true
	}

	others := generic.Filter(a.processes, func(p *Node) bool { return (host == "" || !p.isOnNamedHost()) && fits(p) })
	if found = generic.Filter(others, func(p *Node) bool { return p.isNamedIn(host) }); len(found) > 0 {
		return found, true
	}
	if w.Tie == diagnosis.Untied && !w.IsTask && host != "" {
		return nil, false
	}
	return others, false
}

// ownerOfUnit returns the candidate that the unit of n runs, or nil.
func (a *assigner) ownerOfUnit(n *Node, candidates []*Node, isNear bool) *Node {
	w := n.workload()
	proven := generic.Filter(candidates, func(p *Node) bool {
		isPackaged := w.Tie == diagnosis.Packaged && isNear && p.executable() == w.Executable
		return isPackaged || p.HasUnit(w.Name)
	})
	if len(proven) == 1 {
		return proven[0]
	}

	failures := failuresIn(n.Streams)
	if w.Tie < diagnosis.RunsZiti && len(failures) == 0 {
		return nil
	}
	isStart := func(m *event.Match) bool { return m.Effect == effect.ServiceStarted }
	hasNoUnit := func(p *Node) bool {
		if w.Tie < diagnosis.RunsZiti && !p.HasRecords() && slices.ContainsFunc(n.Streams[0].Matches, isStart) {
			return false // the description in that start is not the one that p is known by
		}
		return len(p.Units()) == 0 || len(n.Units()) == 0 && w.Tie >= diagnosis.RunsZiti
	}
	if len(proven) == 0 {
		proven = generic.Filter(candidates, hasNoUnit)
	}

	// A node logs its startup, so a unit that runs for a while without one probably runs another program.
	exits := generic.Filter(failures, isExit)
	startsAlone := func(m *event.Match) bool {
		i := sort.Search(len(exits), func(i int) bool { return exits[i].Line > m.Line })
		return isStart(m) && i < len(exits) && exits[i].LoggedAt.Sub(m.LoggedAt) > event.Simultaneous &&
			!slices.ContainsFunc(proven, func(p *Node) bool { return a.activityOf(p).mayStartAt(m) })
	}
	if w.Tie == diagnosis.MayRunZiti && slices.ContainsFunc(n.Streams[0].Matches, startsAlone) {
		w.Tie = diagnosis.Untied
	}
	return a.likeliest(proven, failures, w.Tie, isNear)
}

// ownerOfOutput returns the node that the output of Docker, Kubernetes or a command is about, or nil. isOnly is whether
// the input has no other such output.
func (a *assigner) ownerOfOutput(n *Node, isOnly bool) *Node {
	st := n.Streams[0]
	name := st.Log().Host

	// The manual appends Docker's status to the container's log, so a file with nothing else is a silent container's.
	i := slices.IndexFunc(st.Matches, func(m *event.Match) bool { return m.Capture(capture.LastStatus) != "" })
	isStatus := i >= 0 && name == ""
	if isStatus {
		name = fileName(n)
	}

	candidates := generic.Filter(a.processes, func(p *Node) bool {
		lacksYear := st.First.Year() == 1970 && event.HasDate(p.Streams[0].First)
		return !lacksYear && p.mayRun(n.executable()) && !(isStatus && outlives(p, st.Matches[i]))
	})
	if named := generic.Filter(candidates, func(p *Node) bool { return p.isNamedIn(name) }); len(named) == 1 {
		return named[0]
	} else if len(named) > 0 || isStatus || !isOnly {
		return nil
	}

	candidates = slices.DeleteFunc(candidates, func(p *Node) bool { return showsOtherPod(st, p) })
	return a.likeliest(candidates, generic.Filter(failuresIn(n.Streams), isExit), diagnosis.RunsZiti, false)
}

// likeliest returns the only candidate whose log agrees best with the failures of some process, or nil. If none shows
// anything either way, a candidate must be near that process, or have the only log.
func (a *assigner) likeliest(candidates []*Node, failures []*event.Match, tie diagnosis.Tie, isNear bool) *Node {
	if exits := generic.Filter(failures, isExit); len(exits) > 0 {
		failures = exits
	}

	needed := fallsSilent
	if tie == diagnosis.Untied {
		needed = endsThere
	} else if isNear || len(a.processes) == 1 && tie >= diagnosis.RunsZiti {
		needed = isOpen
	}

	var best []*Node
	for _, p := range candidates {
		if agrees := a.activityOf(p).agreementWith(failures); agrees > needed {
			best, needed = []*Node{p}, agrees
		} else if agrees == needed {
			best = append(best, p)
		}
	}
	if len(best) != 1 {
		return nil
	}
	return best[0]
}

func (a *assigner) activityOf(n *Node) *activity {
	if a.activities[n] == nil {
		a.activities[n] = newActivity(n)
	}
	return a.activities[n]
}

// adopt adds some streams to n. If n has records in the same file, their matches take their place among those, since
// systemd's times are too coarse to order them. The output of dmesg is in no such order.
func (n *Node) adopt(all ...*intake.Stream) {
	for _, st := range all {
		var own *intake.Stream
		for _, o := range n.Streams {
			if o.Key.Source == st.Key.Source && len(o.Matches) > 0 && (own == nil || !o.First.After(st.First)) {
				own = o
			}
		}
		if own != nil && st.Workload().Name != "" && (st.Log().Host != "" || !st.Workload().IsTask) {
			own.Matches = slices.Concat(own.Matches, st.Matches)
			slices.SortStableFunc(own.Matches, func(x, y *event.Match) int { return cmp.Compare(x.Line, y.Line) })
			st.Matches = nil
		}
		n.Streams = append(n.Streams, st)
		textutil.AppendUnique(&n.Sources, st.Key.Source)
	}
}

// failuresIn returns the matches of some streams, apart from systemd's starts and stops.
func failuresIn(all []*intake.Stream) (failures []*event.Match) {
	for _, st := range all {
		failures = append(failures, generic.Filter(st.Matches, func(m *event.Match) bool {
			isStop := m.Capture(capture.StopRequested) != "" || m.Capture(capture.UnitStopped) != ""
			return m.Effect != effect.ServiceStarted && !isStop
		})...)
	}
	return failures
}

// workload returns the unit or process that all lines of n are about, with the strongest tie in any of its files.
func (n *Node) workload() diagnosis.Workload {
	return slices.MaxFunc(n.Streams, func(x, y *intake.Stream) int {
		return cmp.Compare(x.Workload().Tie, y.Workload().Tie)
	}).Workload()
}

// Units returns the systemd units that are known to run n, without ".service".
func (n *Node) Units() (names []string) {
	for _, p := range n.Pieces() {
		for _, unit := range p.Units {
			if name, isName := strings.CutSuffix(unit, ".service"); isName {
				textutil.AppendUnique(&names, name)
			}
		}
	}
	return names
}

// HasUnit reports whether n runs as a unit, which may be known only by its description or its syslog tag.
func (n *Node) HasUnit(name string) bool {
	return slices.ContainsFunc(n.Pieces(), func(p *streams.Piece) bool {
		return slices.Contains(p.Units, name) || slices.Contains(p.Units, name+".service")
	})
}

// executable returns the executable of n, diagnosis.AnyServer or "".
func (n *Node) executable() string {
	for _, p := range n.Pieces() {
		if p.Mixed || n.ID != "" && p.Process == "" {
			return diagnosis.AnyServer
		}
		if name := cmp.Or(p.Process, p.Workload.Executable); name != "" {
			return name
		}
	}
	return ""
}

// mayRun reports whether n may be a process of an executable, which may be unknown.
func (n *Node) mayRun(executable string) bool {
	return diagnosis.MayBeSameExecutable(n.executable(), executable)
}

func (n *Node) isNamedIn(name string) bool { return hasWord(name, n.ID) || hasWord(name, fileName(n)) }

// isOnNamedHost reports whether the log of n is the journal of a host, and not that of a container.
func (n *Node) isOnNamedHost() bool {
	p := n.Streams[0].Pieces[0]
	return p.Host != "" && p.Envelope == "" && diagnosis.WrapperNamesHost(p.Wrapper)
}

// outlives reports whether n still logged after the exit of a container that Docker reports to be down.
func outlives(n *Node, status *event.Match) bool {
	logsLater := func(st *intake.Stream) bool { return st.Last.Sub(status.LoggedAt) > event.Simultaneous }
	return status.Capture(capture.LastStatus) != "running" && slices.ContainsFunc(n.Streams, logsLater)
}

// kindWords are the words by which the name of a pod shows its program.
var kindWords = map[diagnosis.Kind][]string{
	diagnosis.Controller: {"controller", "ctrl"},
	diagnosis.Router:     {"router"},
	diagnosis.Tunneler:   {"tunnel", "ziti-host"},
}

// showsOtherPod reports whether st has the exit of a described pod whose name does not fit the program of n. People
// describe the pod that they suspect, and add the log of the one that complains.
func showsOtherPod(st *intake.Stream, n *Node) bool {
	hasExit := slices.ContainsFunc(st.Matches, func(m *event.Match) bool { return m.Capture(capture.Pod) != "" })
	fits := func(word string) bool { return strings.Contains(st.Log().Host, word) }
	words := kindWords[n.Streams[0].Pieces[0].Kind]
	return hasExit && words != nil && !slices.ContainsFunc(words, fits)
}
