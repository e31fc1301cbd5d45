package diagnosis

// IncidentMap shows where in the network an incident happened. It has only what the logs show: the absence of a
// connection does not mean that there is none.
type IncidentMap struct {
	Elements    []MapElement    `json:"elements"` // in the order of a dial
	Connections []MapConnection `json:"connections"`
	// Others counts the nodes with logs, and the services that they host, that have no part in the incident.
	Others []MapGroup `json:"others"`
}

// MapElement is a node, a service, or a server outside the network that has a part in an incident.
type MapElement struct {
	Name   string   `json:"name" text:"log,name"` // its ID or address if the name is unknown
	Role   MapRole  `json:"role"`
	State  MapState `json:"state"`
	Logged bool     `json:"has_log,omitempty"`
	Error  string   `json:"error,omitempty" text:"rule"` // a summary of what fails there, if it is known
}

// MapConnection is a connection or dependency between two elements.
type MapConnection struct {
	From  int            `json:"from"` // an index into Elements
	To    int            `json:"to"`
	Kind  ConnectionKind `json:"kind"`
	State MapState       `json:"state"`
	Error string         `json:"error,omitempty" text:"rule"` // a summary of its error, if it is known
}

// MapGroup is a number of elements with the same role.
type MapGroup struct {
	Role  MapRole `json:"role"`
	Count int     `json:"count"`
}

// MapRole is the place of an element in a dial.
type MapRole string

// The roles.
const (
	MapClient           MapRole = "client"
	MapRouter           MapRole = "router"
	MapController       MapRole = "controller"
	MapIdentityProvider MapRole = "identity-provider"
	MapHost             MapRole = "host" // a tunneler or application that hosts a service
	MapService          MapRole = "service"
	MapBackend          MapRole = "backend"
	MapNode             MapRole = "node" // of unknown kind
)

// MapRoles lists the roles in the order of a dial.
var MapRoles = []MapRole{
	MapNode, MapClient, MapRouter, MapController, MapIdentityProvider, MapHost, MapService, MapBackend,
}

// IsNode reports whether an element with this role is an OpenZiti process, and so has a log that zlog can read.
func (r MapRole) IsNode() bool { return r != MapService && r != MapBackend && r != MapIdentityProvider }

// MapState is the part that an element or a connection has in an incident.
type MapState string

// The states.
const (
	MapFailed   MapState = "failed"   // the fault is at this element, or this connection fails
	MapAffected MapState = "affected" // of an element: its own operations fail
	MapWorking  MapState = "working"  // of a connection: it stayed up, or the failing dials got past it
	MapRelated  MapState = "related"  // it is a peer, a witness or a dependency, and nothing shows that it fails
)

// Rank returns 3 for failed, 2 for affected, 1 for working and 0 otherwise.
func (s MapState) Rank() int {
	return map[MapState]int{MapFailed: 3, MapAffected: 2, MapWorking: 1}[s]
}

// ConnectionKind is the type of a connection on a map.
type ConnectionKind string

// The kinds of connection.
const (
	RaftConnection    ConnectionKind = "raft"    // between controllers
	ControlConnection ConnectionKind = "control" // from a router to a controller
	APIConnection     ConnectionKind = "api"     // to a controller's API, or from a controller to an identity provider
	LinkConnection    ConnectionKind = "link"    // between routers
	EdgeConnection    ConnectionKind = "edge"    // from a client or host to a router
	HostingConnection ConnectionKind = "hosting" // from a host or terminating router to a service
	DialConnection    ConnectionKind = "dial"    // from a client to a service, if the path is unknown
	BackendConnection ConnectionKind = "backend" // from a service or its host to the server behind it
)
