package e2e

import (
	"encoding/json"
	"regexp"
	"slices"
	"strings"
	"testing"

	"go.yaml.in/yaml/v4"

	"zlog/e2e/zlogtest"
	"zlog/rules/export"
)

// No store is needed: commands run with --explain-query, and configurations are only parsed.
func TestStoresDoc_ExamplesAreValid(t *testing.T) {
	t.Parallel()
	page := readText(t, "docs/stores.md") + readText(t, "docs/monitoring.md")
	asked, resume := 0, regexp.MustCompile(` (?:--resume|-o) \S+`)
	for _, m := range regexp.MustCompile(`(?m)^(?:\$|\*/5 \* \* \* \*) zlog (.*--from .*)$`).FindAllStringSubmatch(page, -1) {
		var args []string
		for _, a := range regexp.MustCompile(`'[^']*'|\S+`).FindAllString(resume.ReplaceAllString(m[1], ""), -1) {
			args = append(args, strings.Trim(a, "'"))
		}
		if args[0] == "fleet" { // fleet lists the clusters, then sends the same query as diagnose
			args = args[1:]
		}
		code, out, errOut := zlogtest.Run(t, "", append(args, "--explain-query")...)
		if code != 0 || out == "" {
			t.Errorf("zlog %s: exit status %d: %s", m[1], code, errOut)
		}
		asked++
	}
	forms := map[string]int{}
	for _, m := range regexp.MustCompile("(?s)```(json|yaml)\n(.*?)```").FindAllStringSubmatch(page, -1) {
		var err error
		var into any
		if forms[m[1]]++; m[1] == "json" {
			err = json.Unmarshal([]byte(m[2]), &into)
		} else {
			err = yaml.Unmarshal([]byte(m[2]), &into)
		}
		if err != nil {
			t.Errorf("%s\n%v", m[2], err)
		}
	}
	if asked < 4 || forms["json"] < 1 || forms["yaml"] < 3 {
		t.Errorf("%d commands and %v were found", asked, forms)
	}
}

// systemd logs exits and OOM kills with the service in UNIT, so a journal filter must match that field as well.
func TestStoresDoc_CollectorsKeepSystemdMessages(t *testing.T) {
	t.Parallel()
	unit, checked := regexp.MustCompile(`\bUNIT[=:].*ziti-controller\.service.*ziti-router\.service`), 0
	for _, block := range regexp.MustCompile("(?s)```\\w+\n.*?```").FindAllString(readText(t, "docs/stores.md"), -1) {
		if strings.Contains(block, "_SYSTEMD_UNIT") || strings.Contains(block, "include_units") {
			if checked++; !unit.MatchString(block) {
				t.Errorf("this configuration drops systemd's messages:\n%s", block)
			}
		}
	}
	if checked < 2 {
		t.Errorf("found %d journal filters, want at least 2", checked)
	}
}

func TestStoresDoc_CollectorsSetTheLabelThatExportsSelect(t *testing.T) {
	t.Parallel()
	selected := regexp.MustCompile("^(?:" + strings.Split(export.DefaultSelector, `"`)[1] + ")$")
	label := regexp.MustCompile(`\bapp ?= ?"?([\w-]+)`)
	for _, section := range strings.Split(readText(t, "docs/stores.md"), "\n### ")[1:] {
		name, _, _ := strings.Cut(section, "\n")
		if !slices.Contains([]string{"Vector", "Alloy", "Fluent Bit", "Filebeat", "OpenTelemetry Collector"}, name) {
			continue
		}
		if m := label.FindStringSubmatch(section); m == nil || !selected.MatchString(m[1]) {
			t.Errorf("%s: %s does not select the label %q", name, export.DefaultSelector, m)
		}
	}
}
