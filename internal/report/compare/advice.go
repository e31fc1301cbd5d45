package compare

import (
	"fmt"
	"slices"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/model/status"
	"zlog/rules"
)

// advice names the proof that is lacking, and how to get it.
func (in *incident) advice() string {
	missing := slices.DeleteFunc(slices.Clone(in.was.Nodes), func(n string) bool { return in.nodeNames[n] != "" })
	isUnnamed := slices.Contains(missing, diagnosis.ThisNode)
	needsMissing := len(missing) > 0 && (len(in.nodes) == 0 || !in.canResolveFromAnyNode())

	resetNotice := in.resetNotice(in.lacking, time.Time{})
	switch {
	case isFromEvidence(in.was):
		return "Include current copies of the configurations, certificates and lists that the earlier report used."
	case isUnnamed && len(in.identity.Services) == 0:
		return "The earlier report does not name its node. Give only the current log of that node."
	case needsMissing && !isUnnamed:
		logs := textutil.Plural(len(missing), "log", "logs")
		return fmt.Sprintf("Include the %s from %s.", logs, textutil.And(missing))
	case in.recoveryLabel() != "":
		return "No line shows the recovery yet: " + in.recoveryLabel() + "."
	case in.awaitedEvidence() != "":
		return "No line shows the recovery yet: " + in.awaitedEvidence() + "."
	case resetNotice != "":
		return resetNotice + " Run zlog on the earlier and the current logs together."
	case len(in.lacking) > 0:
		return "No line shows the recovery yet: " + awaited(in.lacking[0])
	case len(in.was.Confirm) > 0:
		check := in.was.Confirm[0]
		return fmt.Sprintf("No line shows a recovery. Run `%s`. If the problem persists, expect: %s",
			rules.CommandOnOneLine(check.Command), check.Expect)
	}
	return "No line shows a recovery. Retry the operation that failed, then check again."
}

// resetNotice says which member among subjects has begun another network since a time. It returns "" if none has.
func (in *incident) resetNotice(subjects []status.Subject, since time.Time) string {
	for _, subject := range subjects {
		if member, ok := subject.(status.Member); ok && member.StartedOver(in.current.History, since) {
			return member.Name + " was reset and initialized as a new, empty network. " +
				"Unless you meant to start over, keep its old data."
		}
	}
	return ""
}

// adviceOn says how to settle a doubt about a service.
func adviceOn(doubt *status.Doubt) string {
	if !doubt.IsPending {
		return "The server may be resetting every connection. Send a request to " + doubt.Service +
			", and confirm that it gets a complete response."
	}

	const step = 10 * time.Second
	wait := doubt.Wait.Truncate(step) + step
	return fmt.Sprintf("Its error could still follow. Wait %s, dial %s again, and check again.",
		textutil.Duration(wait), doubt.Service)
}

// awaited describes the line that would show a subject to work.
func awaited(subject status.Subject) string {
	switch s := subject.(type) {
	case status.Service:
		by := ""
		if len(s.Clients) > 0 {
			by = " from " + s.Clients[0]
		}
		return "a successful dial to " + s.Name + ". Dial it" + by + ", and include the log of its host."
	case status.Host:
		return "a successful dial through " + s.Node + ". Dial until one reaches it, and include its log."
	case status.Connection:
		return "a connection from " + s.From + " to " + s.To + ". Include logs that begin before the repair."
	case status.Member:
		if s.NeedsPeer {
			return "a connection between " + s.Name + " and another controller, and a Raft entry that it applies. " +
				"Make a change, and include every controller's log from before the repair."
		}
		return "a Raft entry that " + s.Name + " applies. Make a change, and include the log of every controller."
	case status.Process:
		return "a start of " + s.Node + " after which it connects and stays up."
	}
	return ""
}
