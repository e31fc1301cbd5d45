package parser

import (
	"strings"
	"testing"

	"zlog/internal/data/event"
)

// Each line must yield the container's name and the message, without the other columns.
func TestContainerEvents_NameAndMessage(t *testing.T) {
	for _, x := range []struct{ text, want string }{
		{`2026-11-22T19:40:41.123456789Z container die 4f5d (exitCode=137, image=openziti/ziti-controller:1.6.8, name=ctrl1)`,
			`ctrl1 19:40:41 container die 4f5d (exitCode=137, image=openziti/ziti-controller:1.6.8, name=ctrl1)`},
		{`{"status":"oom","id":"4f5d","Type":"container","Action":"oom","Actor":{"ID":"4f5d","Attributes":{"image":"openziti/ziti-router","name":"r1"}},"time":1795376441,"timeNano":1795376441123456789}`,
			`r1 19:40:41 container oom 4f5d (image=openziti/ziti-router, name=r1)`},
		{"LAST SEEN   TYPE      REASON    OBJECT        MESSAGE\n12m         Warning   Evicted   pod/ctrl1-0   The node was low on resource: memory.",
			`ctrl1-0 00:00:00 The node was low on resource: memory.`},
		{"Name:             ctrl1-0\nNamespace:        ziti\n    Last State:     Terminated\n      Reason:       OOMKilled\nEvents:\n  Warning  BackOff  1m (x4 over 5m)  kubelet  Back-off restarting failed container",
			`ctrl1-0 00:00:00 Namespace:        ziti|ctrl1-0 00:00:00 Last State:     Terminated|ctrl1-0 00:00:00 Reason:       OOMKilled|ctrl1-0 00:00:00 Events:|ctrl1-0 00:00:00 Back-off restarting failed container`},
	} {
		var got []string
		sources, _ := Expand([]string{"-"}, strings.NewReader(x.text), Limits{})
		sources[0].Read(t.Context(), Options{IncludeUnstructured: true}, func(e *event.Event) {
			if e.Stream != "" {
				got = append(got, e.Stream+" "+e.Time.Format("15:04:05")+" "+e.Text)
			}
		})
		if s := strings.Join(got, "|"); s != x.want {
			t.Errorf("%s\n%s", s, x.want)
		}
	}
}

// Users often copy a pod's events without the header that names it.
func TestContainerEvents_WithoutPodHeader(t *testing.T) {
	var got []string
	sources, _ := Expand([]string{"-"}, strings.NewReader("  Warning  BackOff  1m (x4 over 5m)  kubelet  Back-off restarting failed container\n"), Limits{})
	sources[0].Read(t.Context(), Options{IncludeUnstructured: true}, func(e *event.Event) { got = append(got, e.Text) })
	if s := strings.Join(got, "|"); s != "Back-off restarting failed container" {
		t.Error(s)
	}
}
