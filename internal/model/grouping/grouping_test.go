package grouping_test

import (
	"strings"
	"testing"

	"zlog/internal/model/history/historytest"
)

// Each case expects the clusters with their nodes. Nodes in parentheses belong to no cluster.
func TestPartition(t *testing.T) {
	bootstrapped := func(dir, id, cluster string, at string) []string {
		log := dir + "/" + id
		return []string{log + " " + at + " started id=" + id + " address=tls:10.0.0." + id[len(id)-1:] + ":6262", log + " " + at + ".1 founded", log + " " + at + ".2 cluster-id cluster=" + cluster}
	}
	joined := func(lists ...[]string) []string {
		var out []string
		for _, l := range lists {
			out = append(out, l...)
		}
		return out
	}
	for _, x := range []struct {
		name, want string
		lines      []string
	}{
		{"two bootstraps, never connected", "a: ctrl1 | b: ctrl2", joined(bootstrapped("a", "ctrl1", "x", "0"), bootstrapped("b", "ctrl2", "y", "3"))},
		{"two in one directory", "ctrl1: ctrl1 | ctrl2: ctrl2", joined(bootstrapped("a", "ctrl1", "x", "0"), bootstrapped("a", "ctrl2", "y", "3"))},
		{"two bootstraps, connected", ": ctrl1 ctrl2", joined(bootstrapped("a", "ctrl1", "x", "0"), bootstrapped("b", "ctrl2", "y", "3"),
			[]string{"a/ctrl1 9 peer-connected peer=ctrl2 address=tls:10.0.0.2:6262", "b/ctrl2 9.2 peer-connected peer=ctrl1 address=tls:10.0.0.1:6262"})},
		{"one rejects the other's cluster ID", ": ctrl1 ctrl2", joined(bootstrapped("a", "ctrl1", "x", "0"), bootstrapped("b", "ctrl2", "y", "3"),
			[]string{"a/ctrl1 9 refused-cluster ours=x theirs=y"})},
		{"controllers with the same name and address", "a: ctrl1 (a) | b: ctrl1 (b)", joined(bootstrapped("a", "ctrl1", "x", "0"), bootstrapped("b", "ctrl1", "y", "300"))},
		{"reset and bootstrapped again in one file", ": ctrl1", joined(bootstrapped("a", "ctrl1", "x", "0"), bootstrapped("a", "ctrl1", "y", "300"))},
		{"a controller that waits", ": ctrl1 ctrl2", joined(bootstrapped("a", "ctrl1", "x", "0"), []string{"b/ctrl2 1 started id=ctrl2", "b/ctrl2 2 blank", "b/ctrl2 3 waiting"})},
		{"one that waits, and was dialed by a member without a log", ": ctrl1 ctrl2", joined(bootstrapped("a", "ctrl1", "x", "0"),
			[]string{"a/ctrl2 1 started id=ctrl2", "a/ctrl2 3 waiting", "a/ctrl2 5 peer-connected peer=ctrl9 address=tls:10.0.0.9:6262"})},
		{"a router and one cluster", ": ctrl1 edge", joined(bootstrapped("a", "ctrl1", "x", "0"), []string{"r/edge 5 router-trouble"})},
		{"a router in one cluster's directory", "a: ctrl1 edge | b: ctrl2", joined(bootstrapped("a", "ctrl1", "x", "0"), bootstrapped("b", "ctrl2", "y", "3"), []string{"a/routers/edge 5 router-trouble"})},
		{"a router that dials one of two", "a: ctrl1 | b: ctrl2 edge", joined(bootstrapped("a", "ctrl1", "x", "0"), bootstrapped("b", "ctrl2", "y", "3"), []string{"r/edge 5 router-trouble endpoint=tls:10.0.0.2:6262"})},
		{"a router unrelated to either cluster", "a: ctrl1 | b: ctrl2 | (edge)", joined(bootstrapped("a", "ctrl1", "x", "0"), bootstrapped("b", "ctrl2", "y", "3"), []string{"r/edge 5 router-trouble"})},
		{"two archives, one with a failed startup", "kappa: ctrl1 | lambda: ctrl", joined(bootstrapped("kappa.tar.gz", "ctrl1", "x", "0"), []string{"lambda.tar.gz/logs/ctrl 5 start-failed"})},
		{"a standalone controller with the ID of a member", "a: ctrl1 (a) | b: ctrl1 (b)", []string{"a/ctrl1 0 started id=ctrl1", "a/ctrl1 1 router-up connection-type=router remote=r1",
			"b/ctrl1 90000 started id=ctrl1", "b/ctrl1 90001 peer-connected peer=ctrl2 address=b:1", "b/ctrl1 90001 peer-connected peer=ctrl3 address=c:1"}},
		{"a standalone controller that became a member", ": ctrl1", []string{"a/ctrl1 0 started id=ctrl1", "a/ctrl1 1 router-up connection-type=router remote=r1",
			"b/ctrl1 90000 started id=ctrl1", "b/ctrl1 90001 peer-connected peer=ctrl2 address=b:1", "b/ctrl1 90001 peer-connected peer=ctrl3 address=c:1", "b/ctrl1 90002 router-up connection-type=router remote=r1"}},
		{"two standalone controllers with their own routers", "a: ctrl1 | b: ctrl2", []string{"a/ctrl1 0 started id=ctrl1", "a/ctrl1 1 router-up connection-type=router remote=r1",
			"b/ctrl2 0 started id=ctrl2", "b/ctrl2 1 router-up connection-type=router remote=r2"}},
		{"the same members at other addresses, a day later", "a: ctrl3 | b: ctrl1", []string{"a/ctrl3 1 peer-connected peer=ctrl1 address=a:1", "a/ctrl3 2 peer-connected peer=ctrl2 address=b:1",
			"b/ctrl1 90000 started id=ctrl1", "b/ctrl1 90001 peer-connected peer=ctrl2 address=c:1", "b/ctrl1 90001 peer-connected peer=ctrl3 address=d:1"}},
		{"two days of one cluster", ": ctrl1 ctrl2", []string{"mon/ctrl1 0 started id=ctrl1", "mon/ctrl1 1 peer-connected peer=ctrl2 address=b:1", "mon/ctrl2 0 started id=ctrl2", "mon/ctrl2 1 peer-connected peer=ctrl1 address=a:1",
			"tue/ctrl1 90000 started id=ctrl1", "tue/ctrl1 90001 peer-connected peer=ctrl2 address=b:1", "tue/ctrl2 90000 started id=ctrl2", "tue/ctrl2 90001 peer-connected peer=ctrl1 address=a:1"}},
	} {
		var out []string
		for _, p := range historytest.Build(x.lines...).Parts() {
			var names []string
			for _, n := range p.Nodes {
				names = append(names, n.Name)
			}
			switch part := strings.Join(names, " "); {
			case p.Name == "" && len(out) > 0:
				out = append(out, "("+part+")")
			default:
				out = append(out, p.Name+": "+part)
			}
		}
		if got := strings.Join(out, " | "); got != x.want {
			t.Errorf("%s: %q, want %q", x.name, got, x.want)
		}
	}
}
