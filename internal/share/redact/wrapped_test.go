package redact

import (
	"encoding/base64"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"zlog/internal/base/testscope"
)

func longJWT() string {
	signature := make([]byte, 128)
	_, _ = rand.NewChaCha8([32]byte{1}).Read(signature)
	encode := base64.RawURLEncoding.EncodeToString
	return encode([]byte(`{"alg":"RS256","kid":"3f9a3f9a3f9a3f9a","typ":"JWT"}`)) + "." +
		encode([]byte(`{"em":"ott","iss":"https://ctrl.kappa.example:1280","jti":"0c7f0d3e-52b1-4c4c-9e9e-0a1b2c3d4e5f"}`)) +
		"." + encode(signature)
}

// Wherever a line is wrapped, no piece of its secret remains that is long enough to matter.
func TestStream_WrappedSecrets(t *testing.T) {
	const header = "[2026-08-24T02:00:01.000Z]   ERROR ziti-sdk:ziti_enroll.c:100 ziti_enroll() "
	const next = header + "enrollment failed"
	jwt, uuid := longJWT(), "0c7f0d3e-52b1-4c4c-9e9e-7a1b2c3d4e5f"
	cases := []struct{ line, secret string }{
		{header + "failed to parse enrollment token " + jwt, jwt},
		{`{"jwt":"` + jwt + `","level":"error","msg":"failed to enroll","time":"2026-08-24T02:00:01.000Z"}`, jwt},
		{header + "session token " + uuid + " not found", uuid},
		{header + "login failed with password=Tr0ub4dor3xQz9wKm7Lp and no session", "Tr0ub4dor3xQz9wKm7Lp"},
	}

	for _, c := range testscope.Sample(t, cases, 1) {
		for width := 60; width <= 132; width++ {
			margin := [][2]string{{"", ""}, {"    ", ""}, {"> ", "\r"}, {"", "  "}}[width%4]
			var lines []string
			for piece := range slices.Chunk([]byte(c.line), width) {
				lines = append(lines, margin[0]+string(piece)+margin[1])
			}

			for _, mode := range []Mode{Secrets, Standard} {
				got := redactLines(t, mode, append(lines, next, strings.Join(lines, " "))) // as a report quotes it
				out := strings.Join(got[:len(lines)], "\n")
				if c.secret == jwt {
					out += got[len(lines)+1]
				}

				for i := 0; i+10 <= len(c.secret); i++ {
					if strings.Contains(out, c.secret[i:i+10]) {
						t.Fatalf("%v, width %d: %q remains in\n%s", mode, width, c.secret[i:i+10], out)
					}
				}
				if got[len(lines)] != next {
					t.Fatalf("%v, width %d: the next record became %s", mode, width, got[len(lines)])
				}
			}
		}
	}
}

func TestStream_LinesAfterASecret(t *testing.T) {
	const secret = "the request was rejected although it had the header Authorization: Bearer Zk3Jx9Qm2Lp7Vw4T"
	for _, line := range []string{
		"Content-Type: application/json",
		"goroutine 1 [running]:",
		"2026-11-22T19:32:09Z started",
		"Nov 22 19:32:09 box systemd[1]: Started",
		`gw7_1  | {"level":"info","msg":"started"}`,
		"github.com/openziti/ziti/controller/raft.NewBoltDbFsm",
	} {
		if got := redactLines(t, Secrets, []string{secret, line})[1]; got != line {
			t.Errorf("%s became %s", line, got)
		}
	}
	// The pieces of a token are recognized by their form, if its start is missing or each has a prefix.
	piece := longJWT()[100:180]
	for _, prefix := range []string{"", "Nov 22 19:32:09 box ziti[7]: ", "gw7_1  | "} {
		if got := redactLines(t, Secrets, []string{prefix + piece})[0]; got != prefix+"secret-1" {
			t.Errorf("a piece after %q became %s", prefix, got)
		}
	}
}

func TestStream_ValueBelowItsKey(t *testing.T) {
	statements := mustLoadStatements(t)
	for _, c := range []struct {
		key, next string
		isSecret  bool
	}{
		{"password:", "  correct horse battery", true},
		{"  ZITI_PWD: ", "plumtart", true},
		{"Password:", "Failed to start my car - Again.", true},
		{"Password:", "Failed to start ziti-controller.service - OpenZiti Controller.", false},
		{"status:", "  not ready", false},
		{"secret:", "  optional: true", false},
		{"Password:", "2026/11/22 19:32:09 starting", false},
	} {
		r, err := New(Standard, statements)
		if err != nil {
			t.Fatal(err)
		}
		s := r.RewoundStream("a.log")
		s.RedactLine([]byte(c.key))
		got := s.RedactLine([]byte(c.next))
		if c.isSecret && !r.isAlias(strings.TrimSpace(got)) || !c.isSecret && got != c.next {
			t.Errorf("below %q, %q became %q", c.key, c.next, got)
		}
	}
}
