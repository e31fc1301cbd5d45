package evidence_test

import (
	"slices"
	"testing"

	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/preflight"
)

func TestPreflight_WithoutLogs(t *testing.T) {
	ready := controller("east").with(controller("west"), files{"east-members.txt": members("east leader", "north")})
	copied := files{
		"west-client.pem": leaf(signer(root, "west"), "north", sans()).chain(),
		"west-server.pem": leaf(signer(root, "west"), "north", sans("west.quarry.example")).chain(),
	}
	for _, test := range []struct {
		name  string
		files files
		want  diagnosis.CheckName // the only one that fails
	}{
		{"ready", ready, ""},
		{"db beside cluster", ready.edit("west.yml", "identity:", withDB), diagnosis.CheckNoBootstrap},
		{"1.1 without minClusterSize",
			ready.edit("west.yml", "cluster:", "raft:").edit("east.yml", "cluster:", "raft:").
				edit("east-members.txt", "v1.6.9", "v1.1.9"), diagnosis.CheckNoBootstrap},
		{"standalone", ready.edit("west.yml", "cluster:\n  dataDir", "db"), diagnosis.CheckConfig},
		{"no dataDir", ready.edit("west.yml", "dataDir", "dir"), diagnosis.CheckConfig},
		{"ID of a member", ready.with(copied), diagnosis.CheckUniqueID},
		{"different root", ready.with(controllerUnder(otherRoot, "west")), diagnosis.CheckCertificates},
		{"expired", ready.with(server("west", expired), dated), diagnosis.CheckCertificates},
		{"host not in SANs", ready.with(server("west", sans("localhost"))), diagnosis.CheckSANs},
		{"newer version", ready.with(files{"east-members.txt": members("east leader", "west nonvoter v2.0.1")}),
			diagnosis.CheckVersion},
		{"section of an older version", ready.edit("west.yml", "cluster:", "raft:"), diagnosis.CheckVersion},
		{"voter down", ready.with(files{"east-members.txt": members("east leader", "south", "north down")}),
			diagnosis.CheckClusterHealth},
		{"no leader", ready.with(files{"east-members.txt": members("east", "north down")}),
			diagnosis.CheckClusterHealth},
	} {
		result, err := preflight.Run(analyze(t, test.files.write(t)), "")
		if err != nil || result.Joiner != "west" {
			t.Errorf("%s: got %+v, %v; want west to be checked", test.name, result, err)
			continue
		}
		for _, c := range result.Checks {
			failed := c.State == diagnosis.CheckProblem
			if failed != (c.Name == test.want) || failed && (len(c.Steps) == 0 || c.Source == "") {
				t.Errorf("%s: %+v", test.name, c)
			}
		}
	}
}

func TestPreflight_AllChecksCanPassWithoutLogs(t *testing.T) {
	input := controller("east").with(controller("west"), files{
		"east-members.txt": members("east leader", "west nonvoter"), "west-members.txt": members(),
	})
	result, err := preflight.Run(analyze(t, input.write(t)), "")
	if err != nil || result.Joiner != "west" || result.Count(diagnosis.CheckOK) != len(result.Checks) {
		t.Errorf("got %+v, %v", result, err)
	}
}

func TestPreflight_TwoBootstrappedControllers(t *testing.T) {
	input := controller("east").with(controller("west"), files{
		"east-members.txt": members("east leader"), "west-members.txt": members("west leader"),
	})
	outcome := analyze(t, input.write(t))
	for joiner, want := range map[string]diagnosis.CheckName{"": diagnosis.CheckJoiner,
		"west": diagnosis.CheckUninitialized} {
		result, err := preflight.Run(outcome, joiner)
		if err != nil || !slices.ContainsFunc(result.Checks, func(c diagnosis.Check) bool {
			return c.Name == want && c.State == diagnosis.CheckProblem
		}) {
			t.Errorf("--joiner %q: got %+v, %v", joiner, result, err)
		}
	}
	if _, err := preflight.Run(outcome, "north"); err == nil {
		t.Error("no error for an unknown controller")
	}
}
