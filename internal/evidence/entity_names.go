package evidence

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
	return services, routers
}
