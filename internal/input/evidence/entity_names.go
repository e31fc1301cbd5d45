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

	for _, l := range r.set.links.Rows {
		routers = append(routers, l.Dialer, l.Acceptor)
	}
	for _, row := range r.set.advice.Rows {
		services = append(services, row.Service)
	}
	for _, l := range r.set.listings.Rows {
		services = append(services, l.Service)
	}
	for _, c := range r.set.serviceConfigs {
		services = append(services, c.Service)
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

	return slices.DeleteFunc(services, isEmpty), slices.DeleteFunc(routers, isEmpty)
}

// IdentityNames returns the names of the identities in the output of the ziti CLI, possibly repeated.
func (r *Report) IdentityNames() []string { return r.set.IdentityNames() }

// IdentityNames is that of the Report, before any check has run.
func (s *Set) IdentityNames() (names []string) {
	for _, row := range s.advice.Rows {
		names = append(names, row.Identity)
	}
	for _, l := range s.listings.Rows {
		names = append(names, l.Identity)
	}
	for _, t := range s.terminators.Rows {
		if t.Instance != nil { // usually the name of the hosting identity
			names = append(names, *t.Instance)
		}
	}
	return slices.DeleteFunc(names, isEmpty)
}

func isEmpty(name string) bool { return name == "" }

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
	return slices.DeleteFunc(names, isEmpty)
}
