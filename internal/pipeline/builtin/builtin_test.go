package builtin

import (
	"bytes"
	"io/fs"
	"os"
	"strings"
	"testing"
	"testing/fstest"

	"zlog/internal/input/evidence"
	"zlog/rules"
)

func TestCompile_RoundTrip(t *testing.T) {
	fsys := os.DirFS("../../..")
	data, err := Compile(fsys)
	if err != nil {
		t.Fatal(err)
	}
	sum, err := checksum(fsys)
	if err != nil {
		t.Fatal(err)
	}
	set, err := rules.LoadCompiled(string(data), sum, nil, evidence.CheckNames)
	if err != nil {
		t.Fatal(err)
	}
	if !bytes.Equal(set.Compile(sum), data) {
		t.Error("the compiled pack loads as different rules from the YAML")
	}
}

// packWithTitle returns a pack of one signature.
func packWithTitle(title string) fstest.MapFS {
	text := `version: 1
signatures:
  - id: peer-lost
    title: ` + title + `
    category: mesh
    severity: warning
    when: [{msg: the peer is lost}]
    samples: {match: [level=warning msg="the peer is lost"], other: [level=info msg="the peer is back"]}
`
	return fstest.MapFS{"rules.yaml": {Data: []byte("version: 1\n")}, "pack/mesh/peers.yaml": {Data: []byte(text)}}
}

// checkTitle loads a pack from packWithTitle and checks the title of its signature.
func checkTitle(t *testing.T, fsys fs.FS, want string) {
	t.Helper()
	set, err := Load(fsys, nil)
	if err != nil {
		t.Fatal(err)
	}
	if got := set.Signature("peer-lost").Title; got != want {
		t.Errorf("title = %q, want %q", got, want)
	}
}

func TestLoad_CompiledFileIsOnlyACache(t *testing.T) {
	fsys := packWithTitle("Before")
	checkTitle(t, fsys, "Before")
	data, err := Compile(fsys)
	if err != nil {
		t.Fatal(err)
	}
	fsys[CompiledFile] = &fstest.MapFile{Data: data}
	checkTitle(t, fsys, "Before")
	edited := packWithTitle("After")
	edited[CompiledFile] = fsys[CompiledFile]
	checkTitle(t, edited, "After")
}

// BenchmarkLoad measures startup with the compiled pack. Run "go generate" first.
func BenchmarkLoad(b *testing.B) {
	fsys := os.DirFS("../../..")
	b.ReportAllocs()
	for b.Loop() {
		if _, err := Load(fsys, nil); err != nil {
			b.Fatal(err)
		}
	}
}

func TestShared_KeepsUserRulesOutOfLaterLoads(t *testing.T) {
	pack := Shared(packWithTitle("Built in"))
	user := []rules.File{{Name: "mine.yaml", Text: "signatures: [{id: peer-lost, title: Mine}]"}}
	load := func(files []rules.File, title string) *rules.Set {
		set, err := Load(pack, files)
		if err != nil {
			t.Fatal(err)
		}
		if got := set.Signature("peer-lost").Title; got != title {
			t.Errorf("title %q, want %q", got, title)
		}
		return set
	}
	load(user, "Mine")
	plain := load(nil, "Built in")
	load(user, "Mine")
	if load(nil, "Built in") != plain {
		t.Error("the pack was loaded again")
	}
}

func TestLoad_ReportsOverrideThatBreaksBuiltinRule(t *testing.T) {
	pack := packWithTitle("Built in")
	pack["pack/mesh/advice.yaml"] = &fstest.MapFile{Data: []byte(`
actions: [{name: greet, command: echo hello}]
recipes:
  - {id: inner, steps: [{do: Wait.}]}
  - {id: outer, steps: [{do: Greet., command: '@greet'}, {recipe: inner}]}
`)}
	for override, want := range map[string]string{
		"actions: [{name: greet, args: [whom], command: echo}]":             "advice.yaml:5",
		"recipes: [{id: inner, steps: [{recipe: outer}]}]":                  "advice.yaml:5",
		"signatures: [{id: peer-lost, steps: [{do: Go., command: '@go'}]}]": "unknown action @go",
	} {
		_, err := Load(pack, []rules.File{{Name: "mine.yaml", Text: override}})
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got error %v, want one with %q", override, err, want)
		}
	}
	if _, err := Load(pack, nil); err != nil {
		t.Errorf("without overrides: %v", err)
	}
}
