package builtin

import (
	"bytes"
	"os"
	"testing"
	"testing/fstest"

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
	set, err := rules.LoadCompiled(string(data), sum, nil, Facts)
	if err != nil {
		t.Fatal(err)
	}
	if !bytes.Equal(set.Compile(sum), data) {
		t.Error("the compiled pack loads as different rules from the YAML")
	}
}

func TestLoad_CompiledFileIsOnlyACache(t *testing.T) {
	file := func(title string) *fstest.MapFile {
		return &fstest.MapFile{Data: []byte(`version: 1
signatures:
  - id: peer-lost
    title: ` + title + `
    category: mesh
    severity: warning
    when: [{msg: the peer is lost}]
    samples: {match: [level=warning msg="the peer is lost"], other: [level=info msg="the peer is back"]}
`)}
	}
	fsys := fstest.MapFS{"rules.yaml": {Data: []byte("version: 1\n")}, "pack/mesh/peers.yaml": file("Before")}
	check := func(state, want string) {
		t.Helper()
		set, err := Load(fsys, nil)
		if err != nil {
			t.Fatalf("%s: %v", state, err)
		}
		if got := set.Signature("peer-lost").Title; got != want {
			t.Errorf("%s: title = %q, want %q", state, got, want)
		}
	}
	check("missing", "Before")
	data, err := Compile(fsys)
	if err != nil {
		t.Fatal(err)
	}
	fsys[CompiledFile] = &fstest.MapFile{Data: data}
	check("current", "Before")
	fsys["pack/mesh/peers.yaml"] = file("After")
	check("stale", "After")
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
