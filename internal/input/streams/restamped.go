package streams

import (
	"slices"
	"time"

	"zlog/internal/data/diagnosis"
)

// A line with only an uptime gets its time from whatever collects it. Two copies of such a log, as in the journal and
// in /var/log/syslog, have equal lines whose times differ: in their precision, by a delay, or by a time zone. The lines
// have a process ID and an uptime in milliseconds, so those of two processes are not equal for long.

// zoneStep divides the offset of every time zone.
const zoneStep = 15 * time.Minute

// maxZoneDistance is how far apart two time zones can be.
const maxZoneDistance = 26 * time.Hour

// mayBeRestamped reports whether a stream takes part in the search for copies with other times.
func (c *candidate) mayBeRestamped() bool {
	return c.Kind == diagnosis.Tunneler || c.Kind == diagnosis.Client // a short piece may have only the SDK's lines
}

// compareRestamped records that c is a copy of part of kept with other times, if it is. shift is how far the zone of
// kept is ahead.
func (o *Overlaps) compareRestamped(c, kept *candidate, shift time.Duration) {
	isKnown := slices.ContainsFunc(o.byStream[c.Key], func(x overlap) bool { return x.kept == kept })
	hasCollector := c.Host != "" || kept.Host != ""
	isOtherDevice := c.Device.Key != kept.Device.Key
	if isKnown || !hasCollector || isOtherDevice || c.namesOtherHostThan(kept) || !c.hasLinesOf(kept, shift) {
		return
	}

	first, last := c.First.Add(shift), c.Last.Add(shift)
	x := overlap{kept: kept, restamped: true}
	x.startsWithin = kept.covers(first, c.Fingerprint.Head[0].Checksum)
	x.endsWithin = kept.covers(last, c.Fingerprint.End.Checksum)
	x.complete = x.startsWithin && x.endsWithin
	if shift == 0 || x.complete { // its other lines would be out of place
		o.byStream[c.Key] = append(o.byStream[c.Key], x)
	}
}

// hasLinesOf reports whether most seconds that c shares with kept begin with a line of kept, at another time.
func (c *candidate) hasLinesOf(kept *candidate, shift time.Duration) bool {
	times := map[uint32]int64{} // of the known lines of kept
	for _, s := range kept.Fingerprint.Samples {
		times[s.Checksum] = s.Time
	}
	for _, m := range slices.Concat(kept.edge.head, kept.edge.ring) {
		times[m.text] = m.time
	}

	common, matching, restamped := 0, 0, 0
	for i, s := range c.Fingerprint.Samples {
		at := time.UnixMilli(s.Time).Add(shift)
		theirs, found := times[s.Checksum]
		if found && at.Sub(time.UnixMilli(theirs)).Abs() <= Jitter {
			common++
			matching++
			if theirs != s.Time {
				restamped++
			}
		} else if i > 0 && kept.isWellWithin(at) && at.Unix()%kept.Fingerprint.Stride == 0 { // c may begin mid-second
			common++
		}
	}

	required := minMatchingSeconds
	if c.isSameLogAs(kept) { // the two may share only one burst
		required = 1
	}
	return restamped > 0 && matching >= required && matching*100 >= minMatchingPercent*common
}

// covers reports whether c has a line to which another collector gave a time. Near the ends of c, only its text tells.
func (c *candidate) covers(at time.Time, checksum uint32) bool {
	isLine := func(m mark) bool { return m.text == checksum && at.Sub(time.UnixMilli(m.time)).Abs() <= Jitter }
	if c.isWellWithin(at) || slices.ContainsFunc(c.edge.head, isLine) || slices.ContainsFunc(c.edge.ring, isLine) {
		return true
	}
	return c.edge.has(mark{at.UnixMilli(), checksum}) // in a flood, the remembered ends are short
}

func (c *candidate) isWellWithin(at time.Time) bool {
	return at.Sub(c.First) > Jitter && c.Last.Sub(at) > Jitter
}

// A textIndex finds the streams that may have the lines of another one, whatever their times.
type textIndex map[uint32]indexedLine

// An indexedLine is the first sample with a checksum.
type indexedLine struct {
	of   *candidate
	time int64
}

func (x textIndex) add(c *candidate, stride int64) {
	for _, s := range c.comparableLines() {
		if _, known := x[s.Checksum]; !known && (s.Time/1000%stride == 0 || s == c.Fingerprint.End) {
			x[s.Checksum] = indexedLine{c, s.Time}
		}
	}
}

// shifts returns the earlier streams that share a line with c, each with how far its zone is ahead.
func (x textIndex) shifts(c *candidate) map[*candidate]time.Duration {
	found := map[*candidate]time.Duration{}
	for _, s := range c.comparableLines() {
		line, known := x[s.Checksum]
		apart := time.Duration(line.time-s.Time) * time.Millisecond
		shift := apart.Round(zoneStep)
		if known && (apart-shift).Abs() <= Jitter && shift.Abs() <= maxZoneDistance {
			found[line.of] = shift
		}
	}
	return found
}

// comparableLines returns the samples and the ends of a stream that may be restamped.
func (c *candidate) comparableLines() []diagnosis.FingerprintSample {
	f := &c.Fingerprint
	if !c.mayBeRestamped() || len(f.Samples) == 0 {
		return nil
	}
	return slices.Concat(f.Samples, f.Head, []diagnosis.FingerprintSample{f.End})
}
