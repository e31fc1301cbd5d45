package cmd

import (
	"fmt"
	"strings"
	"testing"
)

func TestDiagnose_CountsGoroutines(t *testing.T) {
	t.Parallel()
	id := 9
	dump := func(n int, function string) string {
		var text strings.Builder
		for range n {
			id++
			fmt.Fprintf(&text, "goroutine %d [select]:\ngithub.com/openziti/%s(0xc000123000)\n\tx/y.go:40 +0x1a\n\n", id, function)
		}
		return text.String()
	}
	const agent = "goroutine 9 [running]:\nruntime/pprof.writeGoroutineStacks({0x1})\n\truntime/pprof/pprof.go:1 +0x1\n\n"
	const leak, unknown = "sdk-golang/xgress.(*LinkSendBuffer).drainDeadlines", "ziti/v2/router/forwarder.(*Sweeper).await"
	for _, test := range []struct{ input, want string }{
		{dump(1, leak), "no known bug, deadlock or pile-up"},
		{agent + dump(1, leak), "no known bug, deadlock or pile-up"},
		{agent + dump(400, unknown) + dump(600, leak), "defect-ziti-4184 The dump shows 600 goroutines"},
		{agent + dump(600, unknown), "piling up in forwarder.(*Sweeper).await: 600 have"},
		{"SIGQUIT: quit\n\n" + dump(600, unknown), "600 goroutines piled up in forwarder.(*Sweeper).await"},
	} {
		if out, _, _ := zlog(t, test.input); !strings.Contains(strings.Join(strings.Fields(out), " "), test.want) {
			t.Errorf("want %q in:\n%s", test.want, out)
		}
	}
}

func TestDiagnose_WaitOfMinutesForMutexIsHang(t *testing.T) {
	t.Parallel()
	const (
		agent = "goroutine 9 [running]:\nruntime/pprof.writeGoroutineStacks({0x1})\n\truntime/pprof/pprof.go:1 +0x1\n\n"
		hang  = "stuck on a lock in forwarder.(*Sweeper).sweep"
		calm  = "no known bug, deadlock or pile-up"
	)
	waiting := func(id int, state, call, function string) string {
		return fmt.Sprintf("goroutine %d [%s]:\nsync.%s(0x1)\n\tsync/x.go:1 +0x1\n"+
			"github.com/openziti/ziti/v2/router/forwarder.(*Sweeper).%s(0x1)\n\tx/y.go:40 +0x1a\n\n", id, state, call, function)
	}
	locked := waiting(20, "sync.Mutex.Lock, 12 minutes", "(*Mutex).Lock", "sweep")
	for name, test := range map[string]struct{ input, want string }{
		"the only goroutine":  {locked, hang},
		"after others":        {agent + locked, "restart ziti-router"},
		"after a signal":      {"SIGQUIT: quit\n\n" + agent + locked, hang},
		"the longest of two":  {agent + waiting(10, "sync.RWMutex.RLock, 3 minutes", "(*RWMutex).RLock", "read") + locked, hang},
		"before Go 1.20":      {agent + waiting(20, "semacquire, 12 minutes", "(*Mutex).Lock", "sweep"), hang},
		"a brief wait":        {agent + waiting(20, "sync.Mutex.Lock", "(*Mutex).Lock", "sweep"), calm},
		"a condition":         {agent + waiting(20, "sync.Cond.Wait, 95 minutes", "(*Cond).Wait", "sweep"), calm},
		"an older wait group": {agent + waiting(20, "semacquire, 95 minutes", "(*WaitGroup).Wait", "sweep"), calm},
	} {
		if out, _, _ := zlog(t, test.input); !strings.Contains(strings.Join(strings.Fields(out), " "), test.want) {
			t.Errorf("%s: want %q in:\n%s", name, test.want, out)
		}
	}
}
