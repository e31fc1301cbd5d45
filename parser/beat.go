package parser

import (
	"bytes"

	"zlog/internal/diagnosis"
)

// beats are how the seconds of a log began: when the first record of each was written, and what it says. Of two copies of a log they are the
// same, however the copies were wrapped or packed; of redacted ones the times are.
type beats struct {
	at     []diagnosis.Beat
	last   int64 // second that was looked at
	stride int64 // only seconds that this divides are kept
	whole  int   // how many times were whole seconds
}

// mostBeats bounds how many are kept of a source: of a longer one, those of every second second, or fourth, …
const mostBeats = 4 << 10

// see takes the time of a record, and its text, which may be followed by other lines.
func (b *beats) see(at stamp, text []byte) {
	if at.sec == b.last && len(b.at) > 0 {
		return
	}
	b.last = at.sec
	if b.stride == 0 {
		b.stride = 1
	}
	if at.sec%b.stride != 0 {
		return
	}
	if at.nsec == 0 {
		b.whole++
	}
	if i := bytes.IndexByte(text, '\n'); i >= 0 {
		text = text[:i]
	}
	hash := uint32(2166136261) // FNV-1a
	for _, c := range bytes.TrimRight(text, " \t\r") {
		hash = (hash ^ uint32(c)) * 16777619
	}
	b.at = append(b.at, diagnosis.Beat{Time: at.sec*1000 + int64(at.nsec/1e6), Text: hash})
	if len(b.at) < mostBeats {
		return
	}
	b.stride *= 2
	kept := b.at[:0]
	for _, x := range b.at {
		if x.Time/1000%b.stride == 0 {
			kept = append(kept, x)
		}
	}
	b.at = kept
}
