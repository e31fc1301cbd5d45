package cmd

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
)

func quietTunnelerLog() string {
	var b strings.Builder
	for minute := range 40 {
		fmt.Fprintf(&b, "[2026-03-03T10:%02d:00.000Z]    INFO ziti-sdk:utils.c:199 ziti_log_set_level() "+
			"set log level: root=3/INFO\n", minute)
	}
	return b.String()
}

func TestSharing_LeavesOutUnknownFiles(t *testing.T) {
	t.Parallel()

	const message = "listen tcp 0.0.0.0:1280: bind: address already in use"
	dir := sharingFixture{files: map[string]string{
		"tunnel.log":    quietTunnelerLog(),
		"processes.txt": "solitaire.exe 4711 Console\nerror: chess.exe failed\n",
		"status.json":   `{"Data":{"Note":"numbat"}}` + "\n",
		"quokka.txt":    "bought by bilby\n",
		"trace.txt":     "dunnart.exe\n" + message + "\npotoroo.exe\n",
	}}.write(t)
	levels := []string{"standard", "strict"}

	for _, level := range levels {
		s := shareEverything(t, dir, level)
		full, errOut, _ := zlog(t, "", "bundle", dir, "--full", "--level", level, "-o", "-")

		var m diagnosis.Manifest
		var logs []string
		for name, text := range untar(t, []byte(full)) {
			if s.texts["full "+name] = text; strings.HasSuffix(name, "manifest.json") {
				must(t, json.Unmarshal([]byte(text), &m))
			} else if strings.Contains(name, "logs/") {
				logs = append(logs, text)
			}
		}

		s.checkAbsent(t, []string{"solitaire", "chess", "numbat", "quokka", "bilby", "dunnart", "potoroo"})
		if len(m.LeftOut) != 4 || len(logs) != 2 || !slices.Contains(logs, "\n"+message+"\n\n") {
			t.Errorf("%s: left out %q, packed %q", level, m.LeftOut, logs)
		}

		_, warnings, _ := zlog(t, "", "redact", dir, "--level", level, "-o", "-")
		for _, text := range []string{errOut, warnings, s.texts["mcp diagnose"]} {
			if !strings.Contains(text, "eft out") || level == "standard" && !strings.Contains(text, "processes.txt") {
				t.Errorf("%s: no notice in %s", level, text)
			}
		}
	}
}

func TestBundle_LeftOutFilesPreventAllClear(t *testing.T) {
	t.Parallel()
	dir := sharingFixture{files: map[string]string{"tunnel.log": quietTunnelerLog(), "a.txt": "one two\n"}}.write(t)
	archive, errOut, _ := zlog(t, "", "bundle", dir, "-o", "-")
	out, _, _ := zlog(t, archive, "diagnose", "-o", "json")
	var got diagnosis.Result
	must(t, json.Unmarshal([]byte(out), &got))
	if got.Verdict == diagnosis.Healthy || !strings.Contains(out, "left out") || !strings.Contains(errOut, "log excerpts") {
		t.Errorf("sender: %s\nrecipient: %s", errOut, out)
	}
}

func TestRedact_WarnsAboutSoleUnknownFile(t *testing.T) {
	t.Parallel()
	out, errOut, code := zlog(t, "password=hunter22\n", "redact", "-q", "-o", "-")
	if out != "password=secret-1\n" || code != exitOK || !strings.Contains(errOut, "not recognized as a log") {
		t.Errorf("exit %d: %s%s", code, out, errOut)
	}
}
