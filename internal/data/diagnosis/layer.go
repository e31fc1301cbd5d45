package diagnosis

import "slices"

// A Layer is the part of a network at which something fails. A failure can explain those of later layers.
type Layer string

// The layers, from the most fundamental.
const (
	HostLayer    Layer = "host" // disk, memory and file descriptors
	ProcessLayer Layer = "process"
	TrustLayer   Layer = "trust" // certificates and clocks
	RaftLayer    Layer = "raft"
	ControlLayer Layer = "control" // the control channels of routers
	APILayer     Layer = "api"
	LinkLayer    Layer = "link"
	EdgeLayer    Layer = "edge" // the connections of clients to edge routers
	BindLayer    Layer = "bind"
	BackendLayer Layer = "backend"
	DialLayer    Layer = "dial"
)

// Layers lists the layers in the order of dependency.
var Layers = []Layer{
	HostLayer, ProcessLayer, TrustLayer, RaftLayer, ControlLayer, APILayer, LinkLayer, EdgeLayer, BindLayer,
	BackendLayer, DialLayer,
}

// Depth returns the position of the layer in the order of dependency, or -1 if it is not a layer.
func (l Layer) Depth() int { return slices.Index(Layers, l) }

// IsConnection reports whether the layer consists of connections between nodes.
func (l Layer) IsConnection() bool {
	return l.Depth() >= TrustLayer.Depth() && l.Depth() <= EdgeLayer.Depth()
}
