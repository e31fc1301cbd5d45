package cmd

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestTUI_ShowsDisplayNames(t *testing.T) {
	t.Parallel()
	const id = "hub-ctrl-plane-client-identity"
	log := `{"level":"info","msg":"starting ziti-controller","nodeId":"` + id + `","version":"v1.6.8",` +
		`"time":"2026-04-02T07:00:00.000Z"}` + "\n"
	for minute := 51; minute < 58; minute++ {
		log += fmt.Sprintf(`{"level":"error","msg":"unhandled error returned to REST API",`+
			`"error":"write /data/ctrl.db: no space left on device","time":"2026-04-02T07:%d:00.000Z"}`+"\n", minute)
	}
	path := filepath.Join(t.TempDir(), "ctrl.log")
	must(t, os.WriteFile(path, []byte(log), 0o600))

	for _, keys := range [][]string{
		{"1"}, {"3"}, {"4"}, {"2", "f", "node=hub level=error", "enter"}, {"2", "f", "level=error node=" + id, "enter"},
	} {
		d, _, _ := loadTUI(t, false, nil, path)
		d.resize(160, 40)
		d.press(keys...)

		screen := strings.NewReplacer("node="+id, "", `"`+id+`"`, "").Replace(d.m.View())
		if !strings.Contains(screen, "hub") || strings.Contains(screen, "hub-ctrl") ||
			strings.Contains(screen, "No lines match") {
			t.Errorf("after %q:\n%s", keys, screen)
		}
	}
}
