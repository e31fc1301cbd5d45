package redact

import "testing"

func TestRedact_LogcatLines(t *testing.T) {
	lines := []string{
		"11-22 19:32:10.476  7181  7205 E ziti-sdk:ziti.c:21 request_cb(): ctrl[ctrl.example.com:1280] has no identity[alice]",
		"11-22 19:32:10.476 E/ziti-sdk:ziti.c:21 request_cb()( 7181): ctrl[ctrl.example.com:1280] has no identity[alice]",
		"11-22 19:32:10.476  1400  1411 I Wifi    : password=hunter22 for 203.0.113.7",
	}
	want := []string{
		"11-22 19:32:10.476  7181  7205 E ziti-sdk:ziti.c:21 request_cb(): ctrl[host-1:1280] has no identity[identity-1]",
		"11-22 19:32:10.476 E/ziti-sdk:ziti.c:21 request_cb()( 7181): ctrl[host-1:1280] has no identity[identity-1]",
		"11-22 19:32:10.476  1400  1411 I Wifi    : password=secret-1 for net-1.ip-1",
	}
	for i, l := range redactLines(t, Standard, lines) {
		if l != want[i] {
			t.Errorf("got  %s\nwant %s", l, want[i])
		}
	}
}
