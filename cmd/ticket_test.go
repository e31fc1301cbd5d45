package cmd

import (
	"cmp"
	"encoding/json"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"zlog/internal/base/generic"
	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
	"zlog/internal/share/bundle"
	"zlog/internal/share/redact"
)

// maxPostBytes bounds the post for a fixture, with its observations.
const maxPostBytes = 6_000

// ticket is the result of zlog bundle --issue.
type ticket struct {
	archive, mapFile, post string
	files                  map[string]string
}

func newTicket(t *testing.T, args ...string) ticket {
	t.Helper()
	dir := t.TempDir()
	k := ticket{archive: filepath.Join(dir, "t.tar.gz"), mapFile: filepath.Join(dir, "map.json")}
	args = append([]string{"bundle", "--issue", "-o", k.archive, "--map", k.mapFile}, args...)
	if _, errOut, code := zlog(t, "", args...); code != exitOK || strings.Contains(errOut, "Aliases in") {
		t.Fatalf("exit status %d, or a legend without a terminal: %s", code, errOut)
	}
	if _, errOut, code := zlog(t, "", "bundle", "verify", k.archive); code != exitOK {
		t.Errorf("verify: %s", errOut)
	}
	if info, err := os.Stat(k.archive); err != nil || info.Mode().Perm() != 0o600 {
		t.Errorf("the archive is not private: %v, %v", info, err)
	}
	post, err := os.ReadFile(bundle.IssueFile(k.archive))
	must(t, err)
	data, err := os.ReadFile(k.archive)
	must(t, err)
	k.post = string(post)
	k.files = untar(t, data)
	return k
}

// readerView returns the incidents, times, counts and impact that zlog diagnose and zlog dial report for path, with
// the aliases restored.
func readerView(t *testing.T, path string, aliases []redact.Entry) string {
	t.Helper()
	names := func(list ...string) []string {
		list = generic.Map(list, func(s string) string { return redact.Restore(s, aliases).Text })
		return slices.Sorted(slices.Values(list))
	}
	var r diagnosis.Result
	out, _, _ := zlog(t, "", "diagnose", "-o", "json", path)
	must(t, json.Unmarshal([]byte(out), &r))
	lines := []string{string(r.Verdict)}
	for _, d := range r.Diagnoses {
		impact := cmp.Or(d.Impact, &diagnosis.Impact{})
		tallies := generic.Map(impact.Dials, func(x diagnosis.DialTally) string { return fmt.Sprint(x) })
		lines = append(lines, fmt.Sprint([]any{
			d.ID, d.Fault, d.Role, d.Severity, d.Confidence, d.Status, names(d.Nodes...), names(d.Place...),
			d.From, d.Until, d.First, d.Last, d.Count, len(d.Occurrences), len(d.Changes),
			names(impact.Services...), names(impact.Clients...), impact.Operations, impact.Redundant, names(tallies...),
		}))
	}
	var dials struct{ Services []diagnosis.DialSummary }
	out, _, _ = zlog(t, "", "dial", "-o", "json", path)
	must(t, json.Unmarshal([]byte(out), &dials))
	services := generic.Map(dials.Services, func(s diagnosis.DialSummary) string { return fmt.Sprint(s) })
	return strings.Join(append(lines, names(services...)...), "\n")
}

func TestTicket_RecipientSeesWhatSenderSaw(t *testing.T) {
	t.Parallel()
	skipIfShort(t)

	dirs := fixtureDirs(t)
	for _, kind := range []string{"networks", "dial", "tunnelers"} {
		more, err := filepath.Glob("../testdata/" + kind + "/*")
		must(t, err)
		dirs = append(dirs, more...)
	}

	for _, dir := range testscope.Sample(t, dirs, 1) {
		t.Run(filepath.Base(dir), func(t *testing.T) {
			want := readerView(t, dir, nil)
			levels := []string{"standard", "strict"}
			if strings.Contains(dir, "/logs/") { // TestRedact_PreservesDiagnoses has them at level strict
				levels = levels[:1]
			}

			for _, level := range levels {
				k := newTicket(t, dir, "--level", level)
				aliases, err := bundle.ReadMap(k.mapFile)
				must(t, err)
				if got := readerView(t, k.archive, aliases); got != want {
					t.Errorf("%s: the sender saw\n%s\nthe recipient sees\n%s", level, want, got)
				}

				var m diagnosis.Manifest
				must(t, json.Unmarshal([]byte(k.files["ticket/manifest.json"]), &m))
				if m.Logs != "excerpts" {
					t.Errorf("%s: the bundle has the whole logs: %s", level, m.Why)
				}
				if report := k.files["ticket/report.md"]; len(k.post) > maxPostBytes || len(report) > 65_536 {
					t.Errorf("%s: the post has %d bytes, and the report %d", level, len(k.post), len(report))
				}
			}
		})
	}
}

func TestTicket_PostAndChecklistFitTheIncident(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	cases := map[string]struct{ want, unwanted []string }{
		"networks/router-machine-dead": {
			[]string{"**Impact:**", "**Versions:**", "```text\n", "the log from router-", "-u ziti-router"},
			[]string{"Raft", "certificate", "stack dump", "member list", "every node"},
		},
		"networks/bind-policy-deleted": {[]string{"; related ("}, []string{"linked no restart", "member list"}},
		"logs/quorum-loss":             {[]string{"ziti agent cluster list"}, []string{"certificate", "stack dump"}},

		"tunnelers/controller-certificate-expired": {[]string{"-u ziti-controller"}, []string{"member list"}},
		"tunnelers/router-certificates-expired":    {[]string{"openssl x509"}, []string{"member list"}},
	}
	for dir, c := range testscope.SampleMap(t, cases, 1) {
		k := newTicket(t, "../testdata/"+dir)
		text := k.post + k.files["ticket/checklist.md"]
		for _, s := range slices.Concat(c.want, c.unwanted) {
			if want := slices.Contains(c.want, s); strings.Contains(text, s) != want {
				t.Errorf("%s: want contains(%q) = %v in\n%s", dir, s, want, text)
			}
		}
	}
}

func TestTicket_StrictKeepsNamesakesApart(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	f := sharingFixture{files: map[string]string{}}
	for i, owner := range []string{"wombat", "numbat"} {
		data, err := os.ReadFile(fmt.Sprintf("../testdata/logs/two-bootstrapped-join/ctrl%d.log", i+1))
		must(t, err)
		f.files[owner+"/ziti.log"] = string(data)
	}
	f.files["wombat/client.log"] = quietTunnelerLog()
	k := newTicket(t, f.write(t), "--level", "strict")
	for name := range k.files {
		if path.Dir(name) == "ticket/logs" {
			t.Errorf("%s lost its directory", name)
		}
	}
	sharedOutputs{texts: k.files}.checkAbsent(t, []string{"wombat", "numbat"})
}

func TestTicket_MapAmongTheLogsStaysOut(t *testing.T) {
	t.Parallel()
	dir, secrets := secretLog(t)
	mapFile := filepath.Join(dir, "aliases.log")
	newTicket(t, dir, "--map", mapFile)
	inputs := [][]string{{dir}, {dir, "--map", mapFile}, {dir, mapFile}}
	for _, args := range testscope.Sample(t, inputs, 1) {
		for name, text := range newTicket(t, append(args, "--full", "--level", "off")...).files {
			if strings.Contains(name+text, "aliases.log") || strings.Contains(text, `"value": "`+secrets[0]) {
				t.Errorf("%v: %s has the map", args, name)
			}
		}
	}
}

func TestRedact_Restore(t *testing.T) {
	t.Parallel()
	dir := sharingFixture{files: map[string]string{
		"map": `[{"token": "service-3", "class": "service", "value": "wiki"}]`, "reply": "Service-3 is down.\r\n",
	}}.write(t)
	for _, c := range []struct {
		args, out, errOut string
		code              int
	}{
		{"--map DIR/map", "wiki, service-31", "left unchanged: service-31", exitOK},
		{"--map DIR/map DIR/reply", "wiki is down.\n", "", exitOK},
		{"", "", "requires --map", exitError},
		{"--map DIR/lost", "", "no such file; to create it", exitError},
		{"--map DIR/reply", "", "not an alias map", exitError},
		{"--map DIR/map -o DIR", "", "omit -o", exitError},
	} {
		args := generic.Map(strings.Fields("redact --restore "+c.args), strings.NewReplacer("DIR", dir).Replace)
		out, errOut, code := zlog(t, "service-3, service-31", args...)
		if out != c.out || !strings.Contains(errOut, c.errOut) || code != c.code {
			t.Errorf("%s: got %q, %q and exit status %d", c.args, out, errOut, code)
		}
	}
}
