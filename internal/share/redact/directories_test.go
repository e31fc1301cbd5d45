package redact

import (
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
)

func TestAppendPath_StrictReplacesTheWholeDirectory(t *testing.T) {
	for _, odd := range []string{"ü", "日本", "//", "=", "[", "&", " ", "("} {
		t.Run(odd, func(t *testing.T) {
			r, err := New(Strict)
			if err != nil {
				t.Fatal(err)
			}
			path := "/srv/ziti/m" + odd + "qzxa/a.pem"

			got := string(r.appendPath(nil, path))
			sentence := r.redactOwnText("It could not read "+path, diagnosis.ProseText)

			if strings.Contains(got, "qzxa") || sentence != "It could not read "+got {
				t.Errorf("got %s, and the sentence %q", got, sentence)
			}
		})
	}
}

func TestDirectories_AreLearnedFromFreeText(t *testing.T) {
	r, err := New(Strict)
	if err != nil {
		t.Fatal(err)
	}
	r.RewoundStream("a.log").Learn([]byte("cannot open [/srv/ziti/müqzxa/a.pem]"))

	got := r.RedactKnown("ls /srv/ziti/müqzxa")

	if !r.isAlias(strings.TrimPrefix(got, "ls /")) {
		t.Errorf("got %s", got)
	}
}
