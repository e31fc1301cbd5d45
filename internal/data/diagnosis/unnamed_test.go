package diagnosis_test

import (
	"cmp"
	"maps"
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
)

func unnamed(name string, kind diagnosis.Kind, source string) diagnosis.Node {
	return diagnosis.Node{Name: name + diagnosis.NameMark, Kind: kind, Sources: []string{source}, Unnamed: true}
}

// marked returns text with the mark in place of each †.
func marked(text string) string { return strings.ReplaceAll(text, "†", diagnosis.NameMark) }

func TestSaysRole(t *testing.T) {
	for _, c := range []struct {
		name string
		kind diagnosis.Kind
		want bool
	}{
		{"ctrl1", diagnosis.Controller, true},
		{"er-east", diagnosis.Router, true},
		{"er-east", diagnosis.UnknownKind, true},
		{"dev-laptop", diagnosis.Tunneler, true},
		{"web-6c9f7d5b8-4xk2p", diagnosis.Tunneler, true},
		{"router", diagnosis.Controller, false},
		{"journalctl", diagnosis.Controller, false},
		{"server", diagnosis.Router, false},
		{"ziti", diagnosis.Router, false},
	} {
		if got := diagnosis.SaysRole(c.name, c.kind); got != c.want {
			t.Errorf("%s as a %s: got %t", c.name, c.kind, got)
		}
	}
}

func TestDisplayNames_Unnamed(t *testing.T) {
	type nodes = []diagnosis.Node
	type names = map[string]string
	const router = diagnosis.Router
	stated := unnamed("identity", diagnosis.Tunneler, "a.log")
	stated.DisplayName = "anna"

	for _, c := range []struct {
		nodes nodes
		want  names
	}{
		{nodes{unnamed("out", router, "logs/out.txt")}, names{"out": "out.txt"}},
		{nodes{unnamed("messages", router, "/var/log/messages")}, names{"messages": "file messages"}},
		{nodes{unnamed("out-part2", router, "out.txt")}, names{"out-part2": "out.txt (part 2)"}},
		{
			nodes{unnamed("a/out", router, "x/a/out.txt"), unnamed("b/out", router, "x/b/out.txt")},
			names{"a/out": "a/out.txt", "b/out": "b/out.txt"},
		},
		{nodes{stated}, names{"identity": "anna"}},
		{nodes{stated, loggedIn("anna", "", "b.log")}, names{"identity": "a.log"}},
		{nodes{loggedIn("client", "client", "today.txt")}, names{"client": "today.txt"}},
	} {
		if got := (&diagnosis.Result{Nodes: c.nodes}).DisplayNames(); !maps.Equal(got, c.want) {
			t.Errorf("got %v, want %v", got, c.want)
		}
	}
}

func TestForPeople_UnnamedNodes(t *testing.T) {
	r := &diagnosis.Result{Nodes: []diagnosis.Node{loggedIn("er1", "", "er1.log")}}
	for _, name := range []string{"before", "last", "2", "share", "restart", "pod2", "quorum"} {
		r.Nodes = append(r.Nodes, unnamed(name, diagnosis.Router, name+".txt"))
	}

	for text, want := range map[string]string{
		"before† lost its links.":                     "The router in before.txt lost its links.",
		"†Router †last†† cannot listen":               "The router in last.txt cannot listen",
		"Confirm that share† connects.":               "Confirm that the router in share.txt connects.",
		"Dials through †edge router †pod2†† fail.":    "Dials through the edge router in pod2.txt fail.",
		"The log of 2† has none of them.":             "The log of the router in 2.txt has none of them.",
		"Routers er1 and before†† are offline.":       "Routers er1 and before.txt are offline.",
		"Links from er1 and last† to it failed.":      "Links from er1 and the router in last.txt to it failed.",
		"The log from before† before 10:40.":          "The log from the router in before.txt before 10:40.",
		"†SDK application †last†† failed.":            "The SDK application in last.txt failed.",
		"It joined last††'s cluster.":                 "It joined last.txt's cluster.",
		"Read last†.log, or run `zlog --node last†`.": "Read last.log, or run `zlog --node last`.",
		"It failed on er1, last at 10:40.":            "",
		"The cluster lost quorum.":                    "",
		"Back it up before you restart.":              "",
		"Only 2 of 3 voters are up.":                  "",
		"If that share is stale, delete it.":          "",
		"Edit the file, and restart.":                 "",
		"Service pod2 has no terminators":             "",
	} {
		want = cmp.Or(want, text)
		if got := diagnosis.ForPeople(r, diagnosis.Diagnosis{Summary: marked(text)}).Summary; got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}

	step := diagnosis.ForPeople(r, diagnosis.Step{Machine: marked("last†, as root")})
	if step.Machine != "the router in last.txt, as root" {
		t.Errorf("the step is run on %q", step.Machine)
	}
	if got := diagnosis.InSentence(r.ForPeople().Nodes, "last.txt"); got != "the router in last.txt" {
		t.Errorf("a view calls it %q", got)
	}
}
