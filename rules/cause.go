package rules

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"zlog/internal/base/fastre"
	"zlog/internal/base/logic"
	"zlog/internal/base/textutil"
	"zlog/rules/fill"
)

// Cause is a possible cause of a problem, and how to check for it. Without a text, it only names a condition for steps.
type Cause struct {
	ID          string        `yaml:"id"` // by which steps refer to it
	Cause       string        `yaml:"cause"`
	Check       string        `yaml:"check"`
	If          *Precondition `yaml:"if"`           // confirms or refutes it
	ConfirmedBy []string      `yaml:"confirmed-by"` // texts that only confirm it
	After       []string      `yaml:"after"`        // changes that make it the most likely
	Headline    string        `yaml:"headline"`     // of the finding, if confirmed
	Confirmed   bool          `yaml:"-"`            // the logs at hand confirm the cause
	// ResolvedMeaning replaces a confirmed Cause once the problem is resolved.
	ResolvedMeaning string `yaml:"resolved-meaning"`

	Stage   string `yaml:",stage"`   // use if: {state: STAGE-fails}
	Assumes string `yaml:",assumes"` // use if: {state: NAME}
}

// String returns the cause with its conditions and its check.
func (c Cause) String() string {
	if c.If != nil {
		c.Cause = c.If.prefixWithConditions(c.Cause)
	}
	if c.Check == "" {
		return c.Cause
	}
	return c.Cause + ": " + c.Check
}

// causeTexts returns the prose of some causes, and the log texts that decide them.
func causeTexts(causes []Cause) []string {
	var texts []string
	for _, c := range causes {
		texts = append(texts, c.Cause, c.Check, c.Headline, c.ResolvedMeaning)
		texts = append(texts, c.ConfirmedBy...)
		if c.If != nil {
			texts = append(texts, c.If.Text...)
			texts = append(texts, c.If.NotText...)
		}
	}
	return texts
}

// A SharedCause is a cause that any rule can refer to, and that more than the rule's own line decides.
type SharedCause string

// The shared causes, except those of the stages. docs/design/pack.md says what decides each.
const (
	AnyCause         SharedCause = "any"
	Resolved         SharedCause = "resolved"
	JustBegan        SharedCause = "just-began"
	ErrorUnknown     SharedCause = "error-unknown"
	PeerErrorUnknown SharedCause = "peer-error-unknown"
	Stopped          SharedCause = "stopped"
	Restarted        SharedCause = "restarted"
	ClockWrong       SharedCause = "clock-wrong"
	Loopback         SharedCause = "loopback"
	Intercepted      SharedCause = "intercepted"
	Proxied          SharedCause = "proxied"
	OwnRouterDown    SharedCause = "own-router-down"
	AddressWrong     SharedCause = "address-wrong"
	ServerDown       SharedCause = "server-down"
	OthersSucceed    SharedCause = "others-succeed"
	RouterOffline    SharedCause = "router-offline"
	Clustered        SharedCause = "clustered"
	NeverUsed        SharedCause = "never-used"
	NoServicePolicy  SharedCause = "no-service-policy"
	NoRouterPolicy   SharedCause = "no-router-policy"
	NoHostConfig     SharedCause = "no-host-config"
	PortNotAllowed   SharedCause = "port-not-allowed"
	NoTerminator     SharedCause = "no-terminator"
	NoLink           SharedCause = "no-link"
)

// stages are those of a network request, in order. Each has a shared cause, which is its name with stageSuffix.
var stages = []string{"dns", "connect", "tls", "response"}

const stageSuffix = "-fails"

// ListedCauses are the shared causes that the output of the ziti CLI decides.
var ListedCauses = []SharedCause{
	NoServicePolicy, NoRouterPolicy, RouterOffline, NoHostConfig, PortNotAllowed, NoTerminator, NoLink,
}

// SharedCauses lists the shared causes.
var SharedCauses = append([]SharedCause{
	AnyCause, Resolved, JustBegan, ErrorUnknown, PeerErrorUnknown, Stopped, Restarted, ClockWrong, Loopback, ServerDown,
	OthersSucceed, Intercepted, Proxied, OwnRouterDown, AddressWrong, Clustered, NeverUsed,
	"dns-fails", "connect-fails", "tls-fails", "response-fails",
}, ListedCauses...)

// RefersTo reports whether any of the steps of a rule is for a shared cause.
func RefersTo(steps []RemediationStep, shared SharedCause) bool {
	return slices.ContainsFunc(steps, func(st RemediationStep) bool { return st.refersTo(string(shared)) })
}

// parseCauses reads one entry of `for` or `state`: "a", "a or b", or either of them after "not".
func parseCauses(entry string) (ids []string, negated bool) {
	entry, negated = strings.CutPrefix(entry, "not ")
	return strings.Split(entry, " or "), negated
}

// Requires reports whether a shared cause is a condition of c.
func (c *Cause) Requires(shared SharedCause) bool {
	return c.If != nil && slices.Contains(c.If.State, string(shared))
}

// bindCauses gives each step the conditions of the causes that it is for, so that it keeps its meaning if a later file
// replaces the causes. It then removes the causes without a text.
func bindCauses(causes *Lazy[[]Cause], steps *Lazy[[]RemediationStep]) {
	named := causes.Get()
	if !slices.ContainsFunc(named, func(c Cause) bool { return c.ID != "" }) {
		return
	}

	list := steps.Get()
	for i := range list {
		st := &list[i]
		for _, c := range named {
			if c.ID != "" && st.refersTo(c.ID) && st.cause(c.ID) == nil {
				st.Causes = append(st.Causes, Cause{ID: c.ID, If: c.If, ConfirmedBy: c.ConfirmedBy})
			}
		}
	}

	steps.set(list)
	causes.set(slices.DeleteFunc(named, func(c Cause) bool { return c.Cause == "" && c.ID != "" }))
}

// judgeShared returns what the logs show about a shared cause. hosts are where a step for it is run, if known.
func (l *LineContext) judgeShared(id string, hosts []string) logic.Truth {
	if stage, isStage := strings.CutSuffix(id, stageSuffix); isStage && l.passedStage(stage) {
		return logic.No
	}
	if truth, isSettled := l.settled[id]; isSettled || l.Shows == nil {
		return truth
	}
	return l.Shows(SharedCause(id), hosts)
}

// passedStage reports whether the line proves that a stage succeeded.
func (l *LineContext) passedStage(stage string) bool {
	from := slices.Index(stages, stage)
	return from >= 0 && slices.ContainsFunc(l.set.clues.Stages, func(t Term) bool {
		return slices.Contains(stages[from:], t.Name) && fastre.Cached(t.Value).Matches(l.Text)
	})
}

// judgeCause returns what the logs show about c, and the part of its condition that a reader must check.
func (l *LineContext) judgeCause(c *Cause) (logic.Truth, Precondition) {
	guard := l.checkApplicability(c.If)
	state := logic.Unknown
	if c.If != nil {
		state, _ = l.judgeAll(c.If.State, &RemediationStep{})
	}

	switch {
	case guard.ruledOut || state == logic.No:
		return logic.No, guard.open
	case guard.open.phrase() != "": // the line cannot confirm a cause while the reader has something left to check
		return l.settled[c.ID], guard.open
	case guard.confirmed || state == logic.Yes || l.containsAny(c.ConfirmedBy):
		return logic.Yes, guard.open
	}
	return l.settled[c.ID], guard.open
}

// judgeAll evaluates entries of `for` or `state` for a step. One that is refuted refutes all. Otherwise one that is
// confirmed confirms them, unless it is negated: that another cause is refuted proves nothing.
func (l *LineContext) judgeAll(entries []string, st *RemediationStep) (truth logic.Truth, open Precondition) {
	for _, entry := range entries {
		ids, negated := parseCauses(entry)
		best := logic.No
		unknown := Precondition{}
		for _, id := range ids {
			one, rest := l.judgeFor(id, st)
			best = max(best, one)
			if one == logic.Unknown {
				unknown.addTests(rest)
			}
		}

		if negated {
			best = min(-best, logic.Unknown)
			unknown = Precondition{NotText: unknown.Text}
		}

		if best == logic.No {
			return logic.No, open
		} else if best == logic.Unknown {
			open.addTests(unknown)
		}
		truth = max(truth, best)
	}

	if open.phrase() != "" {
		return logic.Unknown, open
	}
	return truth, open
}

// judgeFor evaluates one of the causes of a step.
func (l *LineContext) judgeFor(id string, st *RemediationStep) (logic.Truth, Precondition) {
	if c := st.cause(id); c != nil {
		return l.judgeCause(c)
	}

	var hosts []string
	if l.value != nil {
		hosts = fill.RunOn(st.RunOn, l.value, l.Lists).Hosts
	}
	return l.judgeShared(id, hosts), Precondition{}
}

// addTests adds to g the tests of the line that are in more.
func (pre *Precondition) addTests(more Precondition) {
	for _, list := range []struct{ to, from *[]string }{
		{&pre.Text, &more.Text}, {&pre.NotText, &more.NotText}, {&pre.Field, &more.Field},
	} {
		for _, text := range *list.from {
			textutil.AppendUnique(list.to, text)
		}
	}
}

// settle decides a cause whose own condition leaves it open.
func (l *LineContext) settle(id string, truth logic.Truth) {
	settled := map[string]logic.Truth{id: truth}
	maps.Copy(settled, l.settled) // copies of l share the map
	l.settled = settled
}

// classifyCauses returns the causes that the logs point to and those that remain possible. An open program or platform
// becomes part of the cause's text. If other lines refute all causes but one, that one is confirmed.
func (l *LineContext) classifyCauses(list []Cause) (confirmed, possible []Cause) {
	var hasRefuted, hasOpen bool
	alone := *l
	alone.Shows = nil

	for _, c := range list {
		truth, open := l.judgeCause(&c)
		if truth == logic.No {
			byLine, _ := alone.judgeCause(&c)
			hasRefuted = hasRefuted || byLine != logic.No
			continue
		}
		hasOpen = hasOpen || open.phrase() != ""

		// The reader of a phrase may have the rest of its line, which is then a way to check the cause.
		inLine := Precondition{Text: open.Text, Field: open.Field}
		c.Check = cmp.Or(c.Check, strings.TrimPrefix(inLine.phrase(), "if "))
		open.Text = nil
		open.Field = nil
		if !open.leaveToReader() {
			continue
		}

		c.Cause = open.prefixWithConditions(c.Cause)
		c.Confirmed = truth == logic.Yes
		c.ConfirmedBy = nil
		c.If = &Precondition{State: copyOf(c.If).State}
		if !l.canRunCommandsIn(c.Check) {
			c.Check = ""
		}

		switch {
		case c.Confirmed:
			confirmed = append(confirmed, c)
		case slices.Contains(c.After, l.Change): // the change suggests it, but may be a coincidence
			possible = slices.Insert(possible, 0, c)
		default:
			possible = append(possible, c)
		}
	}

	if hasRefuted && !hasOpen && len(confirmed) == 0 && len(possible) == 1 {
		possible[0].Confirmed = true
		if possible[0].ID != "" {
			l.settle(possible[0].ID, logic.Yes)
		}
		return possible, nil
	}

	if len(confirmed) > 1 { // the line fits them all, so it establishes none
		for i := range confirmed {
			confirmed[i].Confirmed = false
		}
	}
	return confirmed, possible
}
