//go:build unix

package e2e

import (
	"regexp"
	"slices"
	"strings"
	"testing"
)

// A flag that the documentation passes to a command must be in that command's help. A flag that it mentions on its own
// must be in the help of some command.
func TestDocs_FlagsAreInHelp(t *testing.T) {
	t.Parallel()
	ofOtherPrograms := []string{"--all", "--no-color", "--prefix", "--previous", "--tail", "--timestamps", "--version"}
	help := helpTexts(t)
	listedFlag := regexp.MustCompile(`(?m)^  (?:(-\w), |    )(--[a-z-]+)`)
	listed := map[string][]string{}
	var all []string
	for command, text := range help {
		if strings.Contains(text, "more flags: zlog help stores") {
			text += help["stores"]
		}
		for _, m := range listedFlag.FindAllStringSubmatch(text, -1) {
			listed[command] = append(listed[command], m[1], m[2])
		}
		all = append(all, listed[command]...)
	}
	invocation := regexp.MustCompile("(?m)(?:^|`|\\$ |\\| |bin/)zlog ((?:[^`|&;'\"#\n]|'[^'\n]*'|\"[^\"\n]*\")+)")
	quoted := regexp.MustCompile(`'[^']*'|"[^"]*"`)
	flag := regexp.MustCompile(`(?:^| )(--[a-z][a-z-]*|-[a-zA-Z]\b)`)
	mention := regexp.MustCompile("`(--[a-z][a-z-]*)")
	checked := 0
	for page, text := range markdownFiles(t) {
		if page != "README.md" && page != "SECURITY.md" && !strings.HasPrefix(page, "docs/") {
			continue
		}
		text = strings.ReplaceAll(text, "\\\n", " ")
		for _, m := range invocation.FindAllStringSubmatch(text, -1) {
			command, words := "diagnose", strings.Fields(m[1])
			for n := 1; n <= min(2, len(words)); n++ {
				if name := strings.Join(words[:n], " "); help[name] != "" {
					command = name
				}
			}
			for _, f := range flag.FindAllStringSubmatch(quoted.ReplaceAllString(m[1], ""), -1) {
				if checked++; !slices.Contains(listed[command], f[1]) && f[1] != "--help" && f[1] != "-h" {
					t.Errorf("%s: zlog %s: %s is not in zlog %s --help", page, m[1], f[1], command)
				}
			}
		}
		for _, m := range mention.FindAllStringSubmatch(text, -1) {
			if checked++; !slices.Contains(all, m[1]) && !slices.Contains(ofOtherPrograms, m[1]) && m[1] != "--help" {
				t.Errorf("%s: %s is not in the help of any command", page, m[1])
			}
		}
	}
	if checked < 150 {
		t.Errorf("only %d flags checked", checked)
	}
}
