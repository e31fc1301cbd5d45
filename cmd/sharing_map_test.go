package cmd

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"zlog/internal/share/bundle"
	"zlog/internal/share/redact"
)

// writerFunc is an io.Writer that calls a function.
type writerFunc func([]byte)

func (f writerFunc) Write(p []byte) (int, error) {
	f(p)
	return len(p), nil
}

func logWithHost(t *testing.T, host string) string {
	name := filepath.Join(t.TempDir(), "ctrl1.log")
	line := `{"host":"` + host + `","level":"error","msg":"failed","time":"2026-11-22T19:22:42.208Z"}` + "\n"
	must(t, os.WriteFile(name, []byte(line), 0o600))
	return name
}

func TestMap_SecondCommandWaits(t *testing.T) {
	t.Parallel()
	for _, args := range [][]string{{"redact", "-o", "-"}, {"report", "-o", "json"}, {"bundle", "-o", "-"}} {
		dir := t.TempDir()
		name := filepath.Join(dir, "map.json")
		lock, err := bundle.LockMap(t.Context(), name, func() {})
		must(t, err)
		first, err := redact.New(redact.Standard)
		must(t, err)
		first.RedactText("payroll.kappa.example")
		finishFirst := writerFunc(func(message []byte) {
			if strings.Contains(string(message), "waiting") {
				if err := lock.Write(first); err != nil {
					t.Error(err)
				}
				lock.Unlock()
			}
		})
		args = append(args, "--map", name, logWithHost(t, "wiki.kappa.example"))
		Main(args, nil, writerFunc(func([]byte) {}), finishFirst, builtinPack)
		got, _, _ := zlog(t, "host-1 host-2", "redact", "--restore", "--map", name)
		if left, _ := os.ReadDir(dir); got != "payroll.kappa.example wiki.kappa.example" || len(left) != 1 {
			t.Errorf("%s: restored %q, and left %v", args[0], got, left)
		}
	}
}

func TestMap_ChangeWithoutLockIsNotOverwritten(t *testing.T) {
	t.Parallel()
	name := filepath.Join(t.TempDir(), "map.json")
	change := writerFunc(func([]byte) { _ = os.WriteFile(name, []byte("[]"), 0o600) })
	var errOut strings.Builder
	args := []string{"redact", "-o", "-", "--map", name, logWithHost(t, "wiki.kappa.example")}
	if code := Main(args, nil, change, &errOut, builtinPack); code != exitError ||
		!strings.Contains(errOut.String(), "changed the map") {
		t.Errorf("exit status %d: %s", code, &errOut)
	}
}

func TestMap_NoOutputIfUnwritable(t *testing.T) {
	t.Parallel()
	for command, output := range map[string]string{"redact": "copies", "report": "a.html", "bundle": "a.tar.gz"} {
		dir := t.TempDir()
		_, errOut, code := zlog(t, "", command, logWithHost(t, "wiki.kappa.example"),
			"-o", filepath.Join(dir, output), "--map", filepath.Join(dir, "missing", "map.json"))
		if left, _ := os.ReadDir(dir); code != exitError || len(left) > 0 {
			t.Errorf("%s: exit status %d, left %v: %s", command, code, left, errOut)
		}
	}
}

func TestRedact_RemovesPartialCopiesOfKilledRun(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	for _, name := range []string{".zlog-partial-0", ".zlog-partial-7", ".zlog-lock"} {
		must(t, os.WriteFile(filepath.Join(dir, name), nil, 0o600))
	}
	_, errOut, code := zlog(t, "", "redact", logWithHost(t, "wiki.kappa.example"), "-o", dir)
	if left, _ := os.ReadDir(dir); code != exitOK || len(left) != 2 { // the copy and its index
		t.Errorf("exit status %d, left %v: %s", code, left, errOut)
	}
}

func TestMap_NoOutputReplacesIt(t *testing.T) {
	t.Parallel()
	log, dir := logWithHost(t, "wiki.kappa.example"), t.TempDir()
	in := func(name string) string { return filepath.Join(dir, name) }
	if _, errOut, code := zlog(t, "", "report", log, "-o", in("a.md"), "--map", in("map.json")); code != exitOK {
		t.Fatal(errOut)
	}
	before, err := os.ReadFile(in("map.json"))
	must(t, err)
	must(t, os.Symlink("new.json", in("link.json")))

	for _, args := range [][]string{
		{"report", "-o", in("map.json"), "--map", in("map.json")},
		{"diagnose", "-o", in("map.json")},
		{"report", "-o", in("link.json"), "--map", in("new.json")},
		{"bundle", "-o", in("new.tar.gz"), "--map", dir + "/./new.tar.gz"},
		{"bundle", "-o", in("new.tar.gz"), "--issue", "--map", in("new.md")},
		{"redact", "-o", dir, "--map", in("ctrl1.log")},
	} {
		_, errOut, code := zlog(t, "", append(args, log)...)
		after, _ := os.ReadFile(in("map.json"))
		files, _ := os.ReadDir(dir)
		if code != exitError || !strings.Contains(errOut, "overwrite the alias map") || !bytes.Equal(after, before) || len(files) != 3 {
			t.Errorf("%q: exit status %d, files %v: %s", args, code, files, errOut)
		}
	}

	if _, errOut, code := zlog(t, "", "report", log, "-o", in("a.md"), "--map", in("map.json")); code != exitOK {
		t.Errorf("the map cannot be continued: %s", errOut)
	}
}
