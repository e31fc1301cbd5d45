package cmd

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"zlog/internal/base/testscope"
)

// nameGenerator invents names and records their distinctive words.
type nameGenerator struct {
	*rand.Rand
	words []string
}

// name replaces each * in shape with a new word, and each ^ with a capitalized one.
func (g *nameGenerator) name(shape string) string {
	var b strings.Builder
	for _, c := range shape {
		if c != '*' && c != '^' {
			b.WriteRune(c)
			continue
		}
		var word []byte
		for range 4 {
			word = append(word, "bdfgklmprvz"[g.IntN(11)], "aeiou"[g.IntN(5)])
		}
		if g.words = append(g.words, string(word)); c == '^' {
			word[0] -= 'a' - 'A'
		}
		b.Write(word)
	}
	return b.String()
}

var (
	nameShapes = []string{
		"*", "*.*", "*_*", "^ ^", "*@*.com (^ ^)", "*@*.com - * *", "^'s *", "*, *", "* [*]", "*: *", "*@*",
		"* 10.1.2.3 *", "* (*.example.org) *", "*ö *", "*/*", "(*) *",
	}
	fileShapes = []string{
		"*.log", "*-*.log", "*.*.log", "^ *.log", "*/ziti.log", "*_*-2026-03-03.log", "*@*.com (*).txt", "*7.log.1",
	}
)

// failingDials returns logs in which three clients cannot dial a service: one that logs its identity, one that is known
// only by the name of its file, and one that only the router mentions.
func failingDials(g *nameGenerator, seed int) sharingFixture {
	pick := func(shapes []string, offset int) string { return g.name(shapes[(seed+offset)%len(shapes)]) }
	identity, service, peer := pick(nameShapes, 0), pick(nameShapes, 5), pick(nameShapes, 9)
	const failure = "service 5xTq8Lm2Wc has no terminators"
	var tunneler, client, router strings.Builder
	fmt.Fprintf(&tunneler, "[2026-03-03T10:00:00.000Z]    INFO ziti-sdk:channel.c:267 new_ziti_channel() "+
		"ch[0] (er1) new channel for ztx[1] identity[%s]\n", identity)
	for minute := range 12 {
		at := fmt.Sprintf("2026-03-03T10:%02d:30.000Z", minute)
		fmt.Fprintf(&tunneler, "[%s]   ERROR ziti-sdk:connect.c:1098 connect_reply_cb() "+
			"conn[1.%d/q3ZbT1xk/Connecting](%s) failed to connect, reason=%s\n", at, minute, service, failure)
		fmt.Fprintf(&client, `{"error":"unable to dial service '%s' (dial failed: %s)",`+
			`"file":"github.com/openziti/ziti/tunnel/tunnel.go:49","func":"github.com/openziti/ziti/tunnel.DialAndRun",`+
			`"level":"error","msg":"tunnel failed","service":%q,"time":%q}`+"\n", service, failure, service, at)
		fmt.Fprintf(&router, `{"_context":"ch{edge}->u{classic}->i{ziti-sdk-c[0]@%s/nZFA}","connId":%d,"error":%q,`+
			`"file":"github.com/openziti/ziti/router/xgress_edge/listener.go:199",`+
			`"func":"github.com/openziti/ziti/router/xgress_edge.(*edgeClientConn).processConnect",`+
			`"level":"warning","msg":"failed to dial fabric","time":%q}`+"\n", peer, 100+minute, failure, at)
		if minute == 0 {
			fmt.Fprintf(&tunneler, "waiting for %s\n", strings.Join(g.words, " and "))
		}
	}
	return sharingFixture{files: map[string]string{
		pick(fileShapes, 0): tunneler.String(), pick(fileShapes, 3): client.String(), "er-quay.log": router.String(),
	}}
}

func TestSharing_NoWordOfANameInAnyOutput(t *testing.T) {
	t.Parallel()

	for seed := range len(nameShapes) { // every shape in every role
		if !testscope.Exhaustive() && seed > 0 {
			continue
		}
		for _, level := range []string{"standard", "strict"} {
			t.Run(fmt.Sprintf("%d/%s", seed, level), func(t *testing.T) {
				t.Parallel()

				g := &nameGenerator{Rand: rand.New(rand.NewPCG(uint64(seed), 1))}
				s := shareEverything(t, failingDials(g, seed).write(t), level)

				var copies string
				for name, text := range s.texts {
					if strings.HasPrefix(name, "copies/") {
						copies += text
					}
					text = strings.ToLower(name + "\n" + text)
					for _, word := range g.words {
						if at := strings.Index(text, word); at >= 0 {
							t.Fatalf("%s contains %q: %q", name, word, text[max(0, at-80):min(len(text), at+60)])
						}
					}
				}

				for _, fixed := range []string{
					"new channel for ztx[1] identity[", ") failed to connect, reason=service ", "unable to dial service '",
					"' (dial failed: service ", " has no terminators)", "i{ziti-sdk-c[0]@", "waiting for ",
				} {
					if !strings.Contains(copies, fixed) {
						t.Errorf("%q is missing from the copies; aliases: %q", fixed, s.values)
					}
				}
			})
		}
	}
}

func TestSharing_NameThatIsAWord(t *testing.T) {
	t.Parallel()
	const line = "(812)[2026-10-06T09:%02d:00.000Z]   ERROR ziti-sdk:connect.c:1098 connect_reply_cb() " +
		"conn[1.%[1]d/aB3dE5fG/Connecting](%s) failed to connect, reason=service 4kQm7TzWb2Xc9LpRv1NsYd has no terminators\n"
	report := func(name, level string) string {
		var log string
		for minute := range 12 {
			log += fmt.Sprintf(line, minute, name)
		}
		out, _, _ := zlog(t, log, "report", "--level", level)
		out, _, _ = strings.Cut(out, "\nstdin: ") // its size
		return out
	}

	for _, level := range []string{"standard", "strict"} {
		want := report("quokka", level)
		if !strings.Contains(want, "service-1 has no terminators") {
			t.Fatalf("no finding:\n%s", want)
		}
		// The report has the last three as words of its own too.
		for _, name := range testscope.Sample(t, []string{"backup", "db", "test", "edge", "config", "policy"}, 3) {
			if got := report(name, level); got != want {
				t.Errorf("at %s, the service %q gives:\n%s\nwant:\n%s", level, name, got, want)
			}
		}
	}
}

func TestBundle_ListsKeptNodeNames(t *testing.T) {
	t.Parallel()
	dir := failingDials(&nameGenerator{Rand: rand.New(rand.NewPCG(1, 1))}, 0).write(t)
	for level, want := range map[string]bool{"standard": true, "strict": false} {
		_, errOut, _ := zlog(t, "", "bundle", dir, "-o", "-", "--level", level)
		if strings.Contains(errOut, "Kept names of controllers and routers: er-quay\n") != want {
			t.Errorf("%s: %s", level, errOut)
		}
	}
}

func TestRedact_ResemblingMessageKeepsFixedWords(t *testing.T) {
	t.Parallel()
	const line = `{"level":"error","msg":"unable to dial router 'quokka' (connect failed: timeout)","time":"2026-03-03T10:00:00Z"}`
	out, _, _ := zlog(t, line+"\n", "redact", "-o", "-")
	if want := strings.Replace(line, "quokka", "router-1", 1) + "\n"; out != want {
		t.Errorf("got %s, want %s", out, want)
	}
}

func TestRedact_CLIOutputInLongLog(t *testing.T) {
	t.Parallel()
	_, session := cliOutputs(t)
	out, _, _ := zlog(t, strings.Repeat(quietTunnelerLog(), 1+300_000/len(quietTunnelerLog()))+session, "redact", "-o", "-")
	s := sharedOutputs{texts: map[string]string{"copy": out}}
	s.checkAbsent(t, []string{"quokka", "numbat", "bilby", "dunnart", "kowari", "potoroo", "phascogale", "172.30.9.41"})
}

func TestRedact_DumpInsideLog(t *testing.T) {
	t.Parallel()
	out, _, _ := zlog(t, quietTunnelerLog()+`Device ID: 0a1b2c3d-1111-4222-8333-444455556666
Hostname:     quokka/numbat
	issuer[https://idp.example.org] expiration[1772532000] claims{ "name": "bilby", "groups": [ "dunnart" ] }
`, "redact", "-o", "-")
	s := sharedOutputs{texts: map[string]string{"copy": out}}
	s.checkAbsent(t, []string{"0a1b2c3d", "quokka", "numbat", "bilby", "dunnart"})
	if !strings.Contains(out, "Device ID: device-1\n") {
		t.Errorf("the dump is missing:\n%s", out)
	}
}
