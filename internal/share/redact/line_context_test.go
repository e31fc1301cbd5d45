package redact

import (
	"math/rand/v2"
	"os"
	"strings"
	"testing"

	"zlog/internal/base/testscope"
)

// privateLines returns lines in the notation of testdata/hard.txt, including that file's.
func privateLines(t *testing.T) (lines []string) {
	t.Helper()
	data, err := os.ReadFile("testdata/hard.txt")
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.SplitSeq(string(data), "\n") {
		if strings.Contains(line, " @@ ") && line[0] != '#' {
			lines = append(lines, line)
		}
	}
	return append(lines,
		"Token: 7c1f8b63-02d4-4f8e-9a37-e2b5d10c4f88 @@ 7c1f8b63 ;; e2b5d10c4f88",
		"ZITI_PWD=plumtart @@ plumtart",
		"s3Token: plumtart @@ plumtart",
		"zrok2 enable plumtart @@ plumtart",
		`  "name": "quokka", @@ quokka`,
		"3c:22:fb:7a:91:0e is up @@ 7a:91:0e",
	)
}

// Whatever is redacted in a line alone is redacted beside any other line.
func TestStream_NeighborNeverExposesAValue(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	password := func() string {
		const alphabet = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLM0123456789-!"
		word := []byte("P")
		for range 5 + random.IntN(16) {
			word = append(word, alphabet[random.IntN(len(alphabet))])
		}
		return string(word)
	}
	lines, statements := privateLines(t), mustLoadStatements(t)
	redact := func(mode Mode, lines ...string) (out []string) {
		r, err := New(mode, statements)
		if err != nil {
			t.Fatal(err)
		}
		s := r.RewoundStream("log")
		for _, line := range lines {
			s.Learn([]byte(line))
		}
		s = r.RewoundStream("log")
		for _, line := range lines {
			out = append(out, s.RedactLine([]byte(line)))
		}
		return out
	}
	modes := []Mode{Standard, Secrets, Strict}
	if testing.Short() {
		modes = modes[:1]
	}
	for _, entry := range testscope.Sample(t, lines, 10) {
		line, values, _ := strings.Cut(entry, " @@ ")
		for _, mode := range modes {
			other, _, _ := strings.Cut(lines[random.IntN(len(lines))], " @@ ")
			alone := redact(mode, line)[0]
			for _, neighbor := range []string{
				other,
				"ops@bastion:~$ ziti edge login ctrl.example.com:1280 -y -u admin -p " + password(),
				"the request was rejected although it had the header Authorization: Bearer " + password(),
				longJWT()[100:180],
				[]string{`"password":`, `"hostname":`}[random.IntN(2)],
				[]string{"- name: ZITI_PWD", "-----BEGIN EC PRIVATE KEY-----"}[random.IntN(2)],
			} {
				got := redact(mode, neighbor, line, neighbor)[1]
				for value := range strings.SplitSeq(values, " ;; ") {
					if !strings.Contains(alone, value) && strings.Contains(got, value) {
						t.Errorf("%v: beside %s\n%s becomes %s", mode, neighbor, line, got)
					}
				}
			}
		}
	}
}

func TestStream_TokenBelowLogin(t *testing.T) {
	const login = "$ ziti edge login localhost:1280 -u admin -p "
	got := learnAndRedact(t, Secrets, login+"Tr0mbone-sk1es\nToken: 7c1f8b63-02d4-4f8e-9a37-e2b5d10c4f88")
	if want := login + "secret-1\nToken: secret-2"; got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}
