package dial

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

// useServiceNames replaces the IDs in observations by the names that are known.
func (s *logSet) useServiceNames() {
	for _, l := range s.orderedLogs {
		for _, o := range l.observations {
			o.service = s.names.Services.Name(o.service)
		}
	}
}
