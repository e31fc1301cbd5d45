package cmd

import (
	"bytes"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"zlog/internal/base/testscope"
)

// The cases combine every way to name an input with every way to name an output, including links and standard streams.
func TestOutput_NeverOverwritesALog(t *testing.T) {
	skipIfShort(t)

	line := `{"file":"x.go:1","func":"x","level":"error","msg":"x","error":"write /x: no space left on device","time":"2026-11-22T19:32:11.401Z"}` + "\n"
	made := []string{"ctrl1.log", "ctrl2.log", "other/ctrl1.log", "other/ctrl3.json"}
	setUp := func(t *testing.T) {
		t.Chdir(t.TempDir())
		for i, name := range made {
			if err := errors.Join(os.MkdirAll(filepath.Dir(name), 0o755), os.WriteFile(name, []byte(strings.Repeat(line, i+1)), 0o600)); err != nil {
				t.Fatal(err)
			}
		}
		if err := errors.Join(os.Symlink("ctrl1.log", "soft.log"), os.Link("ctrl1.log", "hard.log"), os.Symlink("other", "folder")); err != nil {
			t.Skip(err)
		}
	}

	whole := func() string {
		all := ""
		for _, name := range append([]string{"soft.log", "hard.log"}, made...) {
			data, err := os.ReadFile(name)
			if err != nil {
				return err.Error()
			}
			all += name + " " + string(data)
		}
		return all
	}

	reads := []string{"ctrl1.log", "./other/../ctrl1.log", "soft.log", "hard.log", ".", "*.log", "folder", "ctrl2.log", "-"}
	writes := []string{"ctrl1.log", "other/../ctrl1.log", "soft.log", "hard.log", "folder/ctrl1.log", "other/ctrl3.json"}
	commands := []string{"diagnose IN -o text=OUT", "diagnose --follow IN -o text=OUT", "diagnose --follow IN --resume OUT", "report IN -o html=OUT", "report IN -o html=x.html --map OUT",
		"bundle IN -o OUT", "bundle IN -o t.tgz --map OUT", "redact IN -o new --map OUT", "redact IN -o .", "redact IN -o folder", "timeline IN -o svg=OUT", "rules export --to logql raft-append-rejected -o OUT"}

	for _, command := range testscope.Sample(t, commands, 3) {
		t.Run(command, func(t *testing.T) {
			setUp(t)
			before := whole()
			inputs := testscope.Sample(t, reads, 1)
			if strings.Contains(command, "--follow") {
				inputs = []string{"-"} // with a file, it would run until interrupted, and the guard runs before it starts
			}

			for _, in := range inputs {
				for _, out := range writes {
					args := strings.Fields(strings.NewReplacer("IN", in, "OUT", out).Replace(command))
					var said bytes.Buffer
					code := Main(args, strings.NewReader(line), io.Discard, &said, builtinPack)
					if after := whole(); after != before {
						t.Fatalf("%s: a log has changed: exit code %d: %s", args, code, said.String())
					}
					if strings.Contains(command, "OUT") && (code != exitError || !strings.Contains(said.String(), "write to a")) {
						t.Errorf("%s: exit code %d: %s", args, code, said.String())
					}
				}
			}

			if left, _ := filepath.Glob(".zlog-[0-9]*"); len(left) > 0 {
				t.Errorf("left behind: %v", left)
			}
		})
	}

	for _, command := range []string{"diagnose IN", "diagnose --follow IN", "report IN -o text=-", "redact IN -o -", "timeline IN", "state IN", "preflight IN", "rules trace disk-full IN", "rules new IN:1"} {
		t.Run(command+" >>", func(t *testing.T) {
			setUp(t)
			before := whole()

			for _, in := range slices.DeleteFunc(slices.Clone(reads), func(in string) bool { return in == "ctrl2.log" || in == "folder" }) {
				if strings.Contains(command, "new") && strings.ContainsAny(in, "-*") || strings.Contains(command, "new") && in == "." {
					continue
				}
				for _, out := range []string{"ctrl1.log", "soft.log", "hard.log"} {
					f, err := os.OpenFile(out, os.O_APPEND|os.O_WRONLY, 0)
					if err != nil {
						t.Fatal(err)
					}
					stdin, err := os.Open("ctrl1.log")
					if err != nil {
						t.Fatal(err)
					}

					var said bytes.Buffer
					args := strings.Fields(strings.ReplaceAll(command, "IN", in))
					code := Main(args, stdin, f, &said, builtinPack)
					f.Close()
					stdin.Close()

					if after := whole(); after != before || code != exitError || !strings.Contains(said.String(), "write to another file") {
						t.Fatalf("%s >>%s: exit code %d, changed %v: %s", args, out, code, after != before, said.String())
					}
				}
			}
		})
	}
}
