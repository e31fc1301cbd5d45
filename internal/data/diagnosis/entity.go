package diagnosis

// Entity is a node or a service that the logs mention, with the identifiers that belong to it.
type Entity struct {
	Kind      string   `json:"kind" text:"fixed"` // controller, router, tunneler or service
	Name      string   `json:"name" text:"node"`  // its ID if the name is unknown
	IDs       []string `json:"ids,omitempty" text:"log"`
	DependsOn []string `json:"depends_on,omitempty" text:"node,key"` // the hosts and terminating routers of a service
	Logged    bool     `json:"has_log,omitempty"`
	Involved  bool     `json:"involved,omitempty"` // a problem concerns it, or its evidence mentions it

	// Paired is set if it has one ID, and the analysis of dials knows that this ID and Name are the same. Only then can
	// one replace the other without changing the diagnosis.
	Paired bool `json:"-"`
}
