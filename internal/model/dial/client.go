package dial

import (
	"slices"

	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/dialreason"
	"zlog/internal/data/event/dialstep"
)

// maxInaccessibleServices is how many services a client may lack before its restricted access is taken to be
// intentional.
const maxInaccessibleServices = 3

// classifyWithoutFailures sets the step of d for a service without current failures. Either the service works, or its
// dials never leave the client.
func (n *Network) classifyWithoutFailures(d *Dial) {
	if n.blameLogin(d) || n.blameAccess(d) {
		return
	}

	succeeded := map[string]bool{} // by client
	attributed := false
	for _, o := range d.successes {
		succeeded[o.clientKey] = true
		attributed = attributed || o.clientKey != ""
	}

	hasSucceeded := func(l *processLog) bool { return succeeded[n.names.Clients.Find(l.clientKey())] }
	for _, l := range n.possibleClients() {
		if isClient := l.intercepts || l.steps[dialstep.Client]; isClient && (d.client == nil || hasSucceeded(l)) {
			d.client = l
		}
	}

	knownToWork := len(d.successes) > 0 && (n.onlyClient != nil || d.successes[len(d.successes)-1].isEvent)
	intercepts := d.client != nil && d.client.intercepted[d.Service] != nil
	switch {
	case d.client == nil && knownToWork, d.client != nil && hasSucceeded(d.client):
		d.Step = dialstep.None
	case d.client == nil:
		d.Missing = append(d.Missing, "the log from any client that cannot dial "+d.Service)
	case intercepts && n.onlyClient != nil && len(d.all) == 0 && n.others.worksFor(d.Service):
		d.blame(d.client, dialstep.Intercept, dialreason.NotCaught)
		d.originLines = append(d.originLines, d.client.intercepted[d.Service])
	case len(d.successes) == 0:
		d.Missing = append(d.Missing, "logs that cover a dial of "+d.Service)
	case attributed:
		d.Missing = append(d.Missing, "the log from any client that cannot dial "+d.Service)
	default:
		d.Missing = append(d.Missing,
			hostLogRequest(d)+" or from the client's edge router, to show whose dials succeeded")
	}
}

// worksFor reports whether the last dial of a service succeeded.
func (n *Network) worksFor(service string) bool {
	last := n.lastOutcome(service)
	return last != nil && !last.Failing
}

// blameLogin reports whether a client cannot dial because it is not authenticated, and if so records that in d. A
// client whose dials have succeeded since it lost its controller only gets a note.
func (n *Network) blameLogin(d *Dial) bool {
	for _, l := range n.possibleClients() {
		_, hosts := l.hosts[d.Service]
		usesOthers := len(l.hasAccess) > 0 && !l.hasAccess[d.Service] && len(d.successes) > 0
		if hosts || usesOthers || !n.isLoggedOut(d, l) {
			continue
		}

		key := n.names.Clients.Find(l.clientKey())
		if slices.ContainsFunc(d.successes, func(o *observation) bool {
			return o.clientKey == key && o.isComparableWith(l) && o.lastTime().After(n.timeOf(l.authFailure))
		}) {
			d.scope = l.node.Label() + " cannot authenticate with a controller, so its next dial may fail."
			continue
		}

		d.blame(l, dialstep.ClientLogin, dialreason.NotLoggedIn)
		d.originLines = append(d.originLines, l.authFailure)
		return true
	}
	return false
}

// blameAccess reports whether a client cannot dial because it has no access to the service, and if so records that in
// d. Most clients lack some service that others dial, so this must be the client in question, or one that lost access.
func (n *Network) blameAccess(d *Dial) bool {
	for _, l := range n.possibleClients() {
		sees, known := l.hasAccess[d.Service]
		neverOffered := l.hasStartup && !known
		withdrawn := known && !sees
		lacksAccess := neverOffered || withdrawn
		if !l.intercepts || !lacksAccess {
			continue
		}
		if !n.isClientInQuestion(l, d) && !withdrawn {
			continue
		}

		d.blame(l, dialstep.Intercept, dialreason.NotOffered)
		if m := l.removed[d.Service]; m != nil {
			d.originLines = append(d.originLines, m)
			d.captures[capture.Withdrawn] = n.timeOfDay(m)
		}
		return true
	}
	return false
}

// isClientInQuestion reports whether the answer about the service of d is about the client that wrote l.
func (n *Network) isClientInQuestion(l *processLog, d *Dial) bool {
	if n.onlyClient != nil || len(d.successes) == 0 {
		return true // the user named the client, or the service works for no other
	}
	return l == n.soleClient() && slices.Contains(n.inaccessibleServices(l), d.Service)
}

// blame records that the dials of a client never reach the network.
func (d *Dial) blame(client *processLog, step dialstep.Step, why string) {
	d.Step = step
	d.Why = why
	d.client = client
	d.scope = ""
	d.captures[capture.Client] = client.node.Label()
}

// isBlocked reports whether no dial has failed, but a client cannot make any.
func (d *Dial) isBlocked() bool { return len(d.failing) == 0 && d.Why != "" }

// possibleClients returns the logs that may be those of the client in question. A process that only hosts services is
// no client.
func (n *Network) possibleClients() []*processLog {
	return slices.DeleteFunc(slices.Clone(n.orderedLogs), func(l *processLog) bool {
		if n.onlyClient != nil {
			return l.node.Name != n.onlyClient.Name
		}
		return l.steps[dialstep.Host] && !l.steps[dialstep.Client] && !l.intercepts
	})
}

// soleClient returns the log of the only tunneler that intercepts services and hosts none, or nil. Whoever provides one
// such log is probably asking about that client.
func (n *Network) soleClient() (client *processLog) {
	for _, l := range n.orderedLogs {
		if l.intercepts && len(l.hosts) == 0 {
			if client != nil {
				return nil
			}
			client = l
		}
	}
	return client
}

// inaccessibleServices returns the services that work for other identities and that a client was never offered, unless
// there are many. client may be nil.
func (n *Network) inaccessibleServices(client *processLog) (lacks []string) {
	if client == nil || !client.hasStartup {
		return nil
	}

	for _, service := range n.Services() {
		_, wasOffered := client.hasAccess[service] // a removal has a rule of its own
		if all := n.byService[service]; !wasOffered && all[len(all)-1].ok && !all[len(all)-1].superseded {
			lacks = append(lacks, service)
		}
	}

	if len(lacks) > maxInaccessibleServices {
		return nil
	}
	return lacks
}
