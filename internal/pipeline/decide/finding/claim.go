package finding

import (
	"cmp"
	"slices"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/status"
)

// Claimed is what a finding asserts about controllers, and what became of that.
type Claimed struct {
	HasClaim    bool
	OpenClaims  []diagnosis.Claim
	Refutations []*status.Refutation
}

// AddClaim records a claim, and whether it holds at the end of the logs.
func (c *Claimed) AddClaim(claim diagnosis.Claim, holds bool) {
	c.HasClaim = true
	isSame := func(o diagnosis.Claim) bool {
		return o.Kind == claim.Kind && o.Dialer == claim.Dialer && slices.Equal(o.Nodes, claim.Nodes)
	}
	if holds && !slices.ContainsFunc(c.OpenClaims, isSame) {
		c.OpenClaims = append(c.OpenClaims, claim)
	}
}

// LeavesDamage reports whether a claim about stored data still holds.
func (c *Claimed) LeavesDamage() bool {
	return slices.ContainsFunc(c.OpenClaims, diagnosis.Claim.IsAboutData)
}

// Ending returns the evidence that resolved c, or nil if c is open or ended in another way.
func (c *Judged) Ending() *status.Refutation {
	for _, r := range c.Refutations {
		if c.Status() == diagnosis.Resolved && r.At.Equal(c.Until.Time) {
			return r
		}
	}
	return nil
}

// Refute returns the recoveries between and after the sorted times at which a claim showed, and records them in c.
func (c *Candidate) Refute(claim diagnosis.Claim, failures []time.Time) (recoveries []*event.Match) {
	failures = slices.CompactFunc(slices.DeleteFunc(slices.Clone(failures), time.Time.IsZero), time.Time.Equal)
	for len(failures) > 0 {
		r := status.Refute(c.Scope.History, claim, failures[0])
		if r == nil {
			break
		}

		// Evidence counts only if it also refutes the last failure before it.
		if earlier, _ := slices.BinarySearchFunc(failures, r.At, time.Time.Compare); earlier > 1 {
			failures = failures[earlier-1:]
			continue
		}

		c.Refutations = append(c.Refutations, r)
		recoveries = append(recoveries, r.AsFact())
		if r.At.Equal(failures[0]) { // with whole seconds, the start may yet precede the failure
			failures[0] = r.At.Add(1)
		} else {
			failures = failures[1:]
		}
	}
	return recoveries
}

// EndFor returns the end of the logs that bear on a claim. Only its own log shows whether a process works.
func (s *Scope) EndFor(claim diagnosis.Claim) time.Time {
	if claim.IsAboutData() || claim.Kind.IsSeenByPeers() {
		return s.End("")
	}
	return cmp.Or(s.End(claim.Nodes[0]), s.End(""))
}

// GaveUp reports whether a command exited with an error of the Go SDK, whose rules describe a running client.
func (c *Candidate) GaveUp() bool {
	return c.FailedCommand && c.Signature != nil && c.Signature.Program == "sdk"
}

// IsExit reports whether the rule of c is about a process that crashed or could not start.
func (c *Candidate) IsExit() bool {
	if c.Kind == Signature {
		return c.Signature.Severity == diagnosis.Critical && c.Scope.Rules.EndsWithProcess(c.Signature)
	}
	return c.Kind == Rule && c.Rule.Layer == diagnosis.ProcessLayer && c.Rule.Severity == diagnosis.Critical
}
