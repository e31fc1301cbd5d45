package parser

import (
	"bytes"
	"hash/crc32"
	"slices"

	"zlog/internal/data/diagnosis"
)

// fingerprinter samples the time and text hash of the first record in each second of a log. Two copies of a log have
// the same samples, however they were wrapped or compressed. Redacted copies still have the same times.
type fingerprinter struct {
	samples      []diagnosis.FingerprintSample
	head         []diagnosis.FingerprintSample
	end          diagnosis.FingerprintSample
	last         int64 // the last second seen
	stride       int64 // only seconds that are a multiple of stride are kept
	wholeSeconds int   // number of samples without a fractional second
}

// maxFingerprintSamples bounds the samples per source. When it is reached, every other second is dropped.
const maxFingerprintSamples = 4 << 10

// maxHeadSamples is the number of records that are sampled at the start of a stream.
const maxHeadSamples = 200

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// add samples the time and first line of a record if it is at either end of the log, or the first in its second. Once
// the samples have been thinned to stay within maxFingerprintSamples, only some seconds are sampled.
func (f *fingerprinter) add(at timestamp, line []byte) {
	f.end.Time = at.sec*1000 + int64(at.nsec/1e6)
	f.end.Checksum = crc32.Checksum(trimTrailingSpace(line), castagnoli)
	if len(f.head) < maxHeadSamples {
		f.head = append(f.head, f.end)
	}

	if at.sec == f.last && len(f.samples) > 0 {
		return
	}
	f.last = at.sec
	if f.stride == 0 {
		f.stride = 1
	}
	if at.sec%f.stride != 0 {
		return
	}

	if at.nsec == 0 {
		f.wholeSeconds++
	}
	if len(f.samples) == cap(f.samples) { // append grows a large slice by only a quarter
		f.samples = slices.Grow(f.samples, min(3*len(f.samples), maxFingerprintSamples-len(f.samples)))
	}
	f.samples = append(f.samples, f.end)
	if len(f.samples) < maxFingerprintSamples {
		return
	}

	f.stride *= 2
	kept := f.samples[:0]
	for _, sample := range f.samples {
		if sample.Time/1000%f.stride == 0 {
			kept = append(kept, sample)
		}
	}
	f.samples = kept
}

func (f *fingerprinter) summary() diagnosis.Fingerprint {
	return diagnosis.Fingerprint{
		Samples: f.samples, Head: f.head, End: f.end, Stride: f.stride, Coarse: 2*f.wholeSeconds > len(f.samples),
	}
}

// resumeFingerprint is the inverse of summary.
func resumeFingerprint(saved diagnosis.Fingerprint) fingerprinter {
	f := fingerprinter{
		samples: saved.Samples, head: saved.Head, end: saved.End, last: saved.End.Time / 1000, stride: saved.Stride,
	}
	if saved.Coarse {
		f.wholeSeconds = len(f.samples)
	}
	return f
}

// firstLineOf returns p up to its first newline.
func firstLineOf(p []byte) []byte {
	if before, _, ok := bytes.Cut(p, []byte{'\n'}); ok {
		return before
	}
	return p
}
