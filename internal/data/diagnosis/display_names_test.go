package diagnosis_test

import (
	"maps"
	"testing"

	"zlog/internal/data/diagnosis"
)

const chartID = "hub-ctrl-plane-client-identity"

func loggedIn(name, id, source string) diagnosis.Node {
	return diagnosis.Node{Name: name, ID: id, Sources: []string{source}}
}

func TestDisplayNames(t *testing.T) {
	type nodes = []diagnosis.Node
	type names = map[string]string
	const pod, otherPod = "edge-6c9f7d5b8-4xk2p", "edge-6c9f7d5b8-9qm7z"
	for _, c := range []struct {
		name  string
		nodes nodes
		want  names
	}{
		{"the chart's ID", nodes{loggedIn(chartID, chartID, "a.log")}, names{chartID: "hub"}},
		{"a pod", nodes{loggedIn(pod, "", "a.log")}, names{pod: "edge"}},
		{"two pods of one deployment", nodes{loggedIn(pod, "", "a.log"), loggedIn(otherPod, "", "b.log")}, nil},
		{"the name is taken", nodes{loggedIn(pod, "", "a.log"), loggedIn("edge", "", "b.log")}, nil},
		{"a container", nodes{loggedIn("ziti-ziti-router-1", "", "-")}, names{"ziti-ziti-router-1": "ziti-router"}},
		{"a chosen name", nodes{loggedIn("ziti-router-1", "", "a.log")}, nil},
		{"namesakes", nodes{loggedIn("ziti-router-1 (er2.log)", "", "er2.log")}, names{"ziti-router-1 (er2.log)": "er2"}},
		{"a certificate's name", nodes{loggedIn("client", "client", "logs/ctrl.log")}, names{"client": "ctrl"}},
		{"a misleading file", nodes{loggedIn("client", "client", "router.log")}, names{"client": "the controller"}},
		{"without a file", nodes{loggedIn("client", "client", "-")}, names{"client": "the controller"}},
		{"a client's file", nodes{loggedIn("client", "", "client.log")}, nil},
		{"a cluster member", nodes{{Name: "client", ID: "client", Address: "tls:a:1280"}}, nil},
		{"a terminal", nodes{unnamed("terminal", "", "terminal.txt")}, names{"terminal": "terminal.txt"}},
	} {
		if got := (&diagnosis.Result{Nodes: c.nodes}).DisplayNames(); !maps.Equal(got, c.want) {
			t.Errorf("%s: got %v, want %v", c.name, got, c.want)
		}
	}
}

func TestForPeople_Sentences(t *testing.T) {
	r := &diagnosis.Result{Nodes: []diagnosis.Node{loggedIn(chartID, chartID, "a.log"), loggedIn(marked("client†"), "client", "-")}}
	for text, want := range map[string]string{
		chartID + "'s disk is full.":              "hub's disk is full.",
		"Read " + chartID + ".log.":               "",
		"It has the ID " + chartID + ".":          "",
		`It logged "` + chartID + `".`:            "",
		"†Controller †client†† is out of memory.": "The controller is out of memory.",
		"Dials to client† failed.":                "Dials to the controller failed.",
		"The client cannot authenticate.":         "",
		"Check the SANs of client certificates":   "",
	} {
		if want == "" {
			want = text
		}
		if got := diagnosis.ForPeople(r, diagnosis.Diagnosis{Summary: marked(text)}).Summary; got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestForPeople_KeepsCommandsAndKeys(t *testing.T) {
	r := &diagnosis.Result{
		Nodes: []diagnosis.Node{loggedIn(chartID, chartID, "a.log")},
		Diagnoses: []diagnosis.Diagnosis{{
			Headline: chartID + " stopped", Nodes: []string{chartID}, Remediation: []diagnosis.Step{{Command: chartID}},
		}},
	}

	if d := r.ForPeople().Diagnoses[0]; d.Nodes[0] != "hub" || d.Remediation[0].Command != chartID {
		t.Errorf("for people: %+v", d)
	}
	keyed := r.WithDisplayText()
	if d := keyed.Diagnoses[0]; d.Headline != "hub stopped" || d.Nodes[0] != chartID || keyed.Nodes[0].DisplayName != "hub" {
		t.Errorf("for programs: %+v", keyed)
	}
	if r.Diagnoses[0].Headline != chartID+" stopped" || r.Nodes[0].DisplayName != "" {
		t.Errorf("the original changed: %+v", r)
	}
}

func TestDisplayNames_LeaveAMemberItsName(t *testing.T) {
	west := unnamed("west", diagnosis.Controller, "west.log")
	r := &diagnosis.Result{
		Nodes:       []diagnosis.Node{west},
		Sources:     []diagnosis.Source{{Name: "west.log", Streams: []diagnosis.Stream{{Host: "c1", Kind: diagnosis.Controller}}}},
		Memberships: []diagnosis.Membership{{Table: diagnosis.MemberTable{Members: []diagnosis.Member{{Name: "west"}, {Name: "c1"}}}}},
	}
	if got := r.DisplayNames().Of("west"); got == "c1" {
		t.Errorf("the writer of west.log is called %s, like the member without a log", got)
	}
}

func TestDeploymentOf(t *testing.T) {
	t.Parallel()
	for name, want := range map[string]string{
		"ziti-router-6c9f7d5b8-4xk2p": "ziti-router",
		"wiki-789b5f1c7-abv7f":        "wiki",
		"wiki-backup-agent":           "",
		"tunnel-2026112209-paris":     "",
	} {
		if got := diagnosis.DeploymentOf(name); got != want {
			t.Errorf("DeploymentOf(%q) = %q, want %q", name, got, want)
		}
	}
}
