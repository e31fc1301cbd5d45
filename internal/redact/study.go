package redact

import (
	"hash/maphash"
	"slices"
	"strings"
)

// learnedLines is a direct-mapped cache of the lines that were learned, keyed by their hash without timestamps. A
// repeated line has no new values and can be skipped.
type studied [1 << 15]struct {
	sum    uint64
	twice  bool    // the line has been learned twice, so counts is valid
	counts []Class // the replacements counted for the line
}

// learnLine learns the private values in line s, unless it differs from an earlier line only in its timestamps.
func (r *Redactor) study(t *turn, s string) {
	if t.as {
		return
	}
	if t.pem || t.key != "" {
		r.out = r.line(r.out[:0], t, s)
		return
	}
	if r.studied == nil {
		r.studied = &studied{}
	}
	sum := untimed(s)
	x := &r.studied[sum%uint64(len(r.studied))]
	if x.sum == sum && x.twice {
		r.counted = append(r.counted, x.counts...)
		return
	}
	from := len(r.counted)
	r.out = r.line(r.out[:0], t, s)
	if x.twice = x.sum == sum; x.twice {
		x.counts = slices.Clone(r.counted[from:])
	}
	x.sum = sum
}

var seed = maphash.MakeSeed()

// hashIgnoringTimes returns a hash of s that ignores times of day such as 19:32:09.475.
func untimed(s string) uint64 {
	sum, last := uint64(0), 0
	for i := 2; i+6 <= len(s); i++ {
		n := strings.IndexByte(s[i:len(s)-5], ':')
		if n < 0 {
			break
		}
		if i += n; s[i+3] != ':' || !digits(s[i-2:i]) || !digits(s[i+1:i+3]) || !digits(s[i+4:i+6]) || i > 2 && s[i-3] == ':' {
			continue
		}
		end := i + 6
		for end < len(s) && (s[end] >= '0' && s[end] <= '9' || s[end] == '.') {
			end++
		}
		if end < len(s) && s[end] == ':' { // part of a MAC or IPv6 address
			continue
		}
		sum = sum*0x9e3779b97f4a7c15 ^ maphash.String(seed, s[last:i-2])
		last, i = end, end
	}
	return sum*0x9e3779b97f4a7c15 ^ maphash.String(seed, s[last:])
}
