package diagnosis

import (
	"flag"
	"go/scanner"
	"go/token"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"go.yaml.in/yaml/v3"
)

var updateWording = flag.Bool("update", false, "rewrite own_wording.txt")

func textsInYAML(n *yaml.Node) (texts []string) {
	for i, child := range n.Content {
		if n.Kind != yaml.MappingNode || i%2 == 1 && !strings.HasPrefix(n.Content[i-1].Value, "example") {
			texts = append(texts, textsInYAML(child)...)
		}
	}
	return append(texts, n.Value)
}

// textsInGo returns the string literals in some source, and joins those that are only added.
func textsInGo(source []byte) (texts []string) {
	var s scanner.Scanner
	s.Init(token.NewFileSet().AddFile("", -1, len(source)), source, nil, 0)
	text := ""
	for {
		_, tok, literal := s.Scan()
		if tok == token.STRING {
			part, _ := strconv.Unquote(literal)
			text += part
		} else if tok != token.ADD && text != "" {
			texts, text = append(texts, text), ""
		}
		if tok == token.EOF {
			return texts
		}
	}
}

// ownTexts returns the texts of the pack, and those of the code that writes sentences.
func ownTexts(t *testing.T) (texts []string) {
	t.Helper()
	root := os.DirFS("../../..")
	read := func(name string, _ fs.DirEntry, err error) error {
		ext := filepath.Ext(name)
		if err != nil || ext != ".go" && ext != ".yaml" || strings.Contains(name, "_test.") || strings.Contains(name, "testdata") {
			return err
		}
		data, err := fs.ReadFile(root, name)
		if ext == ".go" {
			texts = append(texts, textsInGo(data)...)
		} else if err == nil {
			var document yaml.Node
			err = yaml.Unmarshal(data, &document)
			texts = append(texts, textsInYAML(&document)...)
		}
		return err
	}
	for _, dir := range []string{"pack", "rules", "internal/model", "internal/pipeline", "internal/report"} {
		if err := fs.WalkDir(root, dir, read); err != nil {
			t.Fatal(err)
		}
	}
	return texts
}

// Whatever a file is called, no word in zlog's own texts may be taken for its node.
func TestOwnWording(t *testing.T) {
	if testing.Short() {
		t.Skip("it tries every word of the pack")
	}
	placeholder, word := regexp.MustCompile(`\{[^{}]*\}|%[sdv]`), regexp.MustCompile(`\b[A-Za-z]{2,}\b`)
	isNode := func(name string) bool { return name == "er1" }

	phrases, tried := map[string]bool{}, map[string]bool{}
	for _, text := range slices.Compact(slices.Sorted(slices.Values(ownTexts(t)))) {
		if !strings.Contains(text, " ") {
			continue
		}
		text = "1; " + placeholder.ReplaceAllString(strings.Join(strings.Fields(text), " "), "er1") // it may be a clause
		for _, at := range word.FindAllStringIndex(text, -1) {
			o := nameInText{
				before: text[max(0, at[0]-24):at[0]], name: text[at[0]:at[1]], after: text[at[1]:min(len(text), at[1]+20)],
			}
			key := o.before + o.name + "|" + o.after
			phrase := o.between(o.neighbors())
			if tried[key] || phrases[phrase] {
				continue
			}
			tried[key] = true
			if o.standsLikeName(isNode) && !o.isJoined() {
				phrases[phrase] = true
			}
		}
	}

	all := slices.Sorted(maps.Keys(phrases))
	if *updateWording {
		if err := os.WriteFile("own_wording.txt", []byte(strings.Join(all, "\n")+"\n"), 0o600); err != nil {
			t.Fatal(err)
		}
		return
	}
	if missing := slices.DeleteFunc(all, func(phrase string) bool { return ownWording()[phrase] }); len(missing) > 0 {
		t.Errorf("a file's name could garble %q; run this test with -update", missing)
	}
}

func TestForPeople_FilesNamedLikeWords(t *testing.T) {
	r := &Result{}
	for _, name := range strings.Fields("connection database widget output logs errors it user service pod2") {
		r.Nodes = append(r.Nodes, Node{Name: name, Kind: Tunneler, Sources: []string{name + ".log"}})
		r.Nodes[len(r.Nodes)-1].MarkUnnamed()
	}

	for _, text := range []string{
		"It cannot reach db: connection refused", "It failed: widget exhausted.", "It stopped, and connection refused is next.",
		"Check the logs for errors.", "Restart it.",
	} {
		if got := ForPeople(r, Diagnosis{Summary: text}).Summary; got != text {
			t.Errorf("%q became %q", text, got)
		}
	}
	for text, want := range map[string]string{
		"Tunneler logs cannot connect":             "The tunneler in logs.log cannot connect",
		"Dials fail, including those from errors.": "Dials fail, including those from the tunneler in errors.log.",
		"Dials fail, including those from it.":     "Dials fail, including those from the tunneler in it.log.",
		"Then, on output, add it.":                 "Then, on the tunneler in output.log, add it.",
		"Confirm that user connects to er1.":       "Confirm that the tunneler in user.log connects to er1.",
		"It gives clients pod2 and service an ID.": "It gives clients pod2.log and service.log an ID.",
	} {
		if got := ForPeople(r, Diagnosis{Summary: text}).Summary; got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
