package redact

import (
	"strings"
	"testing"

	"zlog/parser"
)

func TestPrompts_KeepShapeAndLoseNames(t *testing.T) {
	for _, line := range []string{
		"tkorvin@mercury:~$ nslookup x",
		"tkorvin@mercury.zorblat.example:~/zorblat$ nslookup x",
		"tkorvin@10.1.2.3:/home/tkorvin# nslookup x",
		"(venv) [tkorvin@mercury zorblat]$ nslookup x",
		"tkorvin@mercury zorblat % nslookup x",
		`PS C:\Users\tkorvin> nslookup x`,
		`PS C:\Users\Ada tkorvin> nslookup x`,
	} {
		for _, mode := range []Mode{Standard, Strict} {
			got := learnAndRedact(t, mode, line)
			if got[parser.PromptLength(got):] != "nslookup x" && mode == Standard || parser.PromptLength(got) == 0 {
				t.Errorf("%q became %q, which has another prompt", line, got)
			}
			for _, name := range []string{"tkorvin", "mercury", "zorblat", "10.1.2.3"} {
				if strings.Contains(got, name) {
					t.Errorf("%q became %q", line, got)
				}
			}
		}
	}
}
