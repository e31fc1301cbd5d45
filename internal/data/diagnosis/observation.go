package diagnosis

// MaxObservations is the number of changes, messages and states that the summary of a ticket shows in all.
const MaxObservations = 25

// Observations are what the logs show whether or not the diagnosis is right. Only a shared result has them.
type Observations struct {
	Changes  ObservationList `json:"changes"`  // what was done, in time order
	Messages ObservationList `json:"messages"` // warnings and errors since the onset, the most notable first
	States   ObservationList `json:"states"`   // of the nodes, at the end of their logs
	// Addresses says whose address an alias is. It is set only at the standard redaction level.
	Addresses []AddressOwner `json:"addresses,omitempty"`
}

// An ObservationList is a selection of observations.
type ObservationList struct {
	Entries []Observation `json:"entries,omitempty"`
	Omitted int           `json:"omitted,omitempty"`
}

// An Observation describes or quotes something in the logs. Its times are on the common clock.
type Observation struct {
	Time   Time   `json:"time,omitzero"`
	First  Time   `json:"first,omitzero"` // of a message, if it was also logged before the cited line
	Last   Time   `json:"last,omitzero"`
	Count  int    `json:"count,omitempty"`
	Node   string `json:"node,omitempty" text:"node"` // one or more names, separated by ", "
	What   string `json:"what,omitempty" text:"prose"`
	Source string `json:"source,omitempty" text:"file"`
	Line   int    `json:"line,omitempty"`
	Level  string `json:"level,omitempty" text:"fixed"` // of Text; empty for plain text
	Text   string `json:"text,omitempty" text:"record"` // the record, if it is quoted
}

// An AddressOwner has the alias of a host or an IP address, and the nodes that have or had that address.
type AddressOwner struct {
	Alias string   `json:"alias" text:"log"`
	Nodes []string `json:"nodes" text:"node"`
}

// Cited returns the observations that cite a line. o may be nil.
func (o *Observations) Cited() (all []*Observation) {
	if o == nil {
		return nil
	}
	for _, entries := range [][]Observation{o.Changes.Entries, o.Messages.Entries} {
		for i := range entries {
			if entries[i].Source != "" {
				all = append(all, &entries[i])
			}
		}
	}
	return all
}
