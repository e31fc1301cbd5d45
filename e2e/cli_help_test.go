//go:build unix

package e2e

import (
	"crypto/ed25519"
	"crypto/rand"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
)

// helpTexts returns the help text of every command. The key for zlog itself is "".
func helpTexts(t *testing.T) map[string]string {
	t.Helper()
	listed := regexp.MustCompile(`(?m)^  ([a-z]+)  +\S`)
	out := map[string]string{}
	var visit func(command string)
	visit = func(command string) {
		code, text, _ := zlogtest.Run(t, "", append(strings.Fields(command), "--help")...)
		if code != 0 || text == "" {
			t.Fatalf("zlog %s --help: exit status %d", command, code)
		}
		out[command] = text
		for _, m := range listed.FindAllStringSubmatch(text, -1) {
			if command == "" || command == "rules" || command == "bundle" {
				visit(strings.TrimSpace(command + " " + m[1]))
			}
		}
	}
	visit("")
	_, out["stores"], _ = zlogtest.Run(t, "", "help", "stores")
	if len(out) < 22 {
		t.Fatalf("only %d commands", len(out))
	}
	return out
}

func TestHelp_FitsTerminal(t *testing.T) {
	t.Parallel()
	const maxRootHelpLines = 38 // one line for each command, and little else
	for command, text := range helpTexts(t) {
		for line := range strings.Lines(text) {
			if utf8.RuneCountInString(strings.TrimSuffix(line, "\n")) > 80 {
				t.Errorf("zlog %s --help: wider than 80: %s", command, line)
			}
		}
		if n := strings.Count(text, "\n"); command == "" && n > maxRootHelpLines {
			t.Errorf("zlog --help has %d lines", n)
		}
	}
}

// The examples run in a directory that has the files they mention. None of them may reach another host: those that
// query a store run with --explain-query, and those that collect run with --dry-run. Those that follow a log read from
// a finite pipe.
func TestHelp_ExamplesRun(t *testing.T) {
	testscope.SkipUnlessExhaustive(t)
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	bin := t.TempDir()
	for name, text := range map[string]string{"journalctl": "cat ctrl1.log", "kubectl": "cat ctrl2.log", "notify": "cat",
		"ssh": "exit 1", "sudo": "exit 1"} {
		if err := os.WriteFile(filepath.Join(bin, name), []byte("#!/bin/sh\n"+text+"\n"), 0o700); err != nil {
			t.Fatal(err)
		}
	}
	if err := os.Symlink(self, filepath.Join(bin, "zlog")); err != nil { // the test binary acts as zlog under this name
		t.Fatal(err)
	}
	logs, err := filepath.Abs(filepath.Join("testdata", "logs", "quorum-loss"))
	if err != nil {
		t.Fatal(err)
	}
	standIn, _ := filepath.Abs(listStandIn)
	useLogins := "export PATH='" + standIn + "':\"$PATH\" CONTROLLERS='" + newTwoLogins(t, nil).controllers + "'; "
	run := func(dir, line string) (string, int) {
		c := exec.Command("sh", "-c", line)
		c.Dir = dir
		c.Env = append(os.Environ(), "PATH="+bin+":"+os.Getenv("PATH"), "LOGS="+logs, "XDG_CONFIG_HOME="+bin, "TERM=dumb")
		out, err := c.CombinedOutput()
		var exit *exec.ExitError
		if err != nil && !errors.As(err, &exit) {
			t.Fatal(err)
		}
		return string(out), c.ProcessState.ExitCode()
	}
	template := t.TempDir()
	if out, code := run(template, `mkdir logs source && cp "$LOGS"/*.log . && cp "$LOGS"/*.log logs && cp ctrl1.log member.log && mkdir dials && cp "$LOGS"/../../dial/billing/*.log dials && cp -n dials/*.log . && head -n 30 "$LOGS"/../healthy-join/ctrl3.log >joiner.log &&
		tar czf support-bundle.tar.gz logs && zlog rules new ctrl1.log:9 >zlog.rules.yaml && printf 'package a\nconst a = "peer disconnected"\n' >source/a.go &&
		zlog bundle logs -o ticket.tar.gz && zlog bundle logs -o ticket.zip --map aliases.json && echo host-1 >reply.txt`); code != 0 {
		t.Fatal(out)
	}
	writeExampleEvidence(t, template)
	example := regexp.MustCompile(`(?m)^  ((?:zlog|journalctl|kubectl)\b.*)$`)
	adapt := strings.NewReplacer("mcp /var/log/ziti/", "mcp logs", "/var/log/ziti/", "- <ctrl1.log", "journalctl -f", "journalctl", "~/src/ziti-2.0.3", "source", "~/src/ziti-2.1.0", "source", "~/src/ziti", "source", "~/src/raft", "source")
	seen := 0
	for command, text := range helpTexts(t) {
		examples := slices.DeleteFunc(example.FindAllStringSubmatch(text, -1), func(m []string) bool {
			return strings.Contains(m[1], "[flags]") // a usage line
		})
		seen += len(examples)
		for _, m := range examples {
			line := adapt.Replace(m[1])
			if strings.HasPrefix(line, "zlog compare") {
				line = useLogins + "zlog compare ctrl1 ctrl2 --save lists && " + line
			}
			if strings.Contains(line, "zlog collect") {
				line += " --dry-run"
			}
			if strings.Contains(line, "--from") && !strings.Contains(line, "--explain-query") {
				line += " --explain-query"
			}
			dir := t.TempDir()
			if err := os.CopyFS(dir, os.DirFS(template)); err != nil {
				t.Fatal(err)
			}
			silent := strings.HasPrefix(line, "zlog mcp") // it exits when standard input ends
			before, _ := run(dir, "ls -l")
			out, code := run(dir, line)
			if after, _ := run(dir, "ls -l"); code > 1 || out == "" && after == before && !silent {
				t.Errorf("zlog %s --help: %s: exit status %d: %s", command, line, code, out)
			}
		}
	}
	if seen < 40 {
		t.Errorf("only %d examples", seen)
	}
}

// writeExampleEvidence writes the configurations, certificate and lists that the examples in the help mention.
func writeExampleEvidence(t *testing.T, dir string) {
	t.Helper()
	public, private, _ := ed25519.GenerateKey(nil)
	ca := &x509.Certificate{IsCA: true, BasicConstraintsValid: true, NotAfter: time.Date(9000, 1, 1, 0, 0, 0, 0, time.UTC)}
	der, err := x509.CreateCertificate(rand.Reader, ca, ca, public, private)
	if err != nil {
		t.Fatal(err)
	}
	if err := os.Mkdir(filepath.Join(dir, "pki"), 0o700); err != nil {
		t.Fatal(err)
	}
	const config = "v: 3\ncluster: {dataDir: /srv/raft}\nidentity: {cert: pki/NAME.pem, key: pki/NAME.key, ca: pki/ca.pem}\n" +
		"ctrl: {listener: 'tls:0.0.0.0:6262', options: {advertiseAddress: 'tls:NAME.example:6262'}}\n"
	for name, text := range map[string]string{
		"pki/ca.pem": string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der})),
		"ctrl1.yml":  strings.ReplaceAll(config, "NAME", "ctrl1"),
		"ctrl2.yml":  strings.ReplaceAll(config, "NAME", "ctrl2"),
		"ctrl1-members.txt": "╭──╮\n│ ID │ ADDRESS │ VOTER │ LEADER │ VERSION │ CONNECTED │\n├──┤\n" +
			"│ ctrl1 │ tls:ctrl1.example:6262 │ true │ true │ v1.6.8 │ true │\n╰──╯\n",
		"events.json": circuitEvent(1, "c1", ""),
		"terminators.json": `{"data":[{"id":"t1","binding":"edge","address":"hosted:t1","routerId":"rb","serviceId":"sv1",` +
			`"service":{"id":"sv1","name":"billing"},"router":{"id":"rb","name":"er-b"},"precedence":"default"}],"meta":{}}`,
	} {
		putFile(t, filepath.Join(dir, name), text)
	}
}

func TestHelp_ShortFormOmitsRareCommands(t *testing.T) {
	t.Parallel()
	for flag, isListed := range map[string]bool{"-h": false, "--help": true} {
		if _, out, _ := zlogtest.Run(t, "", "rules", flag); strings.Contains(out, "  drift ") != isListed {
			t.Errorf("zlog rules %s:\n%s", flag, out)
		}
	}
}
