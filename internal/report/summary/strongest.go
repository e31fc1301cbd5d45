package summary

import (
	"cmp"
	"slices"

	"zlog/internal/base/generic"
)

// StrongestEvidence returns the lines that any view quotes if it has room for n, in time order. There are more if more
// are indispensable, as the line of a crash is.
func (a *Answer) StrongestEvidence(n int) []EvidenceLine {
	lines := slices.Clone(a.Evidence)
	for len(lines) > n {
		weakest := 0
		for i := range lines {
			if a.compareStrength(lines[i], lines[weakest]) <= 0 {
				weakest = i
			}
		}

		if lines[weakest].Weight >= lastToGo {
			break
		}
		lines = slices.Delete(lines, weakest, weakest+1)
	}
	return lines
}

// ShortenProof returns lines without the n weakest parts of a long proof. Lines that share a note are one part, and the
// errors that the operator saw remain.
func (a *Answer) ShortenProof(lines []EvidenceLine, n int) []EvidenceLine {
	const shortProof = 2
	for range n {
		proof := generic.Filter(lines, func(l EvidenceLine) bool { return !l.Symptom && l.Note != "" })
		if len(proof) <= shortProof {
			break
		}
		weakest := slices.MinFunc(proof, a.compareStrength)
		lines = generic.Filter(lines, func(l EvidenceLine) bool { return l.Symptom || l.Note != weakest.Note })
	}
	return lines
}

// DecidingFirst returns some of the evidence of a with the strongest line first. The others keep their order.
func (a *Answer) DecidingFirst(lines []EvidenceLine) []EvidenceLine {
	if len(lines) == 0 {
		return nil
	}

	best := 0
	for i := range lines {
		if !lines[i].Recovery && (lines[best].Recovery || a.compareStrength(lines[i], lines[best]) > 0) {
			best = i
		}
	}
	return slices.Concat(lines[best:best+1], lines[:best], lines[best+1:])
}

// compareStrength orders lines by weight. Among equals, a line from an affected node is the stronger.
func (a *Answer) compareStrength(x, y EvidenceLine) int {
	isOwn := func(l EvidenceLine) int { return generic.Btoi(slices.Contains(a.Finding.Nodes, l.Node)) }
	return cmp.Or(x.Weight-y.Weight, isOwn(x)-isOwn(y))
}
