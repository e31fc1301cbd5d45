package redact

import (
	"runtime/debug"
	"testing"
)

func TestMain(m *testing.M) {
	debug.SetGCPercent(800) // the tests create thousands of redactors on a small heap
	m.Run()
}
