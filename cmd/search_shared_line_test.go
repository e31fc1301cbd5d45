package cmd

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
)

func TestSearch_FindsEachRecordOfALateMessage(t *testing.T) {
	t.Parallel()
	shipped := func(from, to int) string {
		return fmt.Sprintf(`{"host":"gw1","message":%q}`+"\n", strings.TrimSpace(numberedRecords("", from, to)))
	}
	var log strings.Builder
	for i := range 1500 {
		log.WriteString(shipped(i, i+1))
	}
	log.WriteString(shipped(1500, 1503) + shipped(1503, 1504))
	dir := writeSearchLogs(t, "a.log", log.String())

	for filter, want := range map[string]string{
		`"step 1501"`:            "[step 1500 step 1501 step 1502]", // text matches the whole line
		`"step 1501" level=info`: "[step 1501 step 1502]",
		`"step 150" error`:       "[step 150 step 1500]",
		`/step 150[23]/`:         "[step 1500 step 1501 step 1502 step 1503]",
		`/step 150[03]/ error`:   "[step 1500]",
	} {
		out, errOut, _ := zlog(t, "", "search", filter, dir)
		if got := fmt.Sprint(regexp.MustCompile(`step \d+`).FindAllString(out, -1)); got != want || errOut != "" {
			t.Errorf("%s: got %s, want %s\n%s", filter, got, want, errOut)
		}
	}

	if out, _, _ := zlog(t, "", "search", `"step 1501"`, dir, "-o", "raw"); out != shipped(1500, 1503) {
		t.Errorf("-o raw prints %q", out)
	}
}
