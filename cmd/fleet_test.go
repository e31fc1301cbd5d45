package cmd

import (
	"testing"

	"zlog/internal/data/diagnosis"
	"zlog/internal/watch/fleet"
)

func TestFleetExitCode(t *testing.T) {
	t.Parallel()
	broken := fleet.Cluster{Verdict: diagnosis.Problem, Worst: diagnosis.Critical}
	unreadable := fleet.Cluster{Verdict: diagnosis.NotAssessable, Error: "timeout"}
	healthy := fleet.Cluster{Verdict: diagnosis.Healthy}
	for _, c := range []struct {
		clusters []fleet.Cluster
		limit    diagnosis.Severity
		want     int
	}{
		{nil, diagnosis.Warning, exitOK},
		{[]fleet.Cluster{healthy}, diagnosis.Info, exitOK},
		{[]fleet.Cluster{broken}, diagnosis.Warning, exitFound},
		{[]fleet.Cluster{broken}, "", exitOK},
		{[]fleet.Cluster{broken, unreadable}, diagnosis.Warning, exitError},
		{[]fleet.Cluster{unreadable}, "", exitError},
	} {
		if got := fleetExitCode(c.clusters, c.limit); got != c.want {
			t.Errorf("fleetExitCode(%v, %q) = %d, want %d", c.clusters, c.limit, got, c.want)
		}
	}
}
