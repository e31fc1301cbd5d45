package record

import (
	"cmp"
	"strconv"

	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/rules"
)

// Traits tells what decisions need from the lines of a signature. *rules.Set implements it.
type Traits interface {
	// IsSubject reports whether a capture identifies what failed or recovered.
	IsSubject(signature, capture string) bool
	// IsOnlyCounted reports whether only the number of the lines matters.
	IsOnlyCounted(signature string) bool
	// IsOnlyTimed reports whether only their times do, as those of a success.
	IsOnlyTimed(signature string) bool
}

type defaultTraits struct{}

func (defaultTraits) IsSubject(string, string) bool { return false }
func (defaultTraits) IsOnlyCounted(string) bool     { return false }
func (defaultTraits) IsOnlyTimed(string) bool       { return false }

// A role says how much of a series must be kept. A line has the highest role of its matches.
type role uint8

const (
	counted role = iota
	success
	failure
	stateFailure // a warning that the history of a cluster needs
	stateChange
	startup
	networkState // a connection, a name or a change
	dialFailure
	dialSuccess
)

func (r role) isTraced() bool { return r >= networkState }

// IsTraced reports whether m is about a dial or its path. Such matches are no findings; see Log.Traced.
func IsTraced(m *event.Match) bool {
	return m.Effect == effect.Dial || m.Effect == effect.DialName || m.Effect == effect.DialChange
}

func (s *Store) roleOf(line []*event.Match) role {
	highest := counted
	for _, m := range line {
		r := failure
		switch {
		case m.Effect == effect.Dial && m.Capture("went") != "ok":
			return dialFailure
		case m.Effect == effect.Dial:
			r = dialSuccess
		case IsTraced(m):
			r = networkState
		case effect.IsStartup(m.Effect):
			r = startup
		case changesState(m) && m.Level < event.LevelWarning:
			r = stateChange
		case changesState(m):
			r = stateFailure
		case s.traits.IsOnlyCounted(m.Signature):
			r = counted
		case s.traits.IsOnlyTimed(m.Signature):
			r = success
		}
		highest = max(highest, r)
	}
	return highest
}

// changesState reports whether the history of a cluster needs m. Any client can break a connection.
func changesState(m *event.Match) bool { return m.Effect != "" && m.Effect != effect.ConnectionBroke }

// inKey reports whether a capture of m distinguishes series at a level of detail.
func (s *Store) inKey(m *event.Match, capture string, level detail) bool {
	if IsTraced(m) {
		return inTracedKey(capture, level)
	}
	switch capture {
	case "error":
		return level < subjectOnly
	case "index", "elapsed", "previous", "next", "terminatorId", "circuitId", "connId", "token",
		"marker", "attempt", "attemptNumber": // new in every line
		return s.traits.IsSubject(m.Signature, capture)
	case "peer", "routerId", "ctrlId", "service", "serviceId", rules.HarmlessCapture:
		return true
	case "address", "id", "member", "leader", "servers":
		if changesState(m) {
			return true
		}
	}
	return level == allCaptures || s.traits.IsSubject(m.Signature, capture)
}

// inTracedKey is inKey for a traced match.
func inTracedKey(capture string, level detail) bool {
	identifiesDial := capture == "circuit" || capture == "conn" || capture == "socket"
	return !identifiesDial && (capture != "error" || level < subjectOnly)
}

// stateKey returns the part of its node's present state that a series defines, or "" if it defines none.
func (of *series) stateKey() string {
	for _, m := range of.model {
		switch m.Effect {
		case effect.Started, effect.Named, effect.ClusterID, effect.Blank, effect.Founded, effect.BecameLeader,
			effect.BecameFollower, effect.BecameCandidate, effect.SteppedDown, effect.ElectionWon,
			effect.MembersChanged, effect.Stopping, effect.Stopped, effect.Waiting, effect.ReadOnly, effect.ReadWrite,
			effect.PeerConnected:
			return string(m.Effect) + m.Capture("peer") + m.Capture("address")
		case effect.DialName, effect.DialChange:
			if kind := m.Capture("connection-type"); kind != "" && m.Capture("state") != "" {
				return kind + " " + m.Capture("origin") + " " + cmp.Or(m.Capture("channel"), m.Capture("remote"))
			}
			if m.Effect == effect.DialName {
				return strconv.Itoa(int(of.number))
			}
		}
		if m.Capture("servers") != "" {
			return m.Signature
		}
	}
	return ""
}
