package cluster

import (
	"strconv"
	"testing"
	"time"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
	"zlog/internal/event/effect"
)

// A thinningTest adds lines to one stream. Those of the signature "success" are at info level, and others are errors.
type thinningTest struct {
	*Builder
	now                time.Time
	severity           diagnosis.Severity
	subject, isCounted bool
}

func newThinningTest(severity diagnosis.Severity) *thinningTest {
	x := &thinningTest{Builder: NewBuilder(), now: longLogStart, severity: severity}
	x.SetSignatureTraits(x)
	return x
}

func (x *thinningTest) SeverityOf(string) diagnosis.Severity { return x.severity }
func (x *thinningTest) IsSubject(string, string) bool        { return x.subject }
func (x *thinningTest) IsOnlyCounted(string) bool            { return x.isCounted }

func (x *thinningTest) addAfter(pause time.Duration, signature string) {
	x.now = x.now.Add(pause)
	m := &event.Match{Signature: signature, Source: "a.log", Line: x.seq + 1, Time: x.now, Last: x.now, Count: 1, Level: event.LevelError}
	if signature == "success" {
		m.Level = event.LevelInfo
	}
	x.Add(m)
}

func TestThin_KeepsBoundsAndCountOfEachEpisode(t *testing.T) {
	const episodes, lines, interval = 200, 300, 20 * time.Second
	x := newThinningTest(diagnosis.Error)
	for range episodes {
		for range lines {
			x.addAfter(interval, "failure")
		}
		x.addAfter(interval, "success") // without it, the lines would be one episode
	}
	if x.Kept() > streamKeptLimit {
		t.Errorf("%d matches were kept", x.Kept())
	}
	var first, last time.Time
	count, seen := 0, 0
	for _, m := range x.order[0].matches {
		if m.Signature == "failure" {
			if count == 0 {
				first = m.Time
			}
			count, last = count+m.Count, m.Last
			continue
		}
		if count != lines || m.Time.Sub(first) != lines*interval || m.Time.Sub(last) != interval {
			t.Fatalf("the success at %v follows %d lines from %v to %v", m.Time, count, first, last)
		}
		count, seen = 0, seen+1
	}
	if seen != episodes {
		t.Errorf("%d successes, want %d", seen, episodes)
	}
}

func TestThin_FoldsSeparateLinesOnlyIfTheyAreNoiseOrSteady(t *testing.T) {
	const lines = streamKeptLimit
	for _, c := range []struct {
		name           string
		severity       diagnosis.Severity
		pause, jitter  time.Duration
		folded, sparse bool
	}{
		{"port scans", diagnosis.Warning, 30 * time.Minute, time.Minute, true, true},
		{"a health check", diagnosis.Warning, 5 * time.Minute, 0, true, false},
		{"serious errors", diagnosis.Error, 30 * time.Minute, time.Minute, false, false},
		{"slow retries", diagnosis.Warning, 3 * time.Minute, time.Minute, false, false},
	} {
		x := newThinningTest(c.severity)
		for i := range lines {
			x.addAfter(c.pause+time.Duration(i%3)*c.jitter, "failure")
		}
		total := 0
		for _, m := range x.order[0].matches {
			if total += m.Count; m.Count > 1 && isSparse(m) != c.sparse {
				t.Fatalf("%s: a match stands for %d lines in %v", c.name, m.Count, m.Last.Sub(m.Time))
			}
		}
		if folded := x.Kept() < lines; total != lines || folded != c.folded || folded && x.Kept() > minThinnedStream {
			t.Errorf("%s: %d matches stand for %d lines", c.name, x.Kept(), total)
		}
	}
}

func TestThin_FoldsCountedLinesByDayWithinOneProcess(t *testing.T) {
	const lines = streamKeptLimit
	for _, counted := range []bool{false, true} {
		x := newThinningTest(diagnosis.Warning)
		x.isCounted = counted
		for i := range lines {
			x.addAfter(time.Duration(3+i%3)*time.Minute, "failure")
			if i%1000 == 0 {
				x.Add(&event.Match{Signature: "start", Effect: effect.RouterStarting, Source: "a.log", Line: x.seq + 1,
					Time: x.now, Last: x.now, Count: 1})
			}
		}
		total, last := 0, time.Time{}
		for _, m := range x.order[0].matches {
			if m.Time.Before(last) || m.Last.Sub(m.Time) > noiseSpan {
				t.Fatalf("the match from %v to %v is too long, or overlaps one until %v", m.Time, m.Last, last)
			}
			total, last = total+m.Count, m.Last
		}
		if thinned := x.Kept() <= minThinnedStream; thinned != counted || total != lines+lines/1000 {
			t.Errorf("only counted: %v, and %d matches stand for %d lines", counted, x.Kept(), total)
		}
	}
}

func TestThin_IgnoresRequestIDsUnlessTheyAreTheSubject(t *testing.T) {
	for _, subject := range []bool{false, true} {
		x := newThinningTest(diagnosis.Error)
		x.subject = subject
		for i := range streamKeptLimit {
			at := longLogStart.Add(time.Duration(i) * time.Second)
			x.Add(&event.Match{Signature: "failure", Source: "a.log", Line: i + 1, Time: at, Last: at, Count: 1,
				Level: event.LevelError, Captures: []event.Field{{Key: "terminatorId", Value: strconv.Itoa(i)}}})
		}
		if thinned := x.Kept() <= minThinnedStream; thinned == subject {
			t.Errorf("the ID is the subject: %v, and %d matches were kept", subject, x.Kept())
		}
	}
}

func TestMerge_ThinsSmallerStreamsOnlyInLargeInput(t *testing.T) {
	const lines = streamKeptLimit / 2
	b := NewBuilder()
	for i := range 2 * maxUnthinnedTotal / lines {
		x := newThinningTest(diagnosis.Error)
		for range lines {
			x.addAfter(time.Minute, "failure")
		}
		b.Merge(x.Builder)
		if added := (i + 1) * lines; b.Kept() > maxUnthinnedTotal || added <= maxUnthinnedTotal && b.Kept() != added {
			t.Fatalf("%d of %d matches were kept", b.Kept(), added)
		}
	}
}

// Forks are filled in parallel and cannot see each other, so each keeps only its share of the total.
func TestFork_KeepsItsShareOfTheTotal(t *testing.T) {
	const forks = 4
	x := newThinningTest(diagnosis.Error)
	x.Builder = x.Fork(0, 1.0/forks, &event.MatchCloner{})
	for i := range streamReserveLimit {
		x.addAfter(time.Hour, "failure") // each is an episode
		if exact := x.Kept() == i+1; x.ApproximateSources()["a.log"] == exact {
			t.Fatalf("%d of %d episodes were kept, and the approximate sources are %v", x.Kept(), i+1, x.ApproximateSources())
		}
	}
	if x.Kept() > totalKeptLimit/forks+foldKeep {
		t.Errorf("%d matches were kept", x.Kept())
	}
}
