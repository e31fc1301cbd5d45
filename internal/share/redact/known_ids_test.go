package redact

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

func TestKnownID_StaysInUnknownField(t *testing.T) {
	const id = "4Hs8Zp2QkLm9XcV1bN7rTy"
	record := func(key string) string {
		return `{"level":"error","msg":"reroute failed","time":"2026-11-22T14:30:02.000Z","` + key + `":"` + id + `"}`
	}
	// These put the lines of a case into the shares of different workers.
	var filler []string
	for i := range 600 {
		filler = append(filler, fmt.Sprintf(`{"level":"info","msg":"circuit created","time":"2026-11-22T14:30:02.000Z",`+
			`"attempt":%d,"file":"github.com/openziti/ziti/controller/network/network.go:120"}`, i))
	}

	unknown, link := record("oldLink"), record("linkId")
	for name, c := range map[string]struct {
		mode  Mode
		lines []string
		stays bool
	}{
		"a link":               {Standard, []string{unknown, link}, true},
		"a router":             {Standard, []string{unknown, record("routerId")}, true},
		"in a sentence":        {Standard, []string{"gave up on " + id, link}, true},
		"never under its key":  {Standard, []string{unknown, record("newLink")}, false},
		"also a secret":        {Standard, []string{unknown, link, record("password")}, false},
		"also a name":          {Standard, []string{unknown, link, record("identityName")}, false},
		"the ID of a secret":   {Standard, []string{unknown, link, record("secretId")}, false},
		"the same in a text":   {Standard, []string{link, "the secret id: " + id}, false},
		"strict keeps nothing": {Strict, []string{unknown, link}, false},
	} {
		reversed := slices.Clone(c.lines)
		slices.Reverse(reversed)
		for _, lines := range [][]string{c.lines, reversed} {
			var spread []string
			for _, line := range lines {
				spread = append(append(spread, line), filler...)
			}

			want := 0
			if c.stays {
				want = len(lines)
			}
			for _, input := range [][]string{lines, spread} {
				if got := strings.Count(strings.Join(redactLines(t, c.mode, input), "\n"), id); got != want {
					t.Errorf("%s: the ID is in %d of %d lines, want %d; the first is %s", name, got, len(input), want, lines[0])
				}
			}
		}
	}
}
