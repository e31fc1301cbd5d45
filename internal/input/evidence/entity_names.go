package evidence

import "slices"

// EntityNames returns the names of the services and routers in the lists, possibly repeated. It omits the IDs that
// stand in for missing names.
func (r *Report) EntityNames() (services, routers []string) {
	for _, router := range r.set.routers.Rows {
		if router.Name != router.ID {
			routers = append(routers, router.Name)
		}
	}
	for _, t := range r.set.terminators.Rows {
		if t.RouterName != t.RouterID {
			routers = append(routers, t.RouterName)
		}
		if t.ServiceName != t.ServiceID {
			services = append(services, t.ServiceName)
		}
	}
	for _, c := range r.clients {
		for _, q := range c.Quotes {
			if c.quotesServices() {
				services = append(services, q.Name)
			} else if c.quotesRouters() {
				routers = append(routers, q.Name)
			}
		}
	}
	return services, routers
}

// ClientNames returns the names of the identities and devices in the clients' files, possibly repeated.
func (r *Report) ClientNames() (names []string) {
	for _, f := range r.set.clients {
		if f.hostname != "localhost" {
			names = append(names, f.hostname)
		}
		for _, id := range f.identities {
			names = append(names, id.name)
		}
	}
	return slices.DeleteFunc(names, func(name string) bool { return name == "" })
}
