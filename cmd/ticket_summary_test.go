package cmd

import (
	"compress/gzip"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
)

func checkTexts(t *testing.T, name, out string, wanted, unwanted []string) {
	t.Helper()
	for _, text := range wanted {
		if !strings.Contains(out, text) {
			t.Errorf("%s lacks %q:\n%.6000s", name, text, out)
		}
	}
	for _, text := range unwanted {
		if strings.Contains(out, text) {
			t.Errorf("%s has %q:\n%.6000s", name, text, out)
		}
	}
}

func TestTicketSummary_OpensEveryReport(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "demo")
	zlog(t, "", "demo", "--save", dir)
	post, _, _ := strings.Cut(newTicket(t, dir).post, "**Attached:**")
	markdown, _, _ := zlog(t, "", "report", dir, "-o", "markdown")
	unfolded, _, _ := strings.Cut(markdown, "<details>")
	opening, observations, _ := strings.Cut(post, "### ")
	observations, _, _ = strings.Cut(observations, "Names of the form")
	isInOrder := strings.HasPrefix(unfolded, opening+"### Next steps\n"+assumedPackage) && strings.Contains(markdown, "\n\n### "+observations)
	if !isInOrder || strings.Count(unfolded, "\n") > 45 {
		t.Errorf("the report does not open with the post and the steps, in one page:\n%s\n%s", unfolded, post)
	}
	if n := strings.Count(post, "\n- "); n > diagnosis.MaxObservations {
		t.Errorf("the summary has %d entries", n)
	}

	html, _, _ := zlog(t, "", "report", dir, "-o", "html")
	for name, out := range map[string]string{"Markdown": markdown, "HTML": html} {
		checkTexts(t, name, out, []string{
			"added member ctrl3 at tls:net-1.ip-3:6262", "removed member ctrl3 at tls:net-1.ip-3:6262",
			"net-1.ip-3 is an address of ctrl3", "and 2 more", "stopped cleanly", "ctrl3 joined as",
		}, []string{"service policy was created", "ctrl1 joined"})
	}

	brief, _, _ := zlog(t, "", "report", dir, "-o", "brief")
	checkTexts(t, "the brief", brief, []string{"added member ctrl3", "ctrl3: stopped cleanly"}, []string{"New messages"})

	strict, _, _ := zlog(t, "", "report", dir, "-o", "markdown", "--level", "strict")
	checkTexts(t, "the strict report", strict, []string{"added member"}, []string{"is an address of", "ctrl3"})
}

func TestTicketSummary_ShowsCommandsAndUnexplainedErrorsButNoEchoes(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	must(t, os.CopyFS(dir, os.DirFS("../testdata/networks/backend-stopped")))
	log, err := os.OpenFile(filepath.Join(dir, "ctrl-syd.log.gz"), os.O_APPEND|os.O_WRONLY, 0)
	must(t, err)
	packer := gzip.NewWriter(log)
	fmt.Fprintln(packer, `{"level":"error","msg":"audit hook gave up","circuitId":"wag9mEzXz7SWB7gssnyxDD","time":"2026-09-13T18:15:00.000Z"}`)
	must(t, errors.Join(packer.Close(), log.Close()))

	out, _, _ := zlog(t, "", "report", dir, "-o", "markdown")
	visible, _, found := strings.Cut(out, "<details><summary>At the end of each log</summary>")
	if !found {
		t.Errorf("the last lines are not folded:\n%.6000s", out)
	}
	checkTexts(t, "the visible page", visible, []string{"nc -vz", "gave up (circuitId="},
		[]string{"<details>", "received failed route status", "sending cleanup unroutes"})
}

func TestTicketSummary_QuotesOnlySharedLinesSinceTheOnset(t *testing.T) {
	t.Parallel()
	var log strings.Builder
	for minute := range 50 {
		at := fmt.Sprintf("2026-03-04T09:%02d:00", minute)
		add := func(level, msg, err string) {
			fmt.Fprintf(&log, `%s+0000 ctrl1 ziti[7]: {"level":%q,"msg":%q,"error":%q,"time":"%[1]s.000Z"}`+"\n",
				at, level, msg, err)
		}
		if minute >= 30 {
			add("error", "responded with error", "service aB3dE9fGh1 has no terminators")
		}
		switch minute {
		case 1:
			add("error", "handshake failed", "EOF")
		case 35, 41:
			add("error", "handshake failed", "read tcp 10.7.7.7:1280->10.7.7.8:4000: read: connection reset by peer")
			fmt.Fprintf(&log, "%s+0000 ctrl1 postgres[9]: ERROR: the table of salaries is locked\n", at)
		}
	}
	dir := t.TempDir()
	must(t, os.WriteFile(filepath.Join(dir, "ctrl1.log"), []byte(log.String()), 0o600))
	must(t, os.WriteFile(filepath.Join(dir, "notes.txt"), []byte("call the bank\nerror: the vault is open\n"), 0o600))

	checkTexts(t, "the post", newTicket(t, dir).post,
		[]string{"connection reset by peer", "×2, last at 09:41:00", "09:49:00 ctrl1: running"},
		[]string{"EOF", "10.7.7.", "salaries", "vault"})
}

// demoWith returns a directory with the demo's logs, in which ctrl2's has more lines.
func demoWith(t *testing.T, lines string) string {
	t.Helper()
	dir := filepath.Join(t.TempDir(), "demo")
	zlog(t, "", "demo", "--save", dir)
	file := filepath.Join(dir, "ctrl2.log")
	data, err := os.ReadFile(file)
	must(t, err)
	must(t, os.WriteFile(file, append(data, lines...), 0o600))
	return dir
}

func TestTicketSummary_QuotesPlainTextOnlyIfItIsAnError(t *testing.T) {
	t.Parallel()
	dir := demoWith(t, "password:\n  correct horse battery\nthe customer owes money\nbackup failed again\n")
	out, _, _ := zlog(t, "", "report", dir, "-o", "markdown", "--node", "ctrl2")
	checkTexts(t, "the report", out, []string{"backup failed"}, []string{"horse", "owes money", "was shortened"})
}

func TestTicketSummary_KeepsMembershipChangesInOrder(t *testing.T) {
	t.Parallel()
	var lines strings.Builder
	for i, command := range []int{0, 3, 0} { // add, remove, add
		fmt.Fprintf(&lines, `{"level":"info","msg":"updating configuration","time":"2026-11-22T20:12:%d0.000Z",`+
			`"command":%d,"server-id":"ctrl4","server-addr":"tls:127.0.3.4:6262"}`+"\n", i+1, command)
	}
	out, _, _ := zlog(t, "", "report", demoWith(t, lines.String()), "-o", "markdown")
	checkTexts(t, "the report", out,
		[]string{"- 20:12:10 ctrl2: added", "- 20:12:20 ctrl2: removed", "- 20:12:30 ctrl2: added"}, nil)
}

func TestTicketSummary_WithFilters(t *testing.T) {
	t.Parallel()
	dir := demoWith(t, "")
	out, _, _ := zlog(t, "", "report", dir, "-o", "markdown", "--since", "20:12:03")
	checkTexts(t, "--since", out, []string{"At the end of each log"}, []string{"linked no"})

	out, _, _ = zlog(t, "", "report", dir, "-o", "markdown", "--node", "ctrl3")
	checkTexts(t, "--node", out,
		[]string{"ctrl1: added member ctrl3", "ctrl2: removed member ctrl3"}, []string{"ctrl1: added member ctrl2"})
}

func TestTicket_MarkdownHasOnlyTheRecommendedProcedure(t *testing.T) {
	t.Parallel()
	dir := demoWith(t, "")
	markdown, _, _ := zlog(t, "", "report", dir, "-o", "markdown")
	checkTexts(t, "Markdown", markdown, []string{
		"**b.** To keep ctrl3's data", "(30 steps, which the HTML report and `zlog --verbose` list)",
		"Afterward, skip to step 4.", "**Warning:** anything that exists only on the other controllers will be lost",
		"**3.13**", "\n4. Export fresh logs", `"msg":"failed to get previous log"`,
	}, []string{"2b.1", "init-from-db", "| ctrl1.log:13 | 20:11:14 |", "Confirm that the restart was planned", "Ruled out"})

	html, _, _ := zlog(t, "", "report", dir, "-o", "html")
	verbose, _, _ := zlog(t, "", "diagnose", "--verbose", dir)
	for name, out := range map[string]string{"HTML": html, "--verbose": verbose} {
		checkTexts(t, name, out, []string{"2b.30", "init-from-db"}, nil)
	}
}
