package e2e

import (
	"slices"
	"testing"

	"zlog/e2e/zlogtest"
)

func TestWhoIsBack_AnswerNamesWhatIsLeft(t *testing.T) {
	t.Parallel()
	const allClear = "Nothing is left|No repair is needed"
	routers := func(later ...string) map[string][]string {
		return map[string][]string{"ctrl1": append([]string{
			"07:00 controller-starts ctrl1", "07:00 router-accepted er1", "07:00 router-accepted er2", "07:01..10:30 controller-runs",
			"09:00 router-disconnected er1", "09:00:02 router-disconnected er2", "09:20 router-accepted er1",
		}, later...)}
	}
	const back = "09:21 router-accepted er2"
	controller := func(lines ...string) []string {
		return append([]string{"07:00 controller-starts ctrl1", "07:00 router-accepted er1", "07:01..10:30 controller-runs"}, lines...)
	}
	rejected := func(later string) map[string][]string {
		return map[string][]string{"ctrl1": controller("09:00..09:20/20s router-is-unknown er2", later)}
	}
	noTerminator := func(later string) map[string][]string {
		return map[string][]string{
			"ctrl1": controller("07:00:02 terminator-created er1 wiki", "09:00..09:20 circuit-fails wiki", later),
			"anna":  {"07:00 tunneler-starts anna er1", "09:00..09:20 no-terminator wiki", "07:05..10:30/5m tunneler-runs"},
		}
	}
	hostsOf := func(server string, later ...string) map[string][]string {
		log := []string{"07:00 tunneler-starts gw er1", "07:00 hosts wiki", "09:00..09:20 backend-error " + server + " connection_refused"}
		return map[string][]string{
			"gw-a": append(log[:3:3], "09:21..10:30 dial-arrives wiki"), "gw-b": append(log[:3:3], later...),
		}
	}
	hosts := func(later ...string) map[string][]string { return hostsOf("127.0.0.1", later...) }
	cutOff := func(role ...string) map[string][]string {
		const fails = " edge-fails er1 -113/no_route_to_host"
		lost := slices.Concat([]string{"07:00 tunneler-starts gw er1"}, role, []string{"09:00 edge-lost er1", "09:00:05..09:20" + fails})
		return map[string][]string{
			"gw-a": slices.Concat(lost, []string{"09:20:10 edge-back-named er1", "09:21..10:30 tunneler-runs"}),
			"gw-b": slices.Concat(lost, []string{"09:21..09:30" + fails, "09:30:10 tunneler-stops"}),
		}
	}

	for _, c := range []struct {
		name       string
		logs       map[string][]string
		want, lack string
	}{
		{"all routers", routers("09:21 router-accepted er2"), "09:21:00 accepted new router connection .routerId=er2. ← the recovery", "but not for|No recovery"},
		{"one of two routers", routers(), "er2", allClear + "|resolved"},
		{"a router drops once", routers(back, "10:00 router-disconnected er2", "10:00:08 router-accepted er2"), allClear, "lost its"},
		{
			"a router drops twice", routers(back, "10:00..10:20/20m router-disconnected er2", "10:00:08..10:20:08/20m router-accepted er2"),
			"er2 lost its connection again at 10:20:00, and reconnected at 10:20:08", allClear,
		},
		{
			"a router redials, and later drops",
			routers(back, "09:40 router-disconnected er2", "09:40:01 router-accepted er2", "10:00 router-disconnected er2", "10:00:08 router-accepted er2"),
			"er2 lost its connection again at 10:00:00", allClear,
		},
		{
			"each router drops once",
			routers(back, "09:40 router-disconnected er1", "09:40:40 router-accepted er1", "10:00 router-disconnected er2", "10:00:40 router-accepted er2"),
			"er2 lost its connection again at 10:00:00", allClear,
		},
		{
			"a router drops while another is down, and again later",
			routers(back, "07:00 router-accepted er3", "09:00:03 router-disconnected er3", "09:01..09:39 circuit-fails wiki",
				"09:40 router-accepted er3", "09:30..10:00/30m router-disconnected er2", "09:30:30..10:00:30/30m router-accepted er2"),
			"er2 lost its connection again at 10:00:00", allClear,
		},
		{
			"another router redials",
			routers(back, "09:40 router-disconnected er1", "09:40:01 router-accepted er1", "10:00 router-disconnected er2", "10:00:08 router-accepted er2"),
			allClear, "lost its",
		},
		{
			"another router keeps redialing",
			routers(back, "09:30..09:50/10m router-disconnected er1", "09:30:01..09:50:01/10m router-accepted er1",
				"10:00 router-disconnected er2", "10:00:08 router-accepted er2"),
			"er2 lost its connection again at 10:00:00", allClear,
		},
		{"an unknown router is accepted", rejected("09:21 router-accepted er2"), allClear, "only sign"},
		{"another router is accepted", rejected("09:21 router-accepted er3"), "only sign", allClear},
		{"a terminator is created", noTerminator("09:21 terminator-created er1 wiki"), allClear, "but not for|only sign"},
		{"another service gets a terminator", noTerminator("09:21 terminator-created er1 crm"), "^✘", allClear},
		{"an idle standby", hosts("09:22..10:30/5m tunneler-runs"), "resolved.*No later dial is logged for gw-b", allClear},
		{
			"a standby fails after the other is back", hosts("09:21..09:40 backend-error 127.0.0.1 connection_refused", "09:42..10:30 tunneler-runs"),
			"^✘", "No later dial",
		},
		{"the other router is deleted", routers("09:25 router-deleted er2"), "resolved.*Router er2 was deleted at 09:25:00", "but not for|No recovery"},
		{"it may have been deleted to be enrolled again", routers("10:27 router-deleted er2"), "er2", allClear + "|resolved"},
		{"the other host is withdrawn", hosts("09:25 service-removed wiki"), "resolved.*gw-b stopped hosting wiki", "but not for"},
		{"an edit is no withdrawal", hosts("09:25 service-removed wiki", "09:25 service-added wiki"), "but not for gw-b", allClear + "|stopped hosting"},
		{"a host that is stopped is not back", cutOff("07:00:01 hosts crm"), "^✘", "was shut down"},
		{"a client that is stopped has left", cutOff(), "resolved.*gw-b was shut down", "^✘"},
		{"both hosts", hosts("09:22..10:30 dial-arrives wiki"), "resolved.*A dial to wiki succeeded through gw-b at 09:22", "but not for|No recovery"},
		{"one of two hosts", hosts(), "logged for gw-a, but not for gw-b", allClear + "|resolved"},
		{"a standby of a shared server", hostsOf("wiki.test"), "resolved.*No later dial is logged for gw-b", allClear},
		{"a host resets its dials", hosts("09:22..10:30 dial-arrives wiki", "09:22:01..10:30:01 backend-resets"), "gw-b", allClear},
	} {
		t.Run(c.name, func(t *testing.T) {
			files := rowFixture{Logs: c.logs}.files(t, readRowFile[string](t, "messages"))
			_, out, _ := zlogtest.Run(t, "", writeLogs(t, files))
			zlogtest.CheckText(t, zlogtest.Unwrap(out), c.want, c.lack)
		})
	}
}
