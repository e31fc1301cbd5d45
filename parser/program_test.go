package parser

import (
	"fmt"
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

// A line's program comes from its source code location. A log's program is the outermost one that wrote to it.
func TestProgram_IdentifiedFromSourceLocation(t *testing.T) {
	object := func(file string) string {
		return `{"file":"` + file + `","level":"info","msg":"m","time":"2026-11-22T19:22:42.208Z"}`
	}
	for _, c := range []struct {
		name, lines, programs string
		kind                  diagnosis.Kind
	}{
		{"a controller", object("github.com/openziti/ziti/v2/controller/x.go:1") + "\n" + object("github.com/openziti/channel/v4/y.go:2"), "controller controller", diagnosis.Controller},
		{"a router with its tunneler", object("github.com/openziti/ziti/tunnel/x.go:1") + "\n" + object("github.com/openziti/ziti/router/x.go:1"), "tunnel router", diagnosis.Router},
		{"zrok controller", object("github.com/openziti/zrok/controller/x.go:1"), "zrok", diagnosis.Client},
		{"a program with the SDK", object("github.com/openziti/sdk-golang@v1.2.3/ziti/x.go:1") + "\n" + object("example.com/app/main.go:7"), "sdk sdk", diagnosis.Client},
		{"function name in a text record", "[   0.402]    INFO ziti/tunnel/dns.New: m", "tunnel", diagnosis.Tunneler},
		{"the C SDK's module", "(7)[        0.402]    INFO ziti-sdk:utils.c:1 f() m\n(7)[        0.402]    INFO tunnel-cbs:x.c:1 f() m", "sdk-c edge-tunnel", diagnosis.Tunneler},
		{"raft's own log", "2026-11-22T19:22:42.208Z [INFO]  raft: m", "controller", diagnosis.Controller},
		{"unknown program", "[   0.402]    INFO main.run: m", "", ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			events, src := readText(t, c.lines+"\n", Options{})
			var programs []string
			for _, e := range events {
				programs = append(programs, e.Program)
			}
			if got := strings.Join(programs, " "); got != c.programs || src.Streams[0].Kind != c.kind {
				t.Errorf("lines of %q in a log of %q, want %q and %q", got, src.Streams[0].Kind, c.programs, c.kind)
			}
		})
	}
}

// Each host's program must be identified even if the filter selects no line and streams are evicted.
func TestProgram_IdentifiedDespiteFilter(t *testing.T) {
	var b strings.Builder
	for i := range 2 * maxStreams {
		fmt.Fprintf(&b, "Nov 22 19:22:42 host%d ziti[7]: [   0.402]    INFO ziti/router.run: m\n", i)
	}
	events, src := readText(t, b.String(), Options{Filter: func(_ []byte, marks []event.Mark) []event.Mark { return marks }})
	if len(events) > 0 || len(src.Streams) != 2*maxStreams || src.Streams[0].Kind != diagnosis.Router {
		t.Errorf("%d events, and %d hosts have a program, the first %q", len(events), len(src.Streams), src.Streams[0].Kind)
	}
}

// A restart far into the log must update the version.
func TestProgram_VersionFromLastStartup(t *testing.T) {
	client := func(version string) string {
		return "(7)[        0.000]    INFO ziti-sdk:u.c:1 f() starting at (2026-11-22T19:32:09.476)\n(7)[        0.001]    INFO tunnel-sdk:t.c:1 f() Ziti Tunneler SDK (" + version + ")\n"
	}
	text := client("v1.18.5") + strings.Repeat("(7)[        1.001]    INFO tunnel-sdk:t.c:1 f() m\n", 2000) + client("v1.18.7")
	_, src := readText(t, text, Options{Filter: func([]byte, []event.Mark) []event.Mark { return nil }})
	if got := src.Streams[0].Version; got != "1.18.7" {
		t.Errorf("version %q", got)
	}
}

func TestProgram_VersionOfAPeerIsNotItsOwn(t *testing.T) {
	const (
		build    = `{"arch":"amd64","file":"github.com/openziti/ziti/controller/a.go:1","level":"info","os":"linux","revision":"04048e4d05eb",`
		end      = `,"time":"2026-09-15T09:31:13.818Z"}` + "\n"
		start    = build + `"go-version":"go1.26.6","msg":"starting ziti-controller","version":"v2.0.3"` + end
		accepted = build + `"msg":"accepted new router connection","routerId":"4AuoriJ6Ay","version":"v1.6.8"` + end
		hello    = build + `"msg":"edge router sent hello","routerId":"4AuoriJ6Ay","version":"v1.6.8"` + end
	)
	for text, want := range map[string]string{accepted: "", hello: "", start + accepted: "v2.0.3"} {
		if _, src := readText(t, text, Options{}); src.Streams[0].Version != want {
			t.Errorf("version %q, want %q, for\n%s", src.Streams[0].Version, want, text)
		}
	}
}
