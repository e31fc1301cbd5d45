package evidence

import (
	"regexp"
	"testing"
)

func TestLayouts_ContentPatternsAreValid(t *testing.T) {
	for _, e := range layouts() {
		if _, err := regexp.Compile(e.Content); err != nil {
			t.Errorf("%s: %v", e.Kind, err)
		}
	}
}

func TestSupportKind_ByContent(t *testing.T) {
	for _, c := range []struct {
		name, text string
		want       Kind
	}{
		{"identity dump", "=====\r\nZiti Context:\r\nID: 1\r\n", "identity-dump"},
		{"identity dump in JSON", `{"a":"=====\nZiti Context:\nID: 1"}`, "identity-dump"},
		{"indented status", "{\n  \"Duration\": 5,\n  \"Identities\": []\n}", "tunnel-status"},
		{"routes", "Interface List\r\nIPv4 Route Table\r\n====\r\n", "host-network"},
		{"routes in a sentence", "See the IPv4 Route Table below.\n", ""},
		{"inspection after its command", "$ ziti fabric inspect links\nResults: (2)\n", "inspect-output"},
		{"inspection as JSON", "{\n \"values\": [\n  {\n   \"appId\": \"a\"", "inspect-output"},
		{"stack sample", "goroutine 7 [running]:\nruntime/pprof.writeGoroutineStacks()\n", "stack-sample"},
		{"panic", "panic: x\n\ngoroutine 7 [running]:\nruntime/pprof.writeGoroutineStacks()\n", ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			if got := SupportKind("saved.txt", []byte(c.text), func() bool { return false }); got != c.want {
				t.Errorf("got %q, want %q", got, c.want)
			}
		})
	}
}
