package cmd

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"zlog/internal/base/testscope"
)

// A controller is named by its ID, and a router by its label. The steps for both name the deployment or service.
func TestSharing_NoLabelOrDerivedNameInAnyOutput(t *testing.T) {
	t.Parallel()
	skipIfShort(t)

	logs := map[string]string{
		"controller": `{"file":"github.com/openziti/ziti/ziti/controller/run.go:61","func":"github.com/openziti/ziti/ziti/controller.run","level":"info","msg":"starting ziti-controller","nodeId":"ctrl1","time":"2026-03-03T10:00:00.000Z","version":"v1.6.8"}` + "\n",
		"router":     `{"file":"github.com/openziti/ziti/ziti/router/run.go:61","func":"github.com/openziti/ziti/ziti/router.run","level":"info","msg":"starting ziti router","time":"2026-03-03T10:00:00.000Z","version":"v1.6.8"}` + "\n",
	}
	const failure = `{"error":"listen tcp 0.0.0.0:3022: bind: address already in use","file":"a/b.go:1","func":"a.b","level":"fatal","msg":"error starting","time":"2026-03-03T10:00:01.000Z"}` + "\n"
	cases := []struct{ name, prefix, private, level string }{
		{"Compose", "quokka-edge-1  | ", "quokka", "standard"},
		{"Compose 1", "quokka_edge_1  | ", "quokka", "strict"},
		{"kubectl", "[pod/quokka-edge-6d5f7c9b8-x2x7q/quokka-sidecar] ", "quokka", "standard"},
		{"ordinary words", "[pod/edge-backup-6d5f7c9b8-x2x7q/ziti] ", "edge-backup", "strict"},
		{"stern", "quokka-6d5f7c9b8-x2x7q quokkacar ", "quokka", "strict"},
	}

	for _, c := range testscope.Sample(t, cases, 1) {
		for kind, log := range logs {
			t.Run(c.name+"/"+kind, func(t *testing.T) {
				t.Parallel()

				var text string
				for line := range strings.Lines(log + failure) {
					text += c.prefix + line
				}
				dir := sharingFixture{files: map[string]string{"ziti.log": text}}.write(t)

				plain, _, _ := zlog(t, "", "diagnose", "-v", dir)
				if _, steps, _ := strings.Cut(plain, "Next steps"); !strings.Contains(steps, c.private) {
					t.Fatalf("no step has the name:\n%.400s", steps)
				}

				for name, out := range shareEverything(t, dir, c.level).texts {
					if at := strings.Index(out, c.private); at >= 0 {
						t.Errorf("%s: %s has %.90q", c.prefix, name, out[max(0, at-40):])
					}
				}
			})
		}
	}
}

func TestBundle_SaysHowMuchOfTheLogsItHolds(t *testing.T) {
	t.Parallel()
	const line = `{"file":"a/b.go:1","func":"a.b","level":"debug","msg":"tick","time":"2026-03-03T10:00:00.000Z"}` + "\n"
	file := filepath.Join(t.TempDir(), "ticket.tar.gz")
	_, summary, _ := zlog(t, strings.Repeat(line, 500), "bundle", "-", "-o", file)
	data, err := os.ReadFile(file)
	must(t, err)
	kept := 0
	for name, text := range untar(t, data) {
		if strings.Contains(name, "/logs/") {
			kept += strings.Count(text, "}\n")
		}
	}
	if want := fmt.Sprintf("The excerpts hold %d of 500 log lines (%d%%).", kept, kept/5); !strings.Contains(summary, want) {
		t.Errorf("%q is missing from:\n%s", want, summary)
	}
}
