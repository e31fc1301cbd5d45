package main

import (
	"maps"
	"math/rand"
	"slices"
	"strings"
	"time"
)

// An operation is something that an operator does, or that happens to a cluster.
type operation struct {
	voters    []int // the sizes of cluster that it suits
	nonvoters int   // the least that it needs
	heals     bool  // the cluster is whole afterward, so that another operation can follow
	run       func(c *cluster)
}

var operations = defineOperations()

func defineOperations() map[string]operation {
	tolerant, odd := []int{3, 4, 5}, []int{3, 5} // sizes that survive the loss of a voter
	all := map[string]operation{
		"idle":            {[]int{1, 2, 3, 4, 5}, 0, true, func(*cluster) {}},
		"join-voter":      {[]int{1, 2, 3, 4}, 0, true, func(c *cluster) { c.join(true) }},
		"join-nonvoter":   {[]int{1, 3}, 0, true, func(c *cluster) { c.join(false) }},
		"remove":          {[]int{2, 3, 4, 5}, 0, true, func(c *cluster) { c.retire(c.voters(c.oneIn(4))[0]) }},
		"replace":         {[]int{3, 4}, 0, true, (*cluster).replace},
		"transfer":        {[]int{2, 3, 5}, 0, true, func(c *cluster) { c.leader().transfer(c.voters(false)[0]) }},
		"brief-crash":     {tolerant, 0, true, func(c *cluster) { c.restart(c.voters(c.oneIn(2))[0], "killed") }},
		"rolling-restart": {tolerant, 0, true, (*cluster).restartAll},
		"wipe":            {odd, 0, true, func(c *cluster) { c.wipe(false) }},
		"rebootstrap":     {odd, 0, false, func(c *cluster) { c.wipe(true) }},
		"foreign-join":    {[]int{1, 3}, 0, false, (*cluster).offerForeignNode},
		"never-added":     {[]int{1, 3}, 0, false, func(c *cluster) { c.begin("never-added", c.newNode()) }},
		"removed-running": {tolerant, 0, false, func(c *cluster) {
			n := c.voters(c.oneIn(4))[0]
			c.begin("removed-running", n)
			c.leader().remove(n)
		}},
	}
	// A lasting fault returns its repair, and has two cases: NAME and NAME-ended.
	lasting := func(name string, voters []int, nonvoters int, impose func(c *cluster) (repair func())) {
		all[name] = operation{voters, nonvoters, false, func(c *cluster) { impose(c) }}
		all[name+"-ended"] = operation{voters, nonvoters, true, func(c *cluster) {
			repair := impose(c)
			c.pause(4*time.Minute, 20*time.Minute)
			repair()
		}}
	}
	for verb, state := range map[string]string{"stop": "stopped", "kill": "killed", "power": "off"} {
		lasting(verb+"-minority", tolerant, 0, func(c *cluster) func() {
			return c.takeDown(state, c.minority(c.oneIn(3))...)
		})
		lasting(verb+"-majority", tolerant, 0, func(c *cluster) func() {
			voters := c.voters(c.oneIn(2))
			return c.takeDown(state, voters[:(len(voters)+1)/2]...)
		})
	}
	lasting("nonvoter-down", []int{1, 3}, 1, func(c *cluster) func() {
		return c.takeDown(c.anyHalt(), c.running(c.now().Nonvoters)[0])
	})
	lasting("only-voter-stopped", []int{1}, 1,
		func(c *cluster) func() { return c.takeDown("stopped", c.leader().node) })
	lasting("one-of-two-down", []int{2}, 0, func(c *cluster) func() {
		return c.takeDown(c.anyHalt(), c.voters(c.oneIn(2))[0])
	})
	lasting("dead-voter-then-stop", []int{3, 4}, 0, func(c *cluster) func() {
		c.takeDown([]string{"killed", "off"}[c.rng.Intn(2)], c.voters(false)[0])
		if c.pause(5*time.Minute, 10*time.Minute); c.isWindow && len(c.Faults) == 1 {
			c.rotateLogs() // The dead voter has no log at all.
			c.pause(3*time.Minute, 8*time.Minute)
		}
		return c.takeDown("stopped", c.voters(c.oneIn(2))[0])
	})
	lasting("partition-minority", odd, 0, func(c *cluster) func() { return c.isolate(c.minority(false)...) })
	lasting("partition-leader", odd, 0, func(c *cluster) func() { return c.isolate(c.minority(true)...) })
	lasting("partition-asymmetric", odd, 0, func(c *cluster) func() {
		return c.cutLink(c.voters(false)[0], c.leader().node)
	})
	lasting("moved", odd, 0, func(c *cluster) func() { return c.move(c.voters(false)[0]) })
	return all
}

// caseNames returns every operation, and eight random pairs "first+second".
func caseNames(rng *rand.Rand) []string {
	names := slices.Sorted(maps.Keys(operations))
	for singles := len(names); len(names) < singles+8; {
		a, b := names[rng.Intn(singles)], names[rng.Intn(singles)]
		if pair := a + "+" + b; operations[a].heals && a != "idle" && b != "idle" && a != b &&
			len(sizesFor(pair)) > 0 && !slices.Contains(names, pair) {
			names = append(names, pair)
		}
	}
	return names
}

// sizesFor returns the numbers of voters with which a case can begin.
func sizesFor(name string) []int {
	first, second, isPair := strings.Cut(name, "+")
	growth := map[string]int{"join-voter": 1, "remove": -1}[first]
	return slices.DeleteFunc(slices.Clone(operations[first].voters), func(size int) bool {
		return isPair &&
			(first == "dead-voter-then-stop-ended" || !slices.Contains(operations[second].voters, size+growth))
	})
}

// runCase draws the shape of a cluster and applies the operations in name to it.
func (c *cluster) runCase(name string) {
	c.isWindow, c.usesDNS, c.oneSubnet, c.hasRouters = c.oneIn(2), c.oneIn(2), c.oneIn(3), c.oneIn(2)
	if c.oneIn(3) {
		c.names = strings.Fields("zc-east zc-west zc-north zc-south zc-central zc-oslo zc-lima")
	}
	sizes, steps := sizesFor(name), strings.Split(name, "+")
	voters := sizes[c.rng.Intn(len(sizes))]
	nonvoters := max(operations[steps[0]].nonvoters, operations[steps[len(steps)-1]].nonvoters)
	if voters+nonvoters < 5 && c.oneIn(3) {
		nonvoters++
	}
	c.form(voters, nonvoters, time.Duration(2+c.rng.Intn(8))*time.Second)
	every(time.Duration([]int{5, 15, 40}[c.rng.Intn(3)])*time.Second, c.probe)
	if c.isWindow {
		c.writeMany(1100 * c.rng.Intn(2)) // After this many, a new member needs a snapshot.
		if voters > 1 && c.oneIn(2) {
			c.leader().transfer(c.voters(false)[0])
		}
		sleep(4 * time.Minute)
		c.rotateLogs()
	}
	for _, step := range steps {
		c.pause(6*time.Minute, 12*time.Minute)
		operations[step].run(c)
	}
	c.pause(8*time.Minute, 20*time.Minute)
}

func (c *cluster) oneIn(n int) bool { return c.rng.Intn(n) == 0 }

func (c *cluster) pause(least, most time.Duration) {
	sleep(least + time.Duration(c.rng.Int63n(int64(most-least))))
}

func (c *cluster) anyHalt() string { return []string{"stopped", "killed", "off"}[c.rng.Intn(3)] }

func (c *cluster) minority(withLeader bool) []*node {
	voters := c.voters(withLeader)
	return voters[:1+c.rng.Intn((len(voters)-1)/2)]
}

func (c *cluster) join(voter bool) {
	n := c.newNode()
	c.pause(2*time.Minute, 8*time.Minute)
	c.leader().add(n, voter)
	c.pause(30*time.Second, 2*time.Minute)
}

func (c *cluster) retire(n *node) {
	c.leader().remove(n)
	c.pause(5*time.Second, 45*time.Second)
	n.halt("stopped")
}

func (c *cluster) replace() {
	old := c.voters(false)[0]
	c.join(true)
	c.retire(old)
}

func (c *cluster) restart(n *node, how string) {
	n.halt(how)
	c.pause(2*time.Second, 15*time.Second)
	n.start()
}

func (c *cluster) restartAll() {
	for _, n := range append(c.running(c.now().Nonvoters), c.voters(c.oneIn(2))...) {
		c.restart(n, "stopped")
		c.pause(30*time.Second, 2*time.Minute)
	}
}

func (c *cluster) takeDown(how string, nodes ...*node) (repair func()) {
	f := c.begin(how, nodes...)
	for _, n := range nodes {
		n.halt(how)
		c.pause(0, 2*time.Second)
	}
	return func() {
		for _, n := range nodes {
			n.start()
		}
		f.Until = time.Now()
	}
}

func (c *cluster) isolate(side ...*node) (repair func()) {
	return c.partition(func(a, b *node) bool { return slices.Contains(side, a) && !slices.Contains(side, b) }, side...)
}

func (c *cluster) cutLink(from, to *node) (repair func()) {
	return c.partition(func(a, b *node) bool { return a == from && b == to }, from, to)
}

// move restarts a member at a new address. The repair adds it again.
func (c *cluster) move(n *node) (repair func()) {
	f := c.begin("moved", n)
	n.halt("stopped")
	c.assignAddress(n, n.name+".dc2")
	c.pause(5*time.Second, 40*time.Second)
	n.start()
	return func() { c.leader().add(n, true); f.Until = time.Now() }
}

func (c *cluster) partition(cut func(a, b *node) bool, nodes ...*node) (repair func()) {
	f := c.begin("partition", nodes...)
	c.cut = cut
	return func() { c.cut, f.Until = nil, time.Now(); c.record("the partition healed") }
}

// wipe restarts a member with an empty disk. If it is bootstrapped again, its port opens only afterward.
func (c *cluster) wipe(bootstrap bool) {
	n := c.voters(c.oneIn(4))[0]
	f := c.begin(map[bool]string{false: "wipe", true: "rebootstrap"}[bootstrap], n)
	n.halt("stopped")
	c.pause(5*time.Second, 40*time.Second)
	n.disk, n.portClosed = nil, bootstrap
	if n.start(); bootstrap {
		n.process.bootstrap()
		n.portClosed = false
	} else if poll(time.Minute, func() bool { return n.disk.db.HasAdmin }) {
		f.Until = time.Now()
	}
}

func (c *cluster) offerForeignNode() {
	n := c.newNode()
	c.begin("foreign", n)
	n.process.bootstrap()
	for range 1 + c.rng.Intn(3) {
		c.pause(10*time.Second, time.Minute)
		c.leader().add(n, true)
	}
}

// replays repeat real runs of three controllers, for the fidelity check. The keys are their names in the corpus.
var replays = map[string]func(c *cluster){
	"healthy-v1.6.8": func(c *cluster) {
		c.writeMany(600)
		must(unlocked(func() error { return c.nodes[0].process.raft.Snapshot().Error() }))
		c.replayFault(c.takeDown("stopped", c.nodes[2]), 2)
	},
	"leader-crash-v1.6.8":            func(c *cluster) { c.replayFault(c.takeDown("killed", c.nodes[0]), 15) },
	"quorum-loss-v1.6.8":             func(c *cluster) { c.replayFault(c.takeDown("killed", c.nodes[1:]...), 45) },
	"partition-v1.6.8-follower-cut":  func(c *cluster) { c.replayFault(c.isolate(c.nodes[2]), 51) },
	"partition-v1.6.8-leader-cut":    func(c *cluster) { c.replayFault(c.isolate(c.nodes[0]), 51) },
	"storage-v1.6.8-datadir-deleted": func(c *cluster) { c.wipe(false); sleep(20 * time.Second) },
	"leadership-transfer-v1.6.8": func(c *cluster) {
		for _, i := range []int{1, 2, 0, 1} {
			c.leader().transfer(c.nodes[i])
			sleep(5500 * time.Millisecond)
		}
	},
}

func (c *cluster) replayFault(repair func(), seconds int) {
	sleep(time.Duration(seconds) * time.Second)
	repair()
	sleep(26 * time.Second)
	c.writeMany(5)
}

// runReplay frames a replay as the real runs were: a leaderless warning after 10 seconds, and a final shutdown.
func (c *cluster) runReplay(replay func(c *cluster)) {
	c.leaderlessLimit = 10 * time.Second
	c.form(3, 0, 1500*time.Millisecond)
	c.writeMany(30)
	replay(c)
	for _, n := range c.nodes {
		n.halt("stopped")
		sleep(10 * time.Millisecond)
	}
}
