package diagnosis

import "time"

// An Overview is what the logs show of each service and of each node's addresses, whatever the diagnosis is.
type Overview struct {
	Services      []ServiceRecord `json:"services,omitzero"` // nil for a time before the end of the logs
	Addresses     []NodeAddresses `json:"addresses"`
	UntracedDials int             `json:"untraced_dials,omitempty"` // that failed, and whose lines name no service
	UntracedLoss  Time            `json:"untraced_loss,omitzero"`   // see HostLoss
}

// A ServiceRecord is what the logs show of one service. Logs that were not provided may show more.
type ServiceRecord struct {
	Service      string     `json:"service" text:"log"`
	Status       DialStatus `json:"status"`
	Worked       DialCount  `json:"worked"`
	Failed       DialCount  `json:"failed"`
	ShowsSuccess bool       `json:"shows_success"`          // one of the logs would show a successful dial
	FailingSince Time       `json:"failing_since,omitzero"` // the first of the failures that Status is about
	IdleSeconds  int        `json:"idle_seconds,omitempty"` // since the last dial, if that is far longer than usual
	KnownBy      string     `json:"known_by" text:"fixed"`  // id, name or both

	Hosts       []string `json:"hosts,omitempty" text:"node"`   // the nodes that have logged that they host it
	Routers     []string `json:"routers,omitempty" text:"node"` // through which it has been hosted
	Terminators int      `json:"terminators,omitempty"`         // that the logs show created, and not removed
	Lost        Time     `json:"lost,omitzero"`                 // see HostLoss
	Appeared    Time     `json:"appeared,omitzero"`             // on a running tunneler; no earlier line has it
	NeverHosted bool     `json:"never_hosted,omitempty"`        // the logs would show a terminator since Appeared
}

// A DialCount is the number of some dials, and the times of the first and the last.
type DialCount struct {
	Count int  `json:"count"`
	First Time `json:"first,omitzero"`
	Last  Time `json:"last,omitzero"`
}

// Pace returns the mean time from one dial to the next.
func (c DialCount) Pace() time.Duration {
	return c.Last.Sub(c.First.Time) / time.Duration(max(1, c.Count-1))
}

// A HostLoss is when a service lost its last known host or terminator. Without a service, it is the removal of
// terminators whose services no line names, after which none was created.
type HostLoss struct {
	Service string `json:"service,omitempty" text:"log"`
	At      Time   `json:"at"`
}

// NodeAddresses are the addresses that a node logged at its last start, or told a controller.
type NodeAddresses struct {
	Node       string   `json:"node" text:"node"`
	Listens    []string `json:"listens,omitempty" text:"log"`
	Advertises []string `json:"advertises,omitempty" text:"log"`
}

// A DialGroup is the dials of a service that have one value of a key.
type DialGroup struct {
	Key    string    `json:"key" text:"fixed"` // client, edge router, terminating router, host or destination
	Value  string    `json:"value" text:"log,name"`
	Worked DialCount `json:"worked"`
	Failed DialCount `json:"failed"`
}
