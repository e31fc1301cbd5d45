package cmd

import (
	"bytes"
	"compress/gzip"
	"fmt"
	"strings"
	"testing"
)

func TestSearch_RawPrintsOriginalLinesFromAnyContainer(t *testing.T) {
	t.Parallel()
	const prefix = "Mar 04 09:00:00 gate4 ziti[81]: "
	crash := "panic: step out of range\n\ngoroutine 1 [running]:\n" + strings.Repeat("main.main()\n\t/src/main.go:1 +0x1\n", 200)

	for _, c := range []struct{ log, filter, want string }{
		{numberedRecords(prefix, 0, 30), `"step 17"`, numberedRecords(prefix, 17, 18)},
		{numberedRecords(prefix, 0, 3), `"ziti[81]"`, numberedRecords(prefix, 0, 3)},
		{strings.ReplaceAll(numberedRecords("", 0, 9), "\n", "\r\n"), "error", numberedRecords("", 0, 1)},
		{numberedRecords("", 1, 3) + "odd \x1b[2J text\n", "odd", `odd \x1b[2J text` + "\n"},
		{numberedRecords("", 0, 3) + crash, `"out of range"`, crash},
	} {
		var packed bytes.Buffer
		w := gzip.NewWriter(&packed)
		fmt.Fprint(w, c.log)
		must(t, w.Close())

		for form, input := range map[string]struct{ stdin, path string }{
			"file":            {"", writeSearchLogs(t, "a.log", c.log)},
			"compressed file": {"", writeSearchLogs(t, "a.log.gz", packed.String())},
			"pipe":            {c.log, "-"},
			"compressed pipe": {packed.String(), "-"},
		} {
			if out, errOut, _ := zlog(t, input.stdin, "search", c.filter, input.path, "-o", "raw"); out != c.want {
				t.Errorf("%s in a %s: got %.300q, want %.300q\n%s", c.filter, form, out, c.want, errOut)
			}
		}
	}
}

func TestSearch_AbsentPhraseStillReportsDoubts(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ log, wantErr string }{
		{numberedRecords("", 0, 9), "zlog: no record matches"},
		{numberedRecords("", 0, 9) + strings.Repeat("\nno record\n", 9), "may miss matches"},
	} {
		out, errOut, code := zlog(t, c.log, "search", `"no such words"`, "-c")
		if out != "0\n" || code != exitNoMatch || !strings.Contains(errOut, c.wantErr) {
			t.Errorf("got %q, %q and status %d; want %q", out, errOut, code, c.wantErr)
		}
	}
}
