package acceptance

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
	twoKeys := ready.with(files{"west-server.pem": issue(signer(root, "west"), "west", "another key",
		sans("west.quarry.example"), spiffe("spiffe://quarry.example/controller/west")).chain()})
	const key = "key: pki/west.key"
	local := ready.edit("west.yml", "tls:west.quarry.example", "tls:localhost")
	eastLocal := ready.edit("east.yml", "tls:east.quarry.example:6262", "tls:localhost:6363").
		edit("east-members.txt", "east.quarry.example:6262", "localhost:6363").
		edit("east-members.txt", "north.quarry.example:6262", "127.0.0.1:6464")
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
		{"two public keys and one key", twoKeys, diagnosis.CheckCertificates},
		{"one key named twice", twoKeys.edit("west.yml", key, key+"\n  server_"+key), diagnosis.CheckCertificates},
		{"two keys", twoKeys.edit("west.yml", key, key+"\n  server_key: pki/west-server.key"), ""},
		{"two scrubbed keys", twoKeys.edit("west.yml", key, "key: REMOVED\n  server_key: REMOVED"), ""},
		{"advertises localhost", local, diagnosis.CheckReachable},
		{"advertises any address", ready.edit("west.yml", "tls:west.quarry.example", "tls:0.0.0.0"),
			diagnosis.CheckReachable},
		{"members advertise localhost", eastLocal, diagnosis.CheckReachable},
		{"all on one host", eastLocal.with(files{"west.yml": local["west.yml"]}), ""},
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
	list := members("east leader", "west")
	input := controller("east").with(controller("west"), files{"east-members.txt": list, "west-members.txt": list})
	result, err := preflight.Run(analyze(t, input.write(t)), "west")
	if err != nil || result.Count(diagnosis.CheckOK) != len(result.Checks) {
		t.Errorf("got %+v, %v", result, err)
	}
}

// A controller that is listed before it was added has dialed the member, which says nothing about its own port.
func TestPreflight_ListedNonMemberMayBeUnreachable(t *testing.T) {
	list := members("east leader", "west nonvoter")
	for own, want := range map[string]string{members(): diagnosis.CheckUnknown, list: diagnosis.CheckOK} {
		input := controller("east").with(controller("west"), files{"east-members.txt": list, "west-members.txt": own})
		result, err := preflight.Run(analyze(t, input.write(t)), "")
		if err != nil || result.Joiner != "west" {
			t.Fatalf("got %+v, %v; want west to be checked", result, err)
		}

		for _, c := range result.Checks {
			if c.Name == diagnosis.CheckReachable && c.State != want {
				t.Errorf("got %+v, want %s", c, want)
			}
			if c.Name != diagnosis.CheckReachable && want == diagnosis.CheckUnknown && c.State != diagnosis.CheckOK {
				t.Errorf("got %+v, want it to pass", c)
			}
		}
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
