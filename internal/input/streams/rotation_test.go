package streams_test

import (
	"testing"

	"zlog/internal/input/streams"
)

func TestRotationStem(t *testing.T) {
	for source, want := range map[string]string{
		"ctrl1.log": "ctrl1.log", "ctrl1.log.1": "ctrl1.log", "ctrl1.log.2.gz": "ctrl1.log", "ctrl1.log.old": "ctrl1.log", "ctrl1.log.ab": "ctrl1.log", "ctrl1.log-20261122.zst": "ctrl1.log",
		"ctrl1-2026-11-22.log": "ctrl1.log", "ctrl1.log.2026-11-22": "ctrl1.log", "ctrl1/2026-11-22.log": "ctrl1.log", "tunneler.log.202608310000.log": "tunneler.log",
		"ctrl1-2026-11-22T19-22-42.391.log": "ctrl1.log", "node-7.log": "node-7.log", "2026-11-22.log": "2026-11-22.log", "host1/ziti.log": "host1/ziti.log",
	} {
		if got := streams.RotationStem(source); got != want {
			t.Errorf("%s: %s, want %s", source, got, want)
		}
	}
}
