// Package dialstep names the steps of a dial. A signature states the failing step as the first word of its capture
// "why", and the step whose node logs the line as its capture "at".
package dialstep

import "slices"

// A Step is one stage of a dial.
type Step string

// The steps of a dial.
const (
	Intercept     Step = "intercept"
	ClientLogin   Step = "client-login"
	ClientSession Step = "client-session"
	Ingress       Step = "ingress-router" // the initiating router
	Controller    Step = "controller"
	Path          Step = "path"          // the links between the two routers
	Egress        Step = "egress-router" // the terminating router
	Host          Step = "host"          // the hosting tunneler or application
	Server        Step = "server"        // the backend
)

// The values that take the place of a step.
const (
	Client Step = "client" // the client logged the line, at any of its steps
	None   Step = "none"   // no step fails
	Unsure Step = "unsure" // the line cannot tell which step failed
)

// All lists the steps of a dial in order.
var All = []Step{Intercept, ClientLogin, ClientSession, Ingress, Controller, Path, Egress, Host, Server}

// Index returns the position of s in All, or -1 if it is not there.
func (s Step) Index() int { return slices.Index(All, s) }
