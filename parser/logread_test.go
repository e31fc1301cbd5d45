package parser

import "testing"

func TestPrefix_LogreadHasDateAndNoHost(t *testing.T) {
	events, _ := readText(t, "Wed Mar  3 10:00:00 2021 daemon.info ziti-edge-tunnel[81]: (81)[        3.204]    INFO "+
		"tunnel-sdk:tunnel_tcp.c:191 on_accept() hello\n", Options{})
	if len(events) != 1 || events[0].Stream != "ziti-edge-tunnel" || events[0].Time.Year() != 2021 {
		t.Errorf("%+v", events)
	}
}
