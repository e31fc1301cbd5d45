package connection

import (
	"cmp"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
)

// The values of the capture identity-state.
const (
	identityEnrolling     = "enrolling"
	identityAuthenticated = "authenticated"
	identityFailing       = "failing"
	identityOff           = "off"
)

// identities follows the identity files of one tunneler, to tell whether one that is turned off has been replaced.
type identities struct {
	byFile  map[string]*identity
	failing map[*identity]bool // in the current process
	// newest authenticated last in the current process. A new service counts for it, as no line names the owner.
	newest   *identity
	provider map[string]*identity // by service, in the current process
}

type identity struct {
	enrolledAt    time.Time
	failingSince  time.Time
	authenticated bool
	services      map[string]bool // all that it has had, except those that it lost while it worked
}

// add records m, and reports whether it turns off the only failing identity, after another has replaced it.
func (all *identities) add(m *event.Match) (replaced bool) {
	file, state := m.Capture(capture.IdentityFile), m.Capture(capture.IdentityState)
	if file == "" || state == "" {
		all.addService(m)
		return false
	}

	id := all.ensure(file)
	id.authenticated = state == identityAuthenticated
	switch state {
	case identityEnrolling:
		id.enrolledAt = m.LoggedAt
	case identityAuthenticated:
		id.failingSince = time.Time{}
		all.newest = id
		delete(all.failing, id)
	case identityFailing:
		id.failingSince = cmp.Or(id.failingSince, m.LoggedAt)
		all.failing[id] = true
	case identityOff:
		replaced = all.failing[id] && len(all.failing) == 1 && all.isReplaced(id)
		delete(all.failing, id)
	}
	return replaced
}

func (all *identities) ensure(file string) *identity {
	if all.byFile == nil {
		all.byFile = map[string]*identity{}
		all.failing = map[*identity]bool{}
		all.provider = map[string]*identity{}
	}
	if all.byFile[file] == nil {
		all.byFile[file] = &identity{services: map[string]bool{}}
	}
	return all.byFile[file]
}

// addService records m if it adds or removes a service. A removal while an identity fails is ignored, because turning
// that identity off removes its own copy of each service.
func (all *identities) addService(m *event.Match) {
	if all.newest == nil {
		return
	}

	service := m.Capture(capture.Service)
	switch sees := m.Capture(capture.Sees); {
	case sees == "yes":
		all.newest.services[service] = true
		all.provider[service] = all.newest
	case sees == "no" && len(all.failing) == 0 && all.provider[service] != nil:
		delete(all.provider[service].services, service)
		delete(all.provider, service)
	}
}

// isReplaced reports whether working identities have every service of old. If the log does not show its services, an
// identity that was enrolled during its failures must have some. The log may begin between two of those failures.
func (all *identities) isReplaced(old *identity) bool {
	if len(old.services) == 0 {
		id := all.newest
		works := id != nil && id.authenticated && len(id.services) > 0
		return works && id.enrolledAt.After(old.failingSince.Add(-event.Related))
	}

	for service := range old.services {
		if id := all.provider[service]; id == nil || !id.authenticated {
			return false
		}
	}
	return true
}

// restart forgets what held only for the previous process.
func (all *identities) restart() {
	all.newest = nil
	clear(all.failing)
	clear(all.provider)
}
