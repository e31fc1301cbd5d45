package cmd

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"fmt"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"

	tea "github.com/charmbracelet/bubbletea"
	"github.com/modelcontextprotocol/go-sdk/mcp"

	"zlog/tui"
)

const (
	searchLogA = `{"level":"info","msg":"entering follower state","term":2,"time":"2026-03-04T09:00:00.000Z"}
{"level":"error","msg":"audit 17 refused","address":"10.0.0.1","id":"42","time":"2026-03-04T09:00:02.000Z"}
{"level":"error","msg":"audit 18 refused","address":"10.0.0.2","term":3,"time":"2026-03-04T09:11:00.000Z"}
`
	searchLogB = `{"level":"error","msg":"audit 19 refused","address":"10.0.0.2","time":"2026-03-04T09:00:01.000Z"}
{"level":"warning","msg":"odd \u001b[2J\nb.log:1 text","time":"2026-03-04T09:00:03.000Z"}
`
)

// searchLogs returns a directory with a plain log and a compressed one.
func searchLogs(t *testing.T) string {
	t.Helper()
	var packed bytes.Buffer
	w := gzip.NewWriter(&packed)
	_, err := w.Write([]byte(searchLogB))
	must(t, err)
	must(t, w.Close())

	dir := t.TempDir()
	must(t, os.WriteFile(filepath.Join(dir, "a.log"), []byte(searchLogA), 0o600))
	must(t, os.WriteFile(filepath.Join(dir, "b.log.gz"), packed.Bytes(), 0o600))
	return dir
}

func TestSearch_PrintsAndCounts(t *testing.T) {
	t.Parallel()
	dir := searchLogs(t)
	for _, test := range []struct {
		args         []string
		out, message string
		code         int
	}{
		{args: []string{"error", "--until", "09:01"}, out: "" +
			"b.log.gz:1     2026-03-04 09:00:01.000  b.log  error    audit 19 refused  address=10.0.0.2\n" +
			"a.log:2     2026-03-04 09:00:02.000  a.log  error    audit 17 refused  address=10.0.0.1  id=42\n"},
		{args: []string{"odd"}, out: "b.log.gz:2     2026-03-04 09:00:03.000  b.log  warning  odd \\x1b[2J\n    b.log:1 text\n"},
		{args: []string{"term>2", "-o", "jsonl"}, out: `{"source":"a.log","line":3,"node":"a","time":"2026-03-04T09:11:00.000Z",` +
			`"level":"error","msg":"audit 18 refused","fields":{"address":"10.0.0.2","term":3},"address":"10.0.0.2"}` + "\n"},
		{args: []string{"", "--count-by", "address"}, out: "2  10.0.0.2\n1  10.0.0.1\n", message: `2 records without "address"`},
		{args: []string{"error", "--count-by", "message", "-o", "jsonl"}, out: `{"value":"audit <n> refused","count":3}` + "\n"},
		{args: []string{"", "--node", "a", "--count-by", "level"}, out: "2  error\n1  info\n"},
		{args: []string{"level=info", "--count-by", "node"}, out: "1  a.log\n"},
		{args: []string{"", "--count-by", "5m"}, out: "4  2026-03-04 09:00:00\n0  2026-03-04 09:05:00\n1  2026-03-04 09:10:00\n"},
		{args: []string{"error", "--count-by", "addresz"}, message: "their fields include address, id and term"},
		{args: []string{"", "--count-by", "5x"}, message: "a duration such as 5m", code: exitError},
		{args: []string{"error", "-c", "-i", "-C", "1"}, out: "3\n"},
		{args: []string{"error", "--node", "a", "--node", "b.log", "--count-by", "node", "--count-by", "address"},
			out: "1  a.log  10.0.0.1\n1  a.log  10.0.0.2\n1  b.log  10.0.0.2\n"},
		{args: []string{"term=3", "--count-by", "node,level", "-o", "jsonl"}, out: `{"value":["a","error"],"count":1}` + "\n"},
		{args: []string{`"audit 19"|follower`, "-A", "1", "--until", "09:00:01"}, out: "" +
			"a.log:1     2026-03-04 09:00:00.000  a.log  info     entering follower state  term=2\n" +
			"a.log-2     2026-03-04 09:00:02.000  a.log  error    audit 17 refused  address=10.0.0.1  id=42\n--\n" +
			"b.log.gz:1     2026-03-04 09:00:01.000  b.log  error    audit 19 refused  address=10.0.0.2\n" +
			"b.log.gz-2     2026-03-04 09:00:03.000  b.log  warning  odd \\x1b[2J\n    b.log:1 text\n"},
		{args: []string{"odd", "--color", "always"}, out: "\x1b[35mb.log.gz:2   \x1b[0m  2026-03-04 09:00:03.000  b.log  warning  " +
			"\x1b[1;31modd\x1b[0m \\x1b[2J\n    b.log:1 text\n"},
		{args: []string{"zebrafish", "-c"}, out: "0\n", message: "no record matches zebrafish", code: exitNoMatch},
		{args: []string{"follower error"}, message: "  1  follower  (word)\n  3  error ", code: exitNoMatch},
		{args: []string{"msg=refused"}, message: "matches 3 records:\n  msg=*refused*\n", code: exitNoMatch},
		{args: []string{"audit OR odd", "-c"}, out: "0\n", message: "OR is treated as text", code: exitNoMatch},
		{args: []string{"since:10:00"}, message: "the logs cover 2026-03-04 09:00:00 to 09:11:00 UTC", code: exitNoMatch},
		{args: []string{"error", "-f", "-c"}, message: "--follow cannot be used with -c", code: exitError},
		{args: []string{"error", "-v"}, message: "write !word", code: exitError},
		{args: []string{"node=c"}, message: "unknown node", code: exitNoMatch},
		{args: []string{`é "open`}, message: "column 3: missing closing quote; write \"exact text\" or key=\"two words\"\n  é \"open\n    ^\n", code: exitError},
		{args: []string{"rule:nothing"}, message: "no rule matches", code: exitError},
		{args: []string{"term<3", "--count-by", "term", "missing.log"}, out: "1  2\n", message: "missing.log", code: exitError},
	} {
		out, message, code := zlog(t, "", append(append([]string{"search"}, test.args...), dir)...)
		quoted, _ := json.Marshal(dir + string(filepath.Separator))
		out = strings.NewReplacer(dir+string(filepath.Separator), "", strings.Trim(string(quoted), `"`), "").Replace(out)
		if out != test.out || code != test.code || !strings.Contains(message, test.message) {
			t.Errorf("%q: exit status %d\n%s\n%s", test.args, code, out, message)
		}
	}
}

// A time term makes search index every record, and not only those with the text.
func TestSearch_PartialIndexFindsWhatACompleteOneDoes(t *testing.T) {
	t.Parallel()
	file := filepath.Join(t.TempDir(), "mixed.log")
	must(t, os.WriteFile(file, []byte(searchLogA+"a NEEDLE in plain text\n"+
		"[2026-03-04T09:12:00.000Z]   ERROR ziti-sdk:ziti.c:12 run() failed:\n  a needle below\n"+
		`Mar 04 09:13:00 host ziti[7]: {"level":"info","msg":"wrapped needle","time":"2026-03-04T09:13:00.000Z"}`+"\n"+
		"panic: oops\n\ngoroutine 1 [running]:\nmain.needle()\n\t/src/main.go:1 +0x1\n"), 0o600))

	partial, _, _ := zlog(t, "", "search", "needle", file, "-o", "jsonl")
	complete, _, _ := zlog(t, "", "search", "needle until:2099-01-01", file, "-o", "jsonl")
	if partial != complete || strings.Count(partial, "\n") != 4 {
		t.Errorf("partial:\n%s\ncomplete:\n%s", partial, complete)
	}
}

func TestSearch_ReadsPipeInAnyEncoding(t *testing.T) {
	t.Parallel()
	utf16 := "\xff\xfe" + strings.Join(strings.Split(searchLogA, ""), "\x00") + "\x00"
	for _, input := range []string{searchLogA, utf16} {
		out, message, code := zlog(t, input, "search", "id=42", "-o", "jsonl")
		if code != exitOK || !strings.Contains(out, `"line":2,`) || !strings.Contains(out, `"id":"42"`) {
			t.Errorf("exit status %d\n%s\n%s", code, out, message)
		}
	}
}

func TestSearch_ReadsLogStore(t *testing.T) {
	t.Parallel()
	store := &fakeVictoriaLogs{}
	store.put(slices.Collect(strings.Lines(searchLogA))...)
	server := httptest.NewServer(store)
	defer server.Close()

	out, message, code := zlog(t, "", "search", "term>2", "-o", "jsonl", "--from", "victorialogs+"+server.URL,
		"--since", "2026-03-04T00:00:00Z", "--until", "2026-03-05T00:00:00Z")
	if code != exitOK || strings.Count(out, "\n") != 1 || !strings.Contains(out, `"msg":"audit 18 refused"`) {
		t.Errorf("exit status %d\n%s\n%s", code, out, message)
	}
}

type closedPipe struct{}

func (closedPipe) Write([]byte) (int, error) { return 0, syscall.EPIPE }

func TestSearch_ClosedPipeEndsQuietly(t *testing.T) {
	t.Parallel()
	var message bytes.Buffer
	if code := Main([]string{"search", ""}, strings.NewReader(searchLogA), closedPipe{}, &message, builtinPack); code != exitOK || message.Len() > 0 {
		t.Errorf("exit status %d, %s", code, &message)
	}
}

func TestSearch_PathNamedSearchIsStillDiagnosed(t *testing.T) {
	t.Chdir(searchLogs(t))
	must(t, os.Rename("a.log", "search"))
	for want, args := range map[string][]string{
		`"verdict"`: {"search", "b.log.gz", "-o", "json"},
		`"fields"`:  {"search", "audit", "b.log.gz", "-o", "jsonl"},
	} {
		if out, message, _ := zlog(t, "", args...); !strings.Contains(out, want) {
			t.Errorf("%q lacks %s:\n%.300s%s", args, want, out, message)
		}
	}
}

func TestUnknownCommand_SuggestsOnlyWhatIsClose(t *testing.T) {
	t.Parallel()
	for typed, want := range map[string]string{
		"grep leader .": `"zlog search leader ."`, "events .": `"zlog search FILTER ."`, "top .": "see zlog --help",
		"tiu": `"zlog tui"`, "serach": `"zlog search FILTER"`,
	} {
		if _, message, _ := zlog(t, "", strings.Fields(typed)...); !strings.Contains(message, want) {
			t.Errorf("%s: %s", typed, message)
		}
	}
}

func TestSearch_SelectsTheSameRecordsAsTUIAndMCP(t *testing.T) {
	t.Parallel()
	paths, err := filepath.Glob("../testdata/logs/quorum-loss/ctrl*.log")
	must(t, err)
	_, logs, last := loadTUI(t, false, nil, paths...)
	session := connectMCP(t, paths...)

	for _, filter := range []string{
		"level=error node=ctrl1 since:19:34:50", "term>2", "term<=99 ctrl2", `"entering leader state"`, "level=info !raft node=ctrl3 /listen|start/",
		"rule:quorum-loss", "warn !rule:raft-* until:19:34:44",
	} {
		out, _, _ := zlog(t, "", append([]string{"search", filter, "-o", "jsonl"}, paths...)...)
		var printed []string
		for line := range strings.Lines(out) {
			var r jsonRecord
			must(t, json.Unmarshal([]byte(line), &r))
			printed = append(printed, fmt.Sprint(filepath.Base(r.Source), ":", r.Line))
		}

		saved := t.TempDir()
		screen := newTUIDriver(t, logs, last, tui.Options{Dir: saved})
		screen.resize(80, 24)
		screen.press("2", "f")
		screen.send(tea.KeyMsg{Type: tea.KeyRunes, Runes: []rune(filter)}) // each key alone would start a scan
		screen.press("enter")
		screen.send(tea.KeyMsg{Type: tea.KeyCtrlS})
		view, _ := os.ReadFile(filepath.Join(saved, "zlog-view.log"))
		shown := regexp.MustCompile(`(?m)^ctrl\d[.\w]*:\d+`).FindAllString(string(view), -1)

		served := searchMCP(t, session, filter)
		if len(printed) == 0 || !slices.Equal(printed, shown) || !slices.Equal(printed, served) {
			t.Errorf("%s:\nsearch %v\nTUI    %v\nMCP    %v", filter, printed, shown, served)
		}
	}
}

// searchMCP returns the positions of all records that search_logs finds.
func searchMCP(t *testing.T, session *mcp.ClientSession, filter string) (positions []string) {
	t.Helper()
	for {
		args := map[string]any{"filter": filter, "offset": len(positions), "limit": 50}
		res, err := session.CallTool(t.Context(), &mcp.CallToolParams{Name: "search_logs", Arguments: args})
		must(t, err)
		var page struct {
			Records []struct {
				Source string
				Line   int
			}
			Total int
		}
		must(t, json.Unmarshal([]byte(res.Content[0].(*mcp.TextContent).Text), &page))
		for _, r := range page.Records {
			positions = append(positions, fmt.Sprint(filepath.Base(r.Source), ":", r.Line))
		}
		if len(page.Records) == 0 || len(positions) >= page.Total {
			return positions
		}
	}
}

func TestSearch_CountsByMemberWithDotInItsName(t *testing.T) {
	t.Parallel()
	const line = `{"change":{"src":"rest","src.remote":"192.0.2.7"},"a.b":{"c":"d"},"level":"info","msg":"changed",` +
		`"time":"2026-03-04T09:00:00.000Z"}` + "\n"
	out, errOut, _ := zlog(t, line, "search", "changed", "--count-by", "change.src.remote,a.b.c")
	if !strings.Contains(out, "1  192.0.2.7  d") {
		t.Errorf("got %s%s", out, errOut)
	}
}

// A phrase skips the files that lack it and, in a single log, the dials and Raft entries. A time term prevents both.
func TestSearch_PhraseFindsWhatAFullAnalysisDoes(t *testing.T) {
	t.Parallel()
	dials, raft := filepath.Join("..", "testdata", "dial", "billing"), filepath.Join("..", "testdata", "logs", "quorum-loss")
	for _, c := range [][2]string{
		{dials, "refused"}, {filepath.Join(dials, "host.log"), "refused"},
		{raft, "quorum"}, {filepath.Join(raft, "ctrl1.log"), "leader"},
	} {
		fast, _, code := zlog(t, "", "search", c[1], c[0])
		full, _, _ := zlog(t, "", "search", c[1]+" until:2099-01-01", c[0])
		if fast != full || code != 0 {
			t.Errorf("%v: exit status %d, with:\n%s\nwant:\n%s", c, code, fast, full)
		}
	}
}
