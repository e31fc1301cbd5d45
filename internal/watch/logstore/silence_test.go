package logstore

import (
	"testing"
	"time"
)

var silenceNow = time.Date(2026, 11, 22, 19, 36, 11, 0, time.UTC)

func TestActivity_SilenceDependsOnUsualPauses(t *testing.T) {
	var buckets []Bucket
	for i := range 360 {
		at := silenceNow.Add(time.Duration(i-360) * time.Minute)
		if i < 300 {
			buckets = append(buckets, Bucket{Node: "busy", First: at, Last: at.Add(50 * time.Second)})
		}
		if i%60 == 30 {
			buckets = append(buckets, Bucket{Node: "quiet", First: at, Last: at})
		}
	}
	h := ActivityByNode(buckets)
	if !h["busy"].Silent(silenceNow) || h["quiet"].Silent(silenceNow) || h["busy"].Silent(silenceNow.Add(-55*time.Minute)) {
		t.Errorf("busy %+v, quiet %+v", h["busy"], h["quiet"])
	}
}

func TestSilentSince(t *testing.T) {
	every := func(d time.Duration, n int) (out []Bucket) {
		for i := range n {
			at := silenceNow.Add(time.Duration(i) * d)
			out = append(out, Bucket{Node: "ctrl1", Count: 1, First: at, Last: at})
		}
		return out
	}
	for name, c := range map[string]struct {
		written []Bucket
		after   time.Duration // since the last line
		silent  bool
	}{
		"a busy log stops":   {every(time.Minute, 60), 11 * time.Minute, true},
		"a busy log pauses":  {every(time.Minute, 60), 9 * time.Minute, false},
		"an infrequent log":  {every(20*time.Minute, 60), 50 * time.Minute, false},
		"too little history": {every(time.Second, 5), 5 * time.Hour, false},
		"nothing":            {nil, 0, false},
	} {
		var last time.Time
		if n := len(c.written); n > 0 {
			last = c.written[n-1].Last
		}
		if got := silentSince(c.written, last.Add(c.after)); got.Equal(last) != c.silent && len(c.written) > 0 || got.IsZero() == c.silent {
			t.Errorf("%s: silent since %v", name, got)
		}
	}
}
