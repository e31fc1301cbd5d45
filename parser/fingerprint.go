package parser

import (
	"bytes"

	"zlog/internal/diagnosis"
)

// fingerprinter samples the time and text hash of the first record in each second of a log. Two copies of a log have
// the same samples, however they were wrapped or compressed. Redacted copies still have the same times.
type fingerprinter struct {
	samples      []diagnosis.FingerprintSample
	last         int64 // the last second seen
	stride       int64 // only seconds that are a multiple of stride are kept
	wholeSeconds int   // number of samples without a fractional second
}

// maxFingerprintSamples bounds the samples per source. When it is reached, every other second is dropped.
const maxFingerprintSamples = 4 << 10

// add samples the time and first line of a record if it is the first record in its second. Once the samples have been
// thinned to stay within maxFingerprintSamples, only some seconds are sampled.
func (b *fingerprinter) add(at timestamp, text []byte) {
	if at.sec == b.last && len(b.samples) > 0 {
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
		b.wholeSeconds++
	}
	if i := bytes.IndexByte(text, '\n'); i >= 0 {
		text = text[:i]
	}
	hash := uint32(2166136261) // FNV-1a
	for _, c := range bytes.TrimRight(text, " \t\r") {
		hash = (hash ^ uint32(c)) * 16777619
	}
	b.samples = append(b.samples, diagnosis.FingerprintSample{Time: at.sec*1000 + int64(at.nsec/1e6), Checksum: hash})
	if len(b.samples) < maxFingerprintSamples {
		return
	}
	b.stride *= 2
	kept := b.samples[:0]
	for _, x := range b.samples {
		if x.Time/1000%b.stride == 0 {
			kept = append(kept, x)
		}
	}
	b.samples = kept
}
