package cluster_test

import (
	"slices"
	"testing"

	"zlog/internal/pipeline/logtest"
)

func TestNeverMet_SeparatelyBootstrappedControllers(t *testing.T) {
	bootstrapped := func(log, id, at string) []string {
		return []string{"started@" + log + " 0s id=" + id + " address=tls:" + at + ":6262", "founded@" + log + " 1s", "became-leader@" + log + " 2s"}
	}
	meets := func(a, b, peer, at string) []string {
		return []string{"peer-connected@" + a + " 3s peer=" + peer + " address=tls:" + at + ":6262", "became-follower@" + b + " 3s leader=ctrl1"}
	}
	for _, x := range []struct {
		name, want string
		lines      []string
	}{
		{"two bootstraps in one directory", "ctrl1 ctrl2", slices.Concat(bootstrapped("a/ctrl1", "ctrl1", "10.0.0.1"), bootstrapped("a/ctrl2", "ctrl2", "10.0.0.2"))},
		{"one directory per host", "ctrl1 ctrl2", slices.Concat(bootstrapped("a/ctrl1/ziti", "ctrl1", "10.0.0.1"), bootstrapped("a/ctrl2/ziti", "ctrl2", "10.0.0.2"))},
		{"one next to a cluster", "ctrl3", slices.Concat(bootstrapped("a/ctrl1", "ctrl1", "10.0.0.1"), []string{"started@a/ctrl2 0s id=ctrl2 address=tls:10.0.0.2:6262"}, meets("a/ctrl1", "a/ctrl2", "ctrl2", "10.0.0.2"), bootstrapped("a/ctrl3", "ctrl3", "10.0.0.3"))},
		{"two customers", "", slices.Concat(bootstrapped("kappa/ctrl1", "ctrl1", "10.0.0.1"), bootstrapped("lambda/ctrl2", "ctrl2", "10.0.0.2"))},
		{"two with the same ID", "", slices.Concat(bootstrapped("a/old/ziti", "ctrl1", "10.0.0.1"), bootstrapped("a/new/ziti", "ctrl1", "10.0.0.2"))},
		{"one alone", "", bootstrapped("a/ctrl1", "ctrl1", "10.0.0.1")},
	} {
		got := ""
		for _, f := range logtest.Build(x.lines...).CrossClusterFacts {
			got += " " + f.Node
		}
		if want := x.want; got != want && got != " "+want {
			t.Errorf("%s: never met%s, want %q", x.name, got, want)
		}
	}
}
