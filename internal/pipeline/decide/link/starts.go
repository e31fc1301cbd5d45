package link

import (
	"regexp"
	"slices"
	"strings"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/internal/input/survey"
	"zlog/internal/model/process"
	"zlog/internal/pipeline/decide/finding"
)

// startupWindow is how long a process logs the lines of its startup, or of its shutdown.
const startupWindow = 10 * time.Second

// startOf returns the process of the node whose startup includes the line m, or nil.
func (s search) startOf(m *event.Match) *process.Lifetime {
	for _, l := range s.node.StartedBetween(m.At.Add(-startupWindow), m.At.Add(event.Simultaneous)) {
		if isStartLogged(l) {
			return l
		}
	}
	return nil
}

// isStartLogged reports whether the log includes the startup of a process.
func isStartLogged(l *process.Lifetime) bool { return l.FirstLine() != nil || l.Start() != nil }

// starts returns the node's process that started at the onset of the incident, and the last process that started well
// before. Either may be nil.
func (s search) starts() (latest, previous *process.Lifetime) {
	for _, l := range generic.Filter(s.node.Lifetimes, isStartLogged) {
		switch {
		case s.g.start.Sub(l.From()) > event.Related:
			previous = l
		case l.From().Sub(s.g.start) <= event.Simultaneous || s.stoppedAtOnset(s.node.Name, l.From(), s.g):
			latest = l
		}
	}
	return latest, previous
}

// startupOf returns the messages that appeared during the startup of a process.
func (s search) startupOf(l *process.Lifetime) []*survey.Appearance {
	return s.between(l.From(), l.From().Add(startupWindow))
}

// differentStart returns the lines of the latest startup that a good startup lacked, or had with other addresses or
// paths. That is an earlier one or else the one that ended the incident. Without either, only a new problem or a line
// with the failing port is a clue.
func (s search) differentStart() (clues []finding.Clue) {
	latest, previous := s.starts()
	if latest == nil {
		return nil
	}

	next := s.repairingStart()
	isNewVersion := s.node.VersionChangeAt(latest.From()) != nil
	for _, a := range s.startupOf(latest) {
		c := finding.Clue{Kind: finding.DifferentStart, Line: a.Line, Type: a.Type}
		good := a.Previous
		if good == nil && previous == nil && next != nil {
			good = s.appearanceAt(a.Type, next.From())
		}
		if good != nil && s.startOf(good.Line) != nil && s.hasOtherSettings(a.Line, good.Line) {
			c.Former = good.Line
		}

		canCompare := previous != nil || (next != nil && s.isNew(a))
		isExtra := good == nil && canCompare
		isOrdinary := c.Former == nil && a.Line.Level < event.LevelError && !s.namesFailingPort(a.Line)
		c.ComesWithVersion = isNewVersion && isOrdinary
		if c.Former != nil || s.standsOut(a, isExtra) {
			clues = append(clues, c)
		}
	}
	return clues
}

// standsOut reports whether a line of the latest startup is a clue by its presence alone. isExtra says that a good
// startup lacked the line.
func (s search) standsOut(a *survey.Appearance, isExtra bool) bool {
	if a.Previous == nil && s.namesFailingPort(a.Line) {
		return true
	}
	if !isExtra && !s.isNew(a) {
		return false
	}

	if s.isKnownProblem(a.Line) {
		// A member of a troubled cluster starts with many, all of them symptoms.
		return !s.g.Lead().IsFromHistory() && !s.isAccountedFor(a.Line)
	}
	isOdd := isExtra || s.isUnknownProblem(a.Line)
	return isOdd && !s.isAccountedFor(a.Line)
}

// repairingStart returns the node's process that started as the incident ended, or nil.
func (s search) repairingStart() *process.Lifetime {
	from, to, ok := s.g.repairWindow()
	if !ok {
		return nil
	}

	for _, l := range slices.Backward(s.node.StartedBetween(from, to.Add(event.Simultaneous))) {
		if isStartLogged(l) && !l.NeverRan() {
			return l
		}
	}
	return nil
}

// appearanceAt returns the appearance of a type of message that may include the startup at some time, or nil. The
// survey knows only the first line of each hour.
func (s search) appearanceAt(messageType string, start time.Time) *survey.Appearance {
	for _, a := range s.between(time.Time{}, start.Add(startupWindow)) {
		if a.Type == messageType && !a.Until.Before(start.Truncate(event.KindPeriod*time.Second)) {
			return a
		}
	}
	return nil
}

// hasOtherSettings reports whether a startup line and its former counterpart differ in their addresses or paths. A
// routine line does not count, because it names whichever peer came first, unless it lists the members of the cluster.
func (s search) hasOtherSettings(line, former *event.Match) bool {
	e := finding.Parse(line.Text)
	if slices.Equal(settingsIn(e), settingsIn(finding.Parse(former.Text))) {
		return false
	}

	listsMembers := func(m *event.Match) bool { return m.Effect == effect.Configured }
	return slices.ContainsFunc(s.Rules.Match(e), listsMembers) || s.namesFailingPort(line) || !s.isAccountedFor(line)
}

// namesFailingPort reports whether a line has an address with the port at which other nodes fail to reach its writer.
func (s search) namesFailingPort(line *event.Match) bool {
	if s.g.Fault == nil || line.Level >= event.LevelWarning {
		return false
	}

	leadsHere := func(e finding.Edge) bool { return e.Class != "" && e.Target.Name == line.Node }
	i := slices.IndexFunc(s.g.Fault.Edges, leadsHere)
	if i < 0 {
		return false
	}

	_, port := s.Rules.AddressIn(s.g.Fault.Edges[i].Line.Text)
	return port != "" && slices.ContainsFunc(settingsIn(finding.Parse(line.Text)),
		func(address string) bool { return strings.HasSuffix(address, ":"+port) })
}

// setting matches an address with a port that is not ephemeral, or an absolute path.
var setting = regexp.MustCompile(`[a-z\d][\w.-]*[a-z.][\w.-]*:(?:\d{2,4}|[12]\d{4})\b|(?:^|[\s"'\[=])(?:/[\w.-]+){2,}`)

// settingsIn returns the sorted addresses and paths in a record.
func settingsIn(e *event.Event) []string {
	found := setting.FindAllString(e.Msg, -1)
	for _, f := range e.Fields {
		found = append(found, setting.FindAllString(f.Value, -1)...)
	}
	slices.Sort(found)
	return slices.Compact(found)
}

// missingAtStart returns the first line of the previous startup that the node has not logged since its latest startup.
// It returns nil if an error already says what is wrong.
func (s search) missingAtStart() []finding.Clue {
	latest, previous := s.starts()
	if latest == nil || previous == nil || s.g.Lead().Reason != nil || s.g.Lead().Own {
		return nil
	}

	if s.node.VersionChangeAt(latest.From()) != nil { // each version logs other lines
		return nil
	}

	logged := map[string]bool{}
	for _, a := range s.log.Appearances {
		logged[a.Type] = logged[a.Type] || latest.From().Sub(a.Until) < event.KindPeriod*time.Second
	}

	for _, a := range s.startupOf(previous) {
		if !logged[a.Type] && a.Line.Level < event.LevelWarning && !s.isAccountedFor(a.Line) {
			return []finding.Clue{{Kind: finding.MissingAtStart, Line: a.Line, Type: a.Type}}
		}
	}
	return nil
}
