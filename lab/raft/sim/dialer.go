package main

import (
	"fmt"
	"math/rand"
	"slices"
	"time"

	"github.com/hashicorp/raft"
)

// The peer dialer keeps a channel open to every other member. It follows controller/raft/mesh/peer_dial*.go at
// v2.1.0-pre2, with its default settings.
const (
	dialerTick       = 5 * time.Second
	ticksPerScan     = 6
	minStableChannel = 30 * time.Second // a channel that closes sooner counts as a failed dial
)

type dialStatus int

const (
	needsDial dialStatus = iota
	dialing
	connected
)

// A dialState is what the dialer knows about one address.
type dialState struct {
	status            dialStatus
	backoff           time.Duration
	next, connectedAt time.Time
	queued            bool // it is looked at again at next
}

func (s *dialState) noteFailure() {
	s.backoff = min(time.Minute, max(time.Second, time.Duration(float64(s.backoff)*(1.5+rand.Float64()))))
	s.status, s.next, s.queued = needsDial, time.Now().Add(s.backoff), true
}

func (s *dialState) noteSuccess() {
	s.status, s.connectedAt, s.next, s.queued = connected, time.Now(), time.Now().Add(minStableChannel), true
}

func (s *dialState) noteLoss() {
	if s.status == connected && time.Since(s.connectedAt) < minStableChannel {
		s.noteFailure()
		return
	}
	s.status, s.backoff, s.next, s.queued = needsDial, 0, time.Now(), true
}

// peerAddresses returns the addresses in the stored member list, except the one at which p runs.
func (p *process) peerAddresses() (all []raft.ServerAddress) {
	for _, s := range p.disk.db.Servers {
		if s.Address != p.address {
			all = append(all, s.Address)
		}
	}
	return all
}

func (p *process) runDialer() {
	p.log("dialer-started", fields{"component": "peerDialer"})
	p.scanPeers()
	for tick := 1; ; tick++ {
		if sleep(dialerTick); p.dead.Load() {
			return
		}
		for address, s := range p.dials {
			if s.queued && !s.next.After(time.Now()) {
				p.reviewPeer(address, s)
			}
		}
		if tick%ticksPerScan == 0 {
			p.scanPeers()
		}
	}
}

// reviewPeer acts on an address whose turn has come.
func (p *process) reviewPeer(address raft.ServerAddress, s *dialState) {
	s.queued = false
	switch {
	case s.status == connected && p.channels[address] != nil:
		s.backoff = 0
	case s.status == connected:
		s.noteLoss()
	case !slices.Contains(p.peerAddresses(), address):
		delete(p.dials, address)
	case p.channels[address] != nil:
		s.noteSuccess()
	case s.status != dialing:
		s.status = dialing
		after(0, func() { p.dialPeer(address, s) })
	}
}

func (p *process) dialPeer(address raft.ServerAddress, s *dialState) {
	p.log("dialer-dialing", fields{"component": "peerDialer", "address": address})
	_, err := p.channelTo(address)
	switch {
	case p.dials[address] != s: // the member was removed in the meantime
	case err == nil:
		s.noteSuccess()
		p.log("dialer-succeeded", fields{"address": address})
	case s.status != connected || p.channels[address] == nil:
		s.noteFailure()
		p.log("dialer-failed", fields{
			"address": address, "error": err, "retryDelay": s.backoff, "nextDial": s.backoff.Round(time.Millisecond),
		})
	}
}

// scanPeers compares the dialer's addresses with the member list.
func (p *process) scanPeers() {
	if !release.hasPeerDialer || p.dead.Load() {
		return
	}
	addresses, found := p.peerAddresses(), 0
	for address := range p.dials {
		if !slices.Contains(addresses, address) {
			p.log("dialer-dropped-peer", fields{"component": "peerDialer", "address": address})
			delete(p.dials, address)
			if ch := p.channels[address]; ch != nil {
				after(0, ch.close)
			}
		}
	}
	for _, address := range addresses {
		if p.channels[address] == nil && p.dials[address] == nil {
			p.dials[address] = &dialState{next: time.Now(), queued: true}
			found++
		}
	}
	if found > 0 {
		p.log("dialer-found-peers", fields{"component": "peerDialer", "newPeers": found})
	}
}

func (p *process) tellDialerOfConnect(address raft.ServerAddress) {
	if s := p.dials[address]; s != nil {
		s.noteSuccess()
		p.log("dialer-saw-connect", fields{"address": address})
	}
}

func (p *process) tellDialerOfDisconnect(address raft.ServerAddress) {
	if !release.hasPeerDialer || p.dead.Load() {
		return
	}
	if p.dials[address] == nil {
		if !slices.Contains(p.peerAddresses(), address) {
			return
		}
		p.dials[address] = &dialState{}
	}
	s := p.dials[address]
	s.noteLoss()
	p.log("dialer-saw-disconnect", fields{"address": address, "nextDial": time.Until(s.next).Round(time.Millisecond)})
}

// awaitChannel waits for the dialer to connect to address. Without a dialer, it dials.
func (p *process) awaitChannel(address raft.ServerAddress, timeout time.Duration) (*channel, error) {
	if !release.hasPeerDialer {
		return p.channelTo(address)
	}
	if !poll(timeout, func() bool { return p.channels[address] != nil }) {
		return nil, fmt.Errorf("timeout waiting for peer at %v", address)
	}
	return p.channels[address], nil
}
