package dial

import (
	"slices"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/event/dialstep"
)

// nameServices learns the name of each service ID, from lines that have both, and from circuits that one line logs with
// the ID and another with the name.
func (s *logSet) nameServices() {
	byCircuit := map[uint64]string{}
	for _, l := range s.orderedLogs {
		for _, o := range l.observations {
			if o.circuit != 0 && o.service != "" && o.service != o.serviceID {
				byCircuit[o.circuit] = o.service
			}
		}
	}

	for _, l := range s.orderedLogs {
		for _, o := range l.observations {
			name := o.service
			if name == o.serviceID {
				name = byCircuit[o.circuit]
			}
			if s.names.Services.NameOf[o.serviceID] == "" && name != o.serviceID {
				s.names.Services.Add(name, o.serviceID)
			}
		}
	}
}

// nameServicesByTime learns the names of the services that a terminating router logs only by ID, and their host only by
// name. The router's dials must arrive at the host under one name, and those of no other ID under that name.
func (s *logSet) nameServicesByTime() {
	forwarded := map[string][]time.Time{}
	arrived := map[string][]time.Time{}
	for _, l := range s.orderedLogs {
		for _, o := range l.observations {
			switch {
			case !o.ok || o.folded || o.service == "" || o.firstTime().IsZero():
			case o.loggedBy == dialstep.Egress && o.service == o.serviceID && s.names.Services.NameOf[o.service] == "":
				forwarded[o.service] = append(forwarded[o.service], o.firstTime())
			case o.isArrival() && s.names.Services.IDOf[o.service] == "":
				arrived[o.service] = append(arrived[o.service], o.firstTime())
			}
		}
	}

	namesOf := map[string][]string{}
	idCount := map[string]int{}
	for name, arrivals := range arrived {
		slices.SortFunc(arrivals, time.Time.Compare)
		for id, dials := range forwarded {
			if arriveAs(dials, arrivals) {
				namesOf[id] = append(namesOf[id], name)
				idCount[name]++
			}
		}
	}

	for _, id := range textutil.SortedKeys(namesOf) {
		if names := namesOf[id]; len(names) == 1 && idCount[names[0]] == 1 && names[0] != id {
			s.names.Services.Add(names[0], id)
		}
	}
	if len(namesOf) > 0 {
		s.useServiceNames()
	}
}

// arriveAs reports whether nearly all of a router's last dials coincide with one of some sorted arrivals. A busy
// service has an arrival at any time, so most of the dials must not coincide with one if they are shifted.
func arriveAs(dials, arrivals []time.Time) bool {
	const (
		minDials  = 5
		maxDials  = 50
		tolerance = 500 * time.Millisecond
		shift     = 3700 * time.Millisecond
	)

	hasArrival := func(at time.Time) bool {
		i, _ := slices.BinarySearchFunc(arrivals, at.Add(-tolerance), time.Time.Compare)
		return i < len(arrivals) && arrivals[i].Sub(at) <= tolerance
	}

	var total, hits, chance int
	for i := len(dials) - 1; i >= 0 && total < maxDials && total-hits <= maxDials/10; i-- {
		if dials[i].Sub(arrivals[len(arrivals)-1]) > tolerance || arrivals[0].Sub(dials[i]) > tolerance {
			continue
		}
		total++
		if hasArrival(dials[i]) {
			hits++
		}
		if hasArrival(dials[i].Add(shift)) {
			chance++
		}
	}
	return total >= minDials && 10*hits >= 9*total && 2*chance < total
}

// useServiceNames replaces the IDs in observations by the names that are known.
func (s *logSet) useServiceNames() {
	for _, l := range s.orderedLogs {
		for _, o := range l.observations {
			o.service = s.names.Services.Name(o.service)
		}
	}
}
