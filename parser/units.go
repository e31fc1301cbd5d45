package parser

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
)

// A line of systemd or the kernel goes to the stream of the program that it is about, if the lines so far show that.
// Otherwise it goes to a stream of its own unit or process, which package nodes assigns once all logs have been read.

const (
	maxUnits       = 4096             // per host
	maxLaunchDelay = 10 * time.Second // from systemd's "Started" to the first line of the process
)

// A unit is what is known about a systemd service on one host.
type unit struct {
	diagnosis.Workload
	logged    string    // its name with ".service" if a line has that, or else its Name
	writer    *pieceKey // of the stream whose records it writes, or nil
	isKept    bool      // its lines have a stream
	isJob     bool      // its first line is "Starting", and none is "Started"
	startedAt timestamp
}

// hostUnits holds the units of one host.
type hostUnits struct {
	byName   map[string]*unit
	started  []*unit // within maxLaunchDelay of the last start
	previous *unit   // that the last line named, without a description
	namedAt  timestamp
	killed   struct{ pid, cgroup string } // from the kernel's last summary of an OOM kill
}

func (a *recordAssembler) unitsOf(host string) *hostUnits {
	origin := Origin{File: a.pieces.file, Host: host}
	h := a.units[origin]
	if h == nil {
		h = &hostUnits{byName: map[string]*unit{}}
		origin.Host = strings.Clone(host)
		if len(a.units) < maxPieces {
			a.units[origin] = h
		}
	}
	return h
}

// open returns the unit with a name, or with a description that is spelled like one.
func (h *hostUnits) open(logged string) *unit {
	u := h.byName[logged]
	if u == nil {
		u = &unit{logged: strings.Clone(logged)}
		u.Workload = workloadNamed(strings.TrimSuffix(u.logged, ".service"))
		if len(h.byName) >= maxUnits { // most are transient
			maps.DeleteFunc(h.byName, func(_ string, o *unit) bool { return o.writer == nil })
		}
		h.byName[u.logged] = u
	}
	return u
}

// workload returns what is known about u. A job is none of OpenZiti's programs, although it may be named after one.
func (u *unit) workload() diagnosis.Workload {
	w := u.Workload
	if u.isJob && w.Tie == diagnosis.MayRunZiti {
		w.Tie = diagnosis.Untied
	}
	return w
}

// runningZiti returns u. If isShown, it notes that u has a process of OpenZiti, unless that is part of a job.
func (u *unit) runningZiti(isShown bool, executable string) *unit {
	if isShown && u.Tie < diagnosis.RunsZiti && !u.isJob && !listings().Task.MatchString(u.Name) {
		u.Executable, u.Tie = executable, diagnosis.RunsZiti
	}
	return u
}

// workloadNamed returns what its name shows about a unit or a process.
func workloadNamed(name string) diagnosis.Workload {
	if !isZitiName(name) {
		return diagnosis.Workload{Name: name}
	}

	programs, _ := loadPrograms()
	for _, p := range programs {
		switch {
		case name == p.Process:
			return diagnosis.Workload{Name: name, Executable: p.Process, Tie: diagnosis.Packaged}
		case p.Unit != nil && p.Unit.MatchString(name):
			return diagnosis.Workload{Name: name, Executable: cmp.Or(p.Process, p.Name), Tie: diagnosis.RunsZiti}
		}
	}
	if !listings().Task.MatchString(name) {
		return diagnosis.Workload{Name: name, Tie: diagnosis.MayRunZiti}
	}
	return diagnosis.Workload{Name: name}
}

// runsOthers reports whether a unit is a common program's, or may run anything, as Docker's does.
func runsOthers(name string) bool {
	program, _, _ := strings.Cut(name, "-")
	return !isZitiName(name) && (isCommonProgramName(program) || loadWriterSigns().Launchers.MatchString(name))
}

// A unitLine is a line about a service. Whether it has the name, the description or both depends on the version of
// systemd and on StatusUnitFormat.
//
//	Started edge.service - Edge router.
//	Started Edge router.
//	edge.service: Main process exited, code=killed, status=9/KILL
type unitLine struct{ verb, name, description, rest string }

func parseUnitLine(text string) (l unitLine) {
	if name, rest, ok := strings.Cut(text, ": "); ok && !strings.Contains(name, " ") {
		if job, ok := strings.CutPrefix(rest, "Job "); ok { // another unit may report an ordering cycle
			name, _, _ = strings.Cut(job, "/")
		}
		if strings.HasSuffix(name, ".service") {
			l.name, l.rest = name, rest
		}
		return l
	}

	signs := loadWriterSigns()
	if i := slices.IndexFunc(signs.UnitVerbs, func(verb string) bool { return strings.HasPrefix(text, verb) }); i >= 0 {
		l.verb = signs.UnitVerbs[i]
	}
	subject := strings.TrimRight(text[len(l.verb):], ".")
	for _, verb := range signs.UnitSkips {
		subject, _, _ = strings.Cut(subject, verb)
	}
	l.rest = text[len(l.verb)+len(subject):]

	name, description, _ := strings.Cut(subject, " - ")
	switch isName := strings.Contains(name, ".") && !strings.Contains(name, " "); {
	case l.verb == "" && !strings.Contains(l.rest, "skipped"):
	case !isName:
		l.description = subject
	case strings.HasSuffix(name, ".service"):
		l.name, l.description = name, description
	}
	return l
}

// inFull returns the line with both the name and a description, which is the form that the rules know. It returns "" if
// the line begins with the name.
func (l unitLine) inFull(name string) string {
	if l.verb == "" && l.name != "" {
		return ""
	}
	return l.verb + name + ".service - " + cmp.Or(l.description, name) + l.rest
}

// asUnitName spells a description like the name of a unit. Those of the packages then have their names.
func asUnitName(description string) string {
	name := strings.ToLower(strings.ReplaceAll(description, " ", "-"))
	return strings.Replace(name, "openziti-", "ziti-", 1)
}

// follow returns the unit of a line, and notes what the line shows about it.
func (h *hostUnits) follow(l unitLine, at timestamp) *unit {
	logged := cmp.Or(l.name, asUnitName(l.description))
	isNew := h.byName[logged] == nil
	u := h.open(logged)

	beginsJob := l.verb == "Starting " || l.verb == "Stopping "
	switch named := h.previous; {
	case l.name != "" && l.description != "" && u.Tie < diagnosis.RunsZiti:
		if described := workloadNamed(asUnitName(l.description)); described.Tie >= diagnosis.RunsZiti {
			u.Executable, u.Tie = described.Executable, diagnosis.RunsZiti
		}
	// "edge.service: Failed with result 'signal'." is followed at once by "Stopped Edge router."
	case l.name == "" && named != nil && at.since(h.namedAt) <= time.Second && !beginsJob:
		named.writer, named.isJob = cmp.Or(named.writer, u.writer), named.isJob || u.isJob
		if named.writer == nil && u.Tie >= diagnosis.RunsZiti {
			named.Workload = u.Workload
		}
		u = named
		h.byName[logged] = u
	}

	h.previous = nil
	switch {
	case l.verb == "Starting ":
		u.isJob = u.isJob || isNew
	case l.verb == "Started ":
		u.isJob, u.startedAt = false, at
		h.started = append(slices.DeleteFunc(h.started, func(o *unit) bool {
			return o == u || at.since(o.startedAt).Abs() > maxLaunchDelay
		}), u)
	case l.verb == "" && containsAny(l.rest, loadWriterSigns().UnitResults):
		h.previous, h.namedAt = u, at
	}
	return u
}

// launcherAt returns the unit that systemd has just started, or nil if that is in doubt, as it is at a boot.
func (h *hostUnits) launcherAt(at timestamp) *unit {
	recent := generic.Filter(h.started, func(u *unit) bool {
		return at.since(u.startedAt).Abs() <= maxLaunchDelay && !runsOthers(u.Name)
	})
	if named := generic.Filter(recent, func(u *unit) bool { return u.Tie > 0 || u.writer != nil }); len(named) > 0 {
		recent = named
	}
	if len(recent) != 1 {
		return nil
	}
	return recent[0]
}

// platformStream returns the stream for a line of w if that is about a unit or a process that may be OpenZiti's, and
// otherwise nil.
func (a *recordAssembler) platformStream(w *writer, line *unwrappedLine, shape *lineShape, info *lineInfo) *stream {
	if shape.kind != kindUnknown || line.inContainer || w.kind == containerWriter || w.kind == logcatWriter {
		return nil
	}

	host, text := unsafeString(line.stream), unsafeString(line.payload)
	l := parseUnitLine(text)
	switch {
	case w.kind == unitWriter && w.owner == ownedByZiti:
		return a.streamOfUnit(host, a.unitsOf(host).open(w.name+".service").runningZiti(!isZitiName(w.name), ""))
	case l.name != "":
	case l.description != "" && w.name == "systemd":
	case l.description != "" && w.kind == fileWriter && isZitiDescription(l.description): // journalctl -o cat
	case (w.isSupervisor || w.kind == fileWriter) && strings.Contains(text, "ziti"):
		return a.streamOfTask(host, text)
	default:
		return nil
	}

	u := a.unitsOf(host).follow(l, line.at)
	if u.writer == nil && u.workload().Tie == diagnosis.Untied && (a.source.Ignored > 0 || !isZitiName(u.Name)) {
		hasEnded := l.verb == "Stopping " || containsAny(l.rest, loadWriterSigns().UnitFailures)
		isKept := u.isKept || hasEnded && !u.isJob && !runsOthers(u.Name)
		info.isOtherUnit = !isKept || a.isWantedAnyway(line, shape, info)
		if info.isOtherUnit {
			return nil
		}
		if a.source.Ignored == 0 && (a.source.Events+a.source.Continuation > 0 || w.kind == fileWriter) {
			u.Tie = diagnosis.MayRunZiti // the journal may be that of this unit
		}
	}

	info.message = l.inFull(u.Name)
	return a.streamOfUnit(host, u)
}

func isZitiDescription(description string) bool {
	return strings.Contains(description, "Ziti") && workloadNamed(asUnitName(description)).Tie >= diagnosis.RunsZiti
}

// streamOfUnit returns the stream of the program that u is known to run, or else its own.
func (a *recordAssembler) streamOfUnit(host string, u *unit) (st *stream) {
	for _, process := range []string{"", u.Executable} {
		p := a.pieces.current[pieceKey{a.pieces.file, host, process}]
		if u.Tie == diagnosis.Packaged && p != nil && p.process == u.Executable {
			u.writer = &p.key
		}
	}

	if u.writer != nil {
		st = a.openStream(host, u.writer.process)
	} else {
		st = a.streamOfWorkload(host, u.workload())
	}
	u.isKept = true
	st.noteUnit(u.logged)
	return st
}

func (a *recordAssembler) streamOfWorkload(host string, workload diagnosis.Workload) *stream {
	st := a.openStream(host, workloadKey(workload))
	st.process, st.workload = "", workload
	if host == "" { // a bare line has the time of the record before it
		st.clock = a.root.clock
	}
	return st
}

// workloadKey returns the process in the pieceKey of a workload.
func workloadKey(w diagnosis.Workload) string {
	if w.IsTask {
		return "task " + w.Name
	}
	return "unit " + w.Name
}

// kernelTask captures the name and the ID of a process, in either order, where the kernel reports its failure.
//
//	oom-kill:…,task_memcg=/system.slice/ziti-controller.service,task=ziti,pid=1724,uid=64093
//	Memory cgroup out of memory: Killed process 1724 (ziti) total-vm:1329908kB, anon-rss:97840kB
//	INFO: task ziti:640 blocked for more than 122 seconds.
//	ziti-edge-tunne[640]: segfault at 18 ip 000055d0c81a42f7
//	avc:  denied  { read } for  pid=640 comm="ziti"
var kernelTask = textutil.LazyRegexp(`(?:task_memcg=([^,]*),)?(?:task[= ])?\b(ziti[\w-]*)(?:,pid=|:|\[)(\d+)` +
	`(?:,uid| blocked|\]: segfault)|(?:[Pp]rocess |pid=)(\d+) (?:\(|comm=")(ziti[\w-]*)`)

// streamOfTask returns the stream for a line of the kernel about a process, or nil for any other line. A controller, a
// router and the CLI are all called ziti there, so the records with its process ID decide, or else its control group.
func (a *recordAssembler) streamOfTask(host, text string) *stream {
	match := kernelTask().FindStringSubmatch(text)
	if match == nil {
		return nil
	}

	h := a.unitsOf(host)
	name, pid := strings.Clone(match[2]+match[5]), match[3]+match[4]
	if pid != h.killed.pid {
		h.killed.pid, h.killed.cgroup = strings.Clone(pid), strings.Clone(match[1])
	}
	task := workloadNamed(name)
	task.IsTask, task.Tie = true, min(task.Tie, diagnosis.RunsZiti)

	var u *unit
	if _, group, _ := strings.CutLast(h.killed.cgroup, "/"); strings.HasSuffix(group, ".service") {
		u = h.open(group)
	}
	if p := cmp.Or(a.streams[pieceKey{a.pieces.file, host, ""}], &stream{}).processes[pid]; p != nil && p.piece != nil {
		st := a.openStream(host, p.piece.key.process)
		st.noteLauncher(u)
		return st
	}

	switch {
	case loadWriterSigns().Commands.MatchString(h.killed.cgroup):
		task.Name, task.Tie = name+" command", diagnosis.Untied
	case u != nil && !runsOthers(u.Name):
		return a.streamOfUnit(host, u.runningZiti(task.Tie == diagnosis.RunsZiti, task.Executable))
	}
	return a.streamOfWorkload(host, task)
}

// noteLauncher notes that the records of the piece are those of a unit, which may be nil.
func (p *piece) noteLauncher(u *unit) {
	if u != nil && !runsOthers(u.Name) && diagnosis.MayBeSameExecutable(u.Executable, p.process) {
		u.writer = &p.key
		p.noteUnit(u.logged)
	}
}
