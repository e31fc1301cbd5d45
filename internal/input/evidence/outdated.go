package evidence

import (
	"fmt"
	"slices"
)

// Output describes the moment when it was taken. A complete list replaces the earlier rows that it would have included.
// Files without a date have no order.

// noteComplete records where a complete, unfiltered listing starts in the file that is being added.
func (s *Set) noteComplete(l *listing, start Position) {
	if s.latest == nil {
		s.latest = map[listingKey]Position{}
		s.newest = map[listingKey]Position{}
	}
	s.latest[l.key()] = start

	known, isKnown := s.newest[l.key()]
	if _, isDated := s.dateOf(start); isDated && (!isKnown || s.isOlder(known, start)) {
		s.newest[l.key()] = start
	}
}

// isOutdated reports whether a later listing of the network, the service or the identity replaces a row.
func (s *Set) isOutdated(row Position, of entity, service, identity string) bool {
	keys := []listingKey{{of: of, service: service}, {of: of, identity: identity}, {of: of}}
	if of == configEntity || of == routerEntity { // the network's list does not say whose they are
		keys = []listingKey{{of, service, identity}}
	}
	return slices.ContainsFunc(keys, func(key listingKey) bool {
		return s.isOlder(row, s.latest[key]) || s.isOlder(row, s.newest[key])
	})
}

// dropOutdated removes what later lists replace. A router stays, with its last row, because the edge's list has only
// some of the fabric's routers.
func (s *Set) dropOutdated() {
	s.terminators.deleteFunc(func(t Terminator) bool {
		return s.isOutdated(t.Position, terminatorEntity, t.ServiceName, "") ||
			s.isOutdated(t.Position, terminatorEntity, t.ServiceID, "")
	})
	s.links.deleteFunc(func(l Link) bool { return s.isOutdated(l.Position, linkEntity, "", "") })
	s.advice.deleteFunc(func(a Advice) bool { return s.isOutdated(a.Position, adviceEntity, a.Service, a.Identity) })
	s.validations.deleteFunc(func(v Validation) bool { return s.isOutdated(v.Position, validationEntity, "", "") })
	s.listings.deleteFunc(func(l listing) bool { return s.isOutdated(l.Position, l.Of, l.Service, l.Identity) })
	s.serviceConfigs = slices.DeleteFunc(s.serviceConfigs, func(c ServiceConfig) bool {
		return s.isOutdated(c.Position, configEntity, c.Service, "")
	})
	s.dropOutdatedMemberLists()
}

// dropOutdatedMemberLists keeps the last output of each command line. Lists with different voters all stay, because
// two hosts can have the same prompt.
func (s *Set) dropOutdatedMemberLists() {
	key := func(l *MemberList) [4]string { return [4]string{l.Source, l.command, l.label, fmt.Sprint(l.voters())} }
	latest := map[[4]string]*MemberList{}
	for _, l := range s.memberLists {
		latest[key(l)] = l
	}
	s.memberLists = slices.DeleteFunc(s.memberLists, func(l *MemberList) bool {
		return l.command != "" && latest[key(l)] != l
	})
}
