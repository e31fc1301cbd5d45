package e2e

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
)

// Every zlog command line in the Markdown files must use a command and flags that exist.
func TestDocs_CommandsExist(t *testing.T) {
	t.Parallel()
	command := regexp.MustCompile("`(?:journalctl[^`]*\\| )?(zlog [^`]+)`|(?m)^\\$ (?:[^\n|]*\\| )?(zlog .*)$")
	seen := 0
	for page, text := range markdownFiles(t) {
		for _, m := range command.FindAllStringSubmatch(text, -1) {
			line := m[1] + m[2]
			line, _, _ = strings.Cut(line, " >")
			line, _, _ = strings.Cut(line, " && ")
			args := strings.Fields(strings.NewReplacer("'", "", `"`, "", "…", "").Replace(line))[1:]
			if len(args) == 0 || strings.Contains(line, "/v1") {
				continue
			}
			if args[0][0] == '-' || args[0] == strings.ToUpper(args[0]) && args[0] != "COMMAND" { // a flag or placeholder for the default command
				args = append([]string{"diagnose"}, args...)
			}
			if strings.HasPrefix(args[len(args)-1], "--") { // the flag may need a value
				args = append(args, "x")
			}
			seen++
			if code, _, errOut := zlogtest.Run(t, "", append(args, "--help")...); code != 0 {
				t.Errorf("%s: %s: exit status %d: %s", page, line, code, errOut)
			}
		}
	}
	if seen < 40 {
		t.Errorf("only %d commands were found", seen)
	}
}

func TestDocs_RedactionExample(t *testing.T) {
	t.Parallel()
	_, rest, _ := strings.Cut(readText(t, "docs/tickets.md"), "```yaml\n")
	config, _, ok := strings.Cut(rest, "```")
	if !ok {
		t.Fatal("the page has no example")
	}
	dir := t.TempDir()
	file, log := filepath.Join(dir, "redact.yaml"), filepath.Join(dir, "a.log")
	line := `{"level":"info","msg":"kiosk 7 of cust-123456 asks lab-gw","vaultPass":"hunter22","time":"2026-11-22T03:00:00.000Z"}` + "\n"
	for name, text := range map[string]string{file: config, log: line} {
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	code, out, errOut := zlogtest.Run(t, "", "redact", log, "--redact-config", file, "-o", "-")
	if code != 0 || strings.Contains(out, "123456") || strings.Contains(out, "hunter22") || strings.Contains(out, "kiosk 7") || !strings.Contains(out, "lab-gw") {
		t.Errorf("exit status %d\n%s%s", code, out, errOut)
	}
}
