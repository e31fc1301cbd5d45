package e2e

import (
	"strings"
	"testing"
	"time"

	"zlog/e2e/zlogtest"
	"zlog/internal/data/diagnosis"
)

func TestInstallation_AssumptionPrecedesCommands(t *testing.T) {
	t.Parallel()

	var log string
	for _, e := range restartLoop(logFormats[0]) {
		if e.tag != "systemd[1]" {
			log += e.text + "\n"
		}
	}
	for _, args := range [][]string{
		{"diagnose"}, {"diagnose", "--verbose"}, {"diagnose", "--step", "3"},
		{"rules", "show", "recipe-recover-admin"}, {"rules", "show", "router-client-port-not-opened"},
		{"report", "-omarkdown"}, {"report", "-obrief"}, {"report", "-ohtml"}, {"report", "-osarif"},
	} {
		_, out, _ := zlogtest.Run(t, log, args...)

		before, _, hasCommand := strings.Cut(out, "sudo systemctl ")
		if !hasCommand || !strings.Contains(before, "Commands assume the Linux package") {
			t.Errorf("%v: no assumption precedes the first command:\n%.3000s", args, out)
		}
	}
}

func TestInstallation_OfOtherMembersIsAssumed(t *testing.T) {
	t.Parallel()

	logs := loadFixture(t, "testdata/logs/certificate-expired")
	bare := func(_ string, _ time.Time, line string) string { return line + "\n" }
	wrappers := map[string]*logWrapper{"": {wrap: bare}}
	for i := range logWrappers {
		wrappers[logWrappers[i].name] = &logWrappers[i]
	}

	tests := []struct{ first, second, want, note string }{
		{"docker json-file", "docker json-file", "docker", "Commands assume Docker."},
		{"kubectl", "kubectl", "kubernetes", "Commands assume Kubernetes."},
		{"journald short", "journald short", "package", "Commands assume the Linux package."},
		{"docker json-file", "kubectl", "", "Commands assume the Linux package."},
	}
	for _, c := range tests {
		var files []inputFile
		texts := map[string]string{}
		for i, name := range []string{c.first, c.second, ""} {
			files = append(files, renderFiles(logs[i:i+1], logFormats[0], wrappers[name])...)
			texts[files[i].name] = files[i].text
		}

		installations := map[string]string{}
		for _, n := range diagnoseVariant(t, variant{files: files}).Nodes {
			if n.Kind == diagnosis.Controller {
				installations[n.Name] = n.Installation
			}
		}
		_, out, _ := zlogtest.Run(t, "", writeLogs(t, texts))

		if got := installations["ctrl3"]; got != c.want || !strings.Contains(out, c.note) {
			t.Errorf("%s and %s: got %q, want %q and %q:\n%s", c.first, c.second, got, c.want, c.note, out)
		}
	}
}
