package redact

import (
	"strconv"
	"strings"
	"testing"

	"zlog/internal/base/testscope"
)

// Each command is broken at each blank, and at all of them. At level Secrets, nothing but the secret may change.
func TestContinuedCommands(t *testing.T) {
	wrappers := map[string]func(string) string{
		"none":    func(l string) string { return l },
		"journal": func(l string) string { return "Mar 03 10:00:00 localhost bash[7]: " + l },
		"compose": func(l string) string { return "init-1  | " + l },
		"cri":     func(l string) string { return "2026-03-03T10:00:00.123456789Z stdout F " + l },
		"docker":  func(l string) string { return `{"log":` + strconv.Quote(l+"\n") + `,"stream":"stdout"}` },
	}
	breaks := []string{" \\\n  ", " \\\r\n> ", " \\ \n\n\t", " `\n>> ", " ^\nMore? "}
	commands := []string{
		"ziti edge login localhost:1280 -u admin -p plum:T4rt! -y",
		"ziti edge login localhost:1280 --password plum:T4rt!",
		"ziti agent cluster init --timeout 30s admin 'plum:T4rt!' admin",
		"zrok enable plum:T4rt!",
		"mysql -h localhost -pplum:T4rt!",
		"curl -k -u admin:plum:T4rt! localhost",
	}
	for _, command := range testscope.Sample(t, commands, 2) {
		words := strings.Fields(command)
		for name, wrap := range wrappers {
			var lines []string
			for _, lineBreak := range breaks {
				if name == "docker" && lineBreak[1] != '\\' {
					continue
				}
				text := strings.Join(words, lineBreak)
				for i := 1; i < len(words); i++ {
					text += "\nok\n" + strings.Join(words[:i], " ") + lineBreak + strings.Join(words[i:], " ")
				}
				for line := range strings.SplitSeq(text+"\nok", "\n") {
					// Each secret differs, so that none is learned from another command.
					lines = append(lines, wrap(strings.Replace(line, "plum", "plum"+strconv.Itoa(len(lines)), 1)))
				}
			}
			for _, mode := range []Mode{Secrets, Standard} {
				for i, got := range redactLines(t, mode, lines) {
					damaged := mode == Secrets && !strings.Contains(lines[i], "plum") && got != lines[i]
					if damaged || strings.Contains(got, "plum") || strings.Contains(got, "T4rt") {
						t.Errorf("%s, %s: the last of %q becomes %q", name, mode, lines[max(0, i-2):i+1], got)
						break
					}
				}
			}
		}
	}
}

func TestContinuedCommands_InOneRecord(t *testing.T) {
	line := `{"level":"info","msg":"running ziti edge login localhost \\\n  -u admin \\\n  -p \\\n plumtart"}`
	if got, want := learnAndRedact(t, Secrets, line), strings.Replace(line, "plumtart", "secret-1", 1); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestContinuedCommands_EndWithoutMark(t *testing.T) {
	for _, text := range []string{
		"ziti edge login \\\n  localhost\nmkdir -p backups",
		"run `ziti edge login`\nmkdir -p backups",
	} {
		if got := learnAndRedact(t, Secrets, text); got != text {
			t.Errorf("%s\nbecomes %s", text, got)
		}
	}
}
