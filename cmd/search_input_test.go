package cmd

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// writeSearchLogs returns a directory with some files, given as pairs of a name and a text.
func writeSearchLogs(t *testing.T, namesAndTexts ...string) string {
	t.Helper()
	dir := t.TempDir()
	for i := 0; i < len(namesAndTexts); i += 2 {
		must(t, os.WriteFile(filepath.Join(dir, namesAndTexts[i]), []byte(namesAndTexts[i+1]), 0o600))
	}
	return dir
}

// numberedRecords returns a JSON record for each second in a range. Every tenth is an error.
func numberedRecords(prefix string, from, to int) string {
	var b strings.Builder
	for i := from; i < to; i++ {
		level := map[bool]string{true: "error", false: "info"}[i%10 == 0]
		fmt.Fprintf(&b, `%s{"level":%q,"msg":"step %d","time":"2026-03-04T09:%02d:%02d.125Z"}`+"\n", prefix, level, i, i/60, i%60)
	}
	return b.String()
}

func TestSearch_OverlapCountsOnce(t *testing.T) {
	t.Parallel()
	for _, test := range []struct{ older, newer [2]int }{
		{[2]int{0, 60}, [2]int{25, 100}}, {[2]int{0, 100}, [2]int{55, 75}}, {[2]int{0, 80}, [2]int{55, 100}},
	} {
		dir := writeSearchLogs(t, "router.log.1", numberedRecords("", test.older[0], test.older[1]),
			"router.log", numberedRecords("", test.newer[0], test.newer[1]))
		for filter, want := range map[string]string{"": "100\n", "step": "100\n", "error": "10\n"} {
			if out, message, _ := zlog(t, "", "search", filter, "-c", dir); out != want {
				t.Errorf("%v, %q: %s%s", test, filter, out, message)
			}
		}
	}
}

func TestSearch_FindsOtherProgramsInJournal(t *testing.T) {
	t.Parallel()
	const certbot = "Mar 04 09:00:05 edge1 certbot[902]: Failed to renew certificate\n"
	const caddy = `Mar 04 09:00:04 edge1 caddy[8]: {"level":"error","msg":"old","time":"2026-03-01T09:00:00Z"}` + "\n"
	own := numberedRecords("Mar 04 09:00:00 edge1 ziti[7]: ", 0, 30)
	kernel := strings.Repeat("Mar 04 09:00:40 edge1 kernel: eth0 flaps\n", 10_050) // more than a diagnosis reads

	for name, args := range map[string][]string{
		"file":                 {writeSearchLogs(t, "journal.log", certbot+own+kernel)},
		"pipe":                 {"-"},
		"beside a unit's":      {writeSearchLogs(t, "journal.log", certbot+own+kernel, "a.log", own)},
		"beside its own copy":  {writeSearchLogs(t, "journal.log", certbot+own+kernel, "a.log", certbot+own)},
		"cut by an old record": {writeSearchLogs(t, "journal.log", own+caddy+certbot+kernel, "a.log", own+certbot)},
	} {
		out, message, _ := zlog(t, certbot+own+kernel, append([]string{"search", "certbot"}, args...)...)
		if strings.Count(out, "\n") != 1 || !strings.HasSuffix(out, "-03-04 09:00:05.000  edge1  -        certbot[902]: Failed to renew certificate\n") {
			t.Errorf("%s:\n%s%s", name, out, message)
		}
		if out, _, _ := zlog(t, certbot+own+kernel, append([]string{"search", "flaps", "-c"}, args...)...); out != "10050\n" {
			t.Errorf("%s: %s lines of the kernel", name, out)
		}
	}
}

func TestSearch_KeysSayWhoIsAffected(t *testing.T) {
	t.Parallel()
	dir := writeSearchLogs(t, "host.log", ""+
		"(7)[2026-03-04T09:00:00.000Z]   ERROR tunnel-cbs:ziti_hosting.c:363 on_hosted_tcp_server_connect_complete() "+
		"hosted_service[wiki] client[laptop-1] client_src_addr[tcp:100.64.0.1:36452]: connect to tcp:db.internal:5432 failed: connection refused\n",
		"ctrl.log", ""+
			`{"level":"error","msg":"failed to appendEntries to","peer":{"Suffrage":0,"ID":"ctrl2","Address":"tls:ctrl2:6262"},"error":"read tcp 198.51.100.96:8442->198.51.100.90:52522: EOF","time":"2026-03-04T09:00:01.000Z"}`+"\n"+
			`{"level":"warning","msg":"odd","service":"git","error":"no service=wiki","remote":"[2001:db8::1]:4001","time":"2026-03-04T09:00:02.000Z"}`+"\n")

	for args, want := range map[string]string{
		"warn --count-by service":                "1  git\n1  wiki\n",
		"service=wiki --count-by client,address": "1  laptop-1  tcp:db.internal:5432\n",
		"service!=wiki -c":                       "2\n",
		"peer.id=ctrl2 --count-by peer.id":       "1  ctrl2\n",
		"service=wik -c":                         "0\n",
		"client=laptop-* -c":                     "1\n",
		"peer=ctrl2 --count-by peer":             "1  ctrl2\n",
		"address.host=db.internal -c":            "1\n",
		"warn --count-by remote.host":            "1  2001:db8::1\n",
		"peer=ctrl2 --count-by message":          "1  failed to appendEntries to | read tcp <addr>-><addr>: EOF\n",
	} {
		if out, message, _ := zlog(t, "", append(strings.Fields("search "+args), dir)...); out != want {
			t.Errorf("%s:\n%s%s", args, out, message)
		}
	}

	out, _, _ := zlog(t, "", "search", "odd", "-B", "1", "-o", "jsonl", dir)
	if !strings.Contains(out, `"peer":"ctrl2"`) || strings.Count(out, `"context":true`) != 1 || !strings.Contains(out, `"fields":{"error"`) {
		t.Error(out)
	}
}

// startSearch runs a search until the test ends. expect waits for the next line of its output, which must have a text.
func startSearch(t *testing.T, stdin io.Reader, args ...string) (expect func(text string), wait func() int) {
	ctx, cancel := context.WithCancel(t.Context())
	output, w := io.Pipe()
	code := make(chan int, 1)
	go func() {
		code <- newEnv(stdin, w, io.Discard, builtinPack).run(ctx, append([]string{"search"}, args...))
		w.Close()
	}()
	t.Cleanup(func() {
		cancel()
		io.Copy(io.Discard, output)
	})

	lines := bufio.NewScanner(output)
	expect = func(text string) {
		t.Helper()
		if !lines.Scan() || !strings.Contains(lines.Text(), text) {
			t.Fatalf("got %q, want %q", lines.Text(), text)
		}
	}
	return expect, func() int { return <-code }
}

func TestSearch_FollowsPipeWithNeighbors(t *testing.T) {
	t.Parallel()
	stdin, w := io.Pipe()
	defer w.Close()
	expect, wait := startSearch(t, stdin, "error", "-f", "-C", "1")

	io.WriteString(w, numberedRecords("", 8, 11))
	expect("stdin-2 ")
	expect("stdin:3 ")
	io.WriteString(w, numberedRecords("", 11, 21))
	for _, text := range []string{"step 11", "--", "step 19", "step 20"} {
		expect(text)
	}
	w.Close()
	if code := wait(); code != exitOK {
		t.Errorf("exit status %d", code)
	}
}

func TestSearch_FollowsFilesAcrossRotation(t *testing.T) {
	t.Parallel()
	dir := writeSearchLogs(t, "a.log", numberedRecords("", 0, 75))
	expect, _ := startSearch(t, strings.NewReader(""), "error since:09:01", "-f", dir)
	expect("step 60")
	expect("step 70")

	name := filepath.Join(dir, "a.log")
	must(t, os.Rename(name, name+".1"))
	must(t, os.WriteFile(name, []byte(numberedRecords("", 75, 85)), 0o600))
	expect("step 80")
	must(t, os.WriteFile(filepath.Join(dir, "b.log"), []byte(numberedRecords("", 90, 91)), 0o600))
	expect("step 90")
}

func TestSearch_SaysWhenGrepWouldFindOtherRecords(t *testing.T) {
	t.Parallel()
	const logs = "../testdata/logs/quorum-loss"
	for filter, want := range map[string]string{
		"entering leader state":              `"entering leader state"`,
		"failed.*heartbeat|election timeout": "/failed.*heartbeat|election timeout/",
		"error heartbeat|vote":               "",
		`"entering leader state"`:            "",
		"ctrl2":                              "",
		"127.0.2.2:6262":                     "stands for the records by or about ctrl2",
	} {
		_, message, code := zlog(t, "", "search", filter, logs, "-c")
		if code != exitOK || !strings.Contains(message, want) || want == "" && message != "" {
			t.Errorf("%s: exit status %d: %s", filter, code, message)
		}
	}
}
