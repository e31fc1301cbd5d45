package diagnosis

// Restarts counts the restarts of a node that restarted three or more times within an hour.
type Restarts struct {
	Node   string `json:"node" text:"node"`
	Count  int    `json:"count"`   // all of them, from First to Last
	InHour int    `json:"in_hour"` // the most within one hour
	// Abrupt counts those that followed no orderly shutdown, among three or more within an hour.
	Abrupt int `json:"abrupt"`
	// AllOrderly is set if the logs show an orderly shutdown before each.
	AllOrderly bool `json:"all_orderly"`
	First      Time `json:"first"`
	Last       Time `json:"last"`
}

// IsAbrupt reports whether the restarts rule out an all-clear.
func (r Restarts) IsAbrupt() bool { return r.Abrupt > 0 }
