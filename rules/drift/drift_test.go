package drift

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"zlog/rules"
	"zlog/rules/ruletest"
)

// files maps the names of source files to their content.
type files map[string]string

func writeFiles(t *testing.T, tree files) string {
	t.Helper()
	dir := t.TempDir()
	for name, text := range tree {
		name = filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(name), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

func readFiles(t *testing.T, tree files) *Tree {
	t.Helper()
	if tree == nil {
		return nil
	}
	read, err := ReadTree([]string{writeFiles(t, tree)}, func(err error) { t.Error(err) })
	if err != nil {
		t.Fatal(err)
	}
	return read
}

// check compares source with one signature per entry of signatures, which are named s1, s2 and so on.
func check(t *testing.T, source, previous files, signatures ...string) *Report {
	t.Helper()
	text := "reasons: [{id: refused, summary: refused, owner: target, meaning: Closed., texts: [connection refused]}]\nsignatures:\n"
	for i, s := range signatures {
		text += fmt.Sprintf("  - {id: s%d, title: T, severity: error, %s}\n", i+1, s)
	}
	set, err := rules.Load([]rules.File{{Name: "a.yaml", Text: text}}, nil)
	if err != nil {
		t.Fatal(err)
	}
	return Check(set, readFiles(t, source), readFiles(t, previous), ruletest.NewParseFunc(t.Context(), nil))
}

func wantTexts(t *testing.T, r *Report, want ...string) {
	t.Helper()
	var got []string
	for _, x := range r.Texts {
		line := fmt.Sprintf("%s %s", x.Signature, x.State)
		for _, p := range x.Places {
			line += " " + p.String()
		}
		if x.Previous != nil {
			line += " was " + x.Previous.String()
		}
		got = append(got, line)
	}
	wantLines(t, got, want)
}

func wantUnknown(t *testing.T, r *Report, messages int, want ...string) {
	t.Helper()
	var got []string
	for _, u := range r.Unknown {
		got = append(got, fmt.Sprintf("%s %s %v", u.Level, u.Text, u.Places))
	}
	wantLines(t, got, want)
	if r.Messages != messages {
		t.Errorf("counted %d messages, want %d", r.Messages, messages)
	}
}

func wantLines(t *testing.T, got, want []string) {
	t.Helper()
	if g, w := strings.Join(got, "\n"), strings.Join(want, "\n"); g != w {
		t.Errorf("got:\n%s\nwant:\n%s", g, w)
	}
}

func TestCheck_FindsTextsInGo(t *testing.T) {
	r := check(t, files{
		"x/a.go": `package x
const a = "the peer has gone away"
var b = "one text " + "made of two"
func (d *Door[T]) open(id string) {
	fmt.Errorf("unable to reach peer %s at the %v", id, 1)
	log("index %d is behind the leader")
	log("door " + id + " has no handle")
	errors.Wrap(errors.New("hinge is rusty"), "cannot swing")
	strings.Contains(id, "text of another program")
	// only in a comment
}`,
		"x/b.go": "package x\nvar again = `peer has gone away`\n",
	}, nil,
		`when: [{msg: peer has gone away}]`,
		`texts: [one text made of two]`,
		`when: [{error: unable to reach peer ctrl2 at the door}]`,
		`when: [{msg: {regex: 'index \d+ is behind the leader'}, hint: is behind the leader}]`,
		`texts: ['door %s has no handle']`,
		`texts: ['cannot swing: hinge is rusty']`,
		`texts: [text of another program, only in a comment]`,
		`when: [{func: 'x.(*Door[...]).open'}, {file: x/b.go, hint: some hint}]`,
	)
	wantTexts(t, r, "s1 found x/a.go:2 x/b.go:2", "s2 found x/a.go:3", "s3 form x/a.go:5", "s4 found x/a.go:6",
		"s5 found x/a.go:7", "s6 form x/a.go:8", "s7 outside", "s7 outside", "s8 found x/a.go:4", "s8 found x/b.go:1")
}

func TestCheck_FindsTextsInCScriptsAndCharts(t *testing.T) {
	r := check(t, files{
		"log.h": `#define DOOR_LOG(lvl, fmt, ...) \
	ZITI_LOG(lvl, "door[%u] " fmt, door->id, ##__VA_ARGS__)`,
		"door.c": `/* "only in a comment" */ char quote = '"';
void f() {
	DOOR_LOG(DEBUG, "opened %" PRIu64 " times by " // why
		"%.*s in %zd s", n, len, who, s);
	puts("can\'t reach http://door");
}`,
		"dist/start.bash":            "# only in a comment\necho \"ERROR: key ${KEY:-a} of $NAME is bent\" >&2",
		"chart/templates/check.yaml": `{{ fail "a door needs a frame" }} echo {{ .Values.door }} is ajar again`,
		"chart/values.yaml":          "note: only in a comment",
	}, nil,
		`texts: ['door[%s] opened %s times by %s in %s s', "can't reach http://door"]`,
		`texts: ['ERROR: key %s of %s is bent', a door needs a frame, '%s is ajar again', only in a comment]`,
	)
	wantTexts(t, r, "s1 found door.c:3", "s1 found door.c:5", "s2 found dist/start.bash:2",
		"s2 found chart/templates/check.yaml:1", "s2 found chart/templates/check.yaml:1", "s2 outside")
}

func TestCheck_IgnoresTestsAndExamples(t *testing.T) {
	source := files{"attest/latest.go": "package a\nconst a = `the door is open`"}
	for _, name := range []string{"a_test.go", "testing.go", "zititest/a.go", "tests/a.go", "x/testdata/a.go", "example/a.go", "sample-host/a.go", ".github/a.go"} {
		source[name] = "package a\nfunc f() { log.Error(`the door is closed`) }"
	}
	r := check(t, source, nil, `texts: [the door is open, the door is closed]`)
	wantTexts(t, r, "s1 found attest/latest.go:2", "s1 outside")
	wantUnknown(t, r, 0)
}

func TestCheck_OneTreeReportsOnlyItsOwnTextsAsGone(t *testing.T) {
	sample := func(file, msg string) string {
		return fmt.Sprintf(`samples: {match: ['{"file":%q,"level":"error","msg":%q}']}`, file, msg)
	}
	const own = "example.com/site/doors/v2/a.go:1"
	r := check(t, files{
		"go.mod":     "module example.com/site/doors/v2\n",
		"a.go":       "package a\nconst a = `unable to store the card: %v`",
		"lib/lock.c": "",
	}, nil,
		`texts: [nobody writes this, no sample shows this], `+sample(own, "nobody writes this"),
		`when: [{msg: a library wrote this}], `+sample("example.com/site/lib@v1.7.1/a.go:1", "a library wrote this"),
		`when: [{msg: no space left on device}], `+sample(own, "unable to store the card: no space left on device"),
		`versions: <2.0, texts: [an old version wrote this], `+sample(own, "an old version wrote this"),
		`texts: [{text: lock jammed, file: lib/lock.c}, {text: bell jammed, file: bell.c}]`,
		`texts: [the lock is frozen], samples: {match: ['(1)[  0.100]   ERROR ziti-sdk:lock.c:1 f() the lock is frozen']}`,
	)
	wantTexts(t, r, "s1 gone", "s1 outside", "s2 outside", "s3 outside", "s4 outside", "s5 gone", "s5 outside", "s6 gone")
}

func TestCheck_TwoTreesReportTextsThatDisappeared(t *testing.T) {
	r := check(t, files{"new.go": `package a
const a = "moved to another file"
const b = "unable to unlock the %s"
const c = "split into parts: %w"
const d = "the second part"`,
	}, files{"old.go": `package a
const a = "moved to another file"
const b = "unable to unlock the door"
const c = "split into parts: the second part"
const d = "badge %s has expired today"
const e = "error creating %v in the very large building"
const f = "bell failed: connection refused"`,
	},
		`texts: [moved to another file]`,
		`texts: [unable to unlock the door]`,
		`texts: ['split into parts: the second part']`,
		`texts: [badge 47 has expired today]`,
		`texts: [error creating share, connection refused, bell, in neither of the releases]`,
	)
	wantTexts(t, r, "s1 found new.go:2", "s2 gone was old.go:3", "s3 form new.go:4 new.go:5", "s4 gone was old.go:5",
		"s5 outside", "s5 outside", "s5 outside", "s5 outside")
}

func TestCheck_ListsUnknownWarningsAndErrors(t *testing.T) {
	r := check(t, files{
		"a.go": `package a
func f(id string) error {
	log.WithError(err).Errorf("door %v is known to a rule", id)
	log.WithField("door", id).Warn("door " + id + " squeaks")
	log.Warningf("door %d squeaks", 1)
	msg := fmt.Sprintf("hinge %q broke", id)
	logging.Fatal(ctx, msg, "key", 1)
	log.Info("only informational")
	log.Errorf("%s: %v", id, err)
	http.Error(w, "a response, not a log line", 500)
	return fmt.Errorf("returned, not logged")
}
func g(msg string) { log.Error(msg) }`,
		"b.c": `#define BELL_LOG(lvl, fmt, ...) ZITI_LOG(lvl, "bell[%d] " fmt, id, ##__VA_ARGS__)
void f() {
	BELL_LOG(WARN, "rang %" PRIu64 " times", count(a, b));
	UM_LOG(ERR, "door %s is known to a rule", id);
	ZITI_LOG(ERROR, "volume is at 100%%");
	ZITI_LOG(INFO, "only informational");
}`,
	}, nil, `texts: ['door %s is known to a rule']`)
	wantUnknown(t, r, 5, "warning door %s squeaks [a.go:4 a.go:5]", `fatal hinge "%s" broke [a.go:7]`,
		"warning bell[%s] rang %s times [b.c:3]", "error volume is at 100% [b.c:5]")
}

func TestCheck_MatchesQuotedValues(t *testing.T) {
	r := check(t, files{"a.go": `package a
func f() {
	log.Errorf("door %q is stuck", id)
	log.Errorf("hinge %-8q is stuck", id)
	log.Errorf("latch %q is stuck", id)
}`,
	}, nil, `texts: ['door "%s" is stuck', 'hinge "%s" is stuck', 'latch %s is stuck']`)
	wantUnknown(t, r, 3)
}

func TestCheck_TwoTreesListOnlyNewlyUnknownMessages(t *testing.T) {
	r := check(t, files{"new.go": `package a
func f() {
	log.Errorf("unknown in both: %v", 1)
	log.Error("new and known to a rule")
	log.Error("new and without a rule")
	log.Error("lock jammed")
	log.Warn("used to be informational")
}`,
	}, files{"old.go": `package a
func f() {
	log.Errorf("unknown in both: %d", 1)
	log.Error("lock jammed")
	log.Info("used to be informational")
}`,
	}, `texts: [new and known to a rule, {text: lock jammed, file: old.go}]`)
	wantUnknown(t, r, 4, "error new and without a rule [new.go:5]", "error lock jammed [new.go:6]",
		"warning used to be informational [new.go:7]")
}

func TestReadTree_RejectsBadInput(t *testing.T) {
	good := writeFiles(t, files{"a.go": "package a"})
	for dir, want := range map[string]string{
		filepath.Join(good, "missing"): "missing",
		filepath.Join(good, "a.go"):    "is not a directory",
		writeFiles(t, files{"go.mod": "module a", "README.md": "", "a_test.go": "package a"}): "no Go, C, shell or Helm source in",
	} {
		if _, err := ReadTree([]string{good, dir}, nil); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("ReadTree(%s) = %v, want an error with %q", dir, err, want)
		}
	}
}

func TestReadTree_SurvivesMalformedSource(t *testing.T) {
	dir := writeFiles(t, files{
		"a.go": "not go",
		"b.go": "package a\nconst a = `before the error`\nfunc (",
		"c.c":  "#define A_LOG(\n#define B_LOG(a, b) C_LOG(\nZITI_LOG(WARN, \"unterminated /* (",
		"d.h":  "#define A_LOG() B_LOG()\nA_LOG(",
	})
	warnings := 0
	tree, err := ReadTree([]string{dir}, func(error) { warnings++ })
	if err != nil || warnings != 2 {
		t.Fatalf("got %v and %d warnings, want no error and 2 warnings", err, warnings)
	}
	if o := tree.search([]Text{{parts: []string{"before the error"}}}); !o[0].whole {
		t.Error("the text before the syntax error was not found")
	}
}
