package dial

// nameServices learns the names of services from the dials that one line logs by ID and the same or another by name.
func (n *Network) nameServices() {
	byCircuit := map[uint64]string{}
	for _, l := range n.orderedLogs {
		for _, k := range l.observations {
			if k.circuit != 0 && k.service != "" && k.service != k.serviceID {
				byCircuit[k.circuit] = k.service
			}
		}
	}
	for _, l := range n.orderedLogs {
		for _, k := range l.observations {
			name := k.service
			if name == k.serviceID {
				name = byCircuit[k.circuit]
			}
			if n.names.Services.NameOf[k.serviceID] == "" && name != k.serviceID {
				n.names.Services.Add(name, k.serviceID)
			}
		}
	}
}

// useServiceNames replaces the IDs in observations by the names that are known.
func (n *Network) useServiceNames() {
	for _, l := range n.orderedLogs {
		for _, k := range l.observations {
			k.service = n.names.Services.Name(k.service)
		}
	}
}
