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
		{dump(1, leak), "no known bug and no pile-up"},
		{agent + dump(1, leak), "no known bug and no pile-up"},
		{agent + dump(400, unknown) + dump(600, leak), "defect-ziti-4184 The dump shows 600 goroutines"},
		{agent + dump(600, unknown), "piling up in forwarder.(*Sweeper).await: 600 have"},
		{"SIGQUIT: quit\n\n" + dump(600, unknown), "600 goroutines piled up in forwarder.(*Sweeper).await"},
	} {
		if out, _, _ := zlog(t, test.input); !strings.Contains(strings.Join(strings.Fields(out), " "), test.want) {
			t.Errorf("want %q in:\n%s", test.want, out)
		}
	}
}
