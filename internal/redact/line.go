package redact

import "strings"

// whole adds a line, or a text that stands alone:
//
//	Nov 22 19:32:09 box ziti[711]: [ 0.512]  ERROR ziti/controller.run: {routerId=[x]} router x connected
//	└────────── front ───────────┘└────────── head ───────────┘└─── fields ──┘└──── message ───┘
//
// The front is a collector's, the head tells time, level and function, and what comes after may be all known. What is no record of
// OpenZiti's is searched for patterns.
func (r *Redactor) whole(dst []byte, s string) []byte {
	r.hear(s)
	if r.mode < Standard || len(s) < 3 {
		return append(dst, r.settled(s, 0)...)
	}
	s = r.withoutSecrets(s)
	at, h := recordAt(s)
	if h.Tag != "" { // any program's
		dst, s = append(dst, r.settled(s[:at+h.End], 0)...), s[at+h.End:]
		if strings.Contains(h.Tag, ".c:") { // the place in the C SDK
			if out, ok := r.said(dst, s, 0); ok {
				return out
			}
			return r.reason(dst, s, 0)
		}
		at, h = recordAt(s)
	}
	if at >= 0 {
		if out, ok := r.spoken(r.front(dst, s[:at]), s[at:], h.End); ok {
			return out
		}
	}
	if out, ok := r.said(dst, s, 0); ok {
		return out
	}
	word := strings.TrimSpace(s)
	all := r.mode >= Strict || r.now != nil && shortName(word) && !drawn(word) // a line that is but a word ends what another one says
	out := r.words(r.settled(s, 0), all)
	for range 3 { // a word that is gone may have been what told a version from an address
		next := r.words(r.settled(out, 0), all)
		if r.mode < Strict || next == out {
			break
		}
		out = next
	}
	return append(dst, out...)
}
