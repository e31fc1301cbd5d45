package e2e

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/modelcontextprotocol/go-sdk/mcp"

	"zlog/internal/base/testscope"
)

var mcpBenchMB = flag.Int("mcp-mb", 50, "size of the logs in BenchmarkMCP, in megabytes")

// assistant is an MCP client connected to a zlog process.
type assistant struct {
	testing.TB
	*mcp.ClientSession
	pid        int
	tempDir    string          // the server's TMPDIR
	transcript strings.Builder // every result so far
}

// mcpResult has the fields of all tool results that the tests look at.
type mcpResult struct {
	Verdict, Text, ID string
	Total             int
	NextOffset        int `json:"next_offset"`
	Records           []mcpRecord
	Findings          []struct {
		ID       string
		Evidence []mcpRecord
	}
	Services []struct {
		Service string
		Failed  int
	}
	Path []struct{ State string }
}

type mcpRecord struct {
	Source, Node, Text string
	Line               int
}

// zlogPath returns the program that TestMain has put on the PATH as zlog.
func zlogPath(t testing.TB) string {
	t.Helper()
	bin, err := exec.LookPath("zlog")
	if err != nil {
		t.Fatal(err)
	}
	return bin
}

func connect(t testing.TB, bin string, args ...string) *assistant {
	t.Helper()
	a := &assistant{TB: t, tempDir: t.TempDir()}
	server := exec.Command(bin, append([]string{"mcp"}, args...)...)
	server.Env = append(os.Environ(), "TMPDIR="+a.tempDir, "XDG_CONFIG_HOME="+t.TempDir())
	client := mcp.NewClient(&mcp.Implementation{Name: "test", Version: "1"}, nil)
	var err error
	if a.ClientSession, err = client.Connect(t.Context(), &mcp.CommandTransport{Command: server}, nil); err != nil {
		t.Fatal(err)
	}
	a.pid = server.Process.Pid
	t.Cleanup(func() { _ = a.Close() })
	return a
}

// try calls a tool with arguments in JSON. A tool's failure is returned as an error.
func (a *assistant) try(ctx context.Context, tool, args string) (out mcpResult, err error) {
	res, err := a.CallTool(ctx, &mcp.CallToolParams{Name: tool, Arguments: json.RawMessage(args)})
	if err != nil {
		return out, err
	}
	text := res.Content[0].(*mcp.TextContent).Text
	if a.transcript.WriteString(text); res.IsError {
		return out, errors.New(text)
	}
	data, _ := json.Marshal(res.StructuredContent)
	return out, json.Unmarshal(data, &out)
}

func (a *assistant) call(tool, format string, args ...any) mcpResult {
	a.Helper()
	out, err := a.try(a.Context(), tool, fmt.Sprintf(format, args...))
	if err != nil {
		a.Fatalf("%s %s: %v", tool, fmt.Sprintf(format, args...), err)
	}
	return out
}

// cpuSeconds returns the CPU time that the server has used, or 0 on systems without /proc.
func (a *assistant) cpuSeconds() float64 {
	stat, _ := os.ReadFile(fmt.Sprintf("/proc/%d/stat", a.pid))
	var user, system float64 // in hundredths of a second
	if fields := strings.Fields(string(stat)); len(fields) > 14 {
		_, _ = fmt.Sscan(fields[13]+" "+fields[14], &user, &system)
	}
	return (user + system) / 100
}

func TestMCP(t *testing.T) {
	t.Parallel()
	bin := zlogPath(t)
	cases := map[string]func(*testing.T, string){
		"investigation": testMCPInvestigation, "dial": testMCPDial, "bad requests": testMCPBadRequests,
		"planted secrets": testMCPPlantedSecrets, "search": testMCPSearch, "references": testMCPReferences, "names": testMCPNames,
	}
	for name, test := range testscope.SampleMap(t, cases, 1) {
		t.Run(name, func(t *testing.T) { test(t, bin) })
	}
}

func testMCPInvestigation(t *testing.T, bin string) {
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS("testdata/logs/two-bootstrapped-join")); err != nil {
		t.Fatal(err)
	}
	a := connect(t, bin, dir)
	for tool, err := range a.Tools(t.Context(), nil) {
		if err != nil || !tool.Annotations.ReadOnlyHint || tool.OutputSchema == nil {
			t.Errorf("tool %+v must be read-only and typed: %v", tool, err)
		}
	}
	finding := a.call("diagnose", `{}`).Findings[0]
	if finding.ID != "two-bootstrapped-clusters-joined" {
		t.Fatalf("first finding: %s", finding.ID)
	}
	if err := os.RemoveAll(dir); err != nil { // the snapshot outlives the logs
		t.Fatal(err)
	}

	e := finding.Evidence[0]
	around := a.call("show_context", `{"source":%q,"line":%d,"before":2,"after":0}`, e.Source, e.Line).Records
	if len(around) != 3 || around[2].Text != e.Text || around[0].Line != e.Line-2 || around[0].Source != e.Source {
		t.Errorf("context of %+v: %+v", e, around)
	}
	if got := a.call("explain_message", `{"message":%q}`, e.Text); got.ID == "" {
		t.Errorf("no explanation for %s", e.Text)
	}
	const procedure = `{"id":"recipe-rejoin-node","ziti_version":"2.0.3","installation":"package"}`
	if got := a.call("show_rule", procedure); !strings.Contains(got.Text, "ziti agent cluster add") {
		t.Errorf("procedure: %s", got.Text)
	}

	seen := map[mcpRecord]bool{}
	page := mcpResult{}
	for more := true; more; more = page.NextOffset > 0 {
		page = a.call("search_logs", `{"filter":"level>=error node=ctrl2","limit":3,"offset":%d}`, page.NextOffset)
		for _, r := range page.Records {
			if seen[r] = true; r.Node != "ctrl2" || !strings.Contains(r.Text, `"level":"error"`) {
				t.Errorf("unexpected match: %+v", r)
			}
		}
	}
	if len(seen) != page.Total || page.Total <= 3 {
		t.Errorf("paging returned %d of %d matches", len(seen), page.Total)
	}
	for filter, want := range map[string]bool{"net-1.ip-2": true, "127.0.2.2": false, "/127.0.2/": false, "rule:apply*": true} {
		if got := a.call("search_logs", `{"filter":%q}`, filter).Total; got > 0 != want {
			t.Errorf("%s has %d matches", filter, got)
		}
	}

	if err := a.Close(); err != nil {
		t.Errorf("exit: %v", err)
	}
	if left, _ := os.ReadDir(a.tempDir); len(left) > 0 {
		t.Errorf("temporary files remain: %v", left)
	}
}

func testMCPDial(t *testing.T, bin string) {
	a := connect(t, bin, "testdata/dial/billing")
	service := a.call("trace_dial", `{}`).Services[0]
	got := a.call("trace_dial", `{"service":%q}`, service.Service)
	if service.Failed == 0 || got.Services[0] != service || !strings.Contains(fmt.Sprint(got.Path), "failed") {
		t.Errorf("service %+v: %+v", service, got)
	}
	if strings.Contains(a.transcript.String(), a.tempDir) {
		t.Errorf("a result names the snapshot's directory: %s", &a.transcript)
	}
}

func testMCPSearch(t *testing.T, bin string) {
	log := controllerLine("error", "no luck", 0, `"error":"no route a \u003e b for \"job-2\"",`) +
		controllerLine("error", "no route a > b for job-21", 1)
	a := connect(t, bin, "--level", "off", putFile(t, filepath.Join(t.TempDir(), "ctrl1.log"), log))
	for filter, want := range map[string]int{
		`"route a > b"`: 2, `error="no route a > b*"`: 1, `!"a > b"`: 0, `"a \u003e b"`: 1, `/for "job/`: 1,
		"job-2": 1, `"for job-2"`: 0, "job": 2,
	} {
		if got := a.call("search_logs", `{"filter":%q}`, filter).Total; got != want {
			t.Errorf("%s has %d matches, want %d", filter, got, want)
		}
	}
}

func testMCPNames(t *testing.T, bin string) {
	a := connect(t, bin, "--level", "off", "testdata/networks/site-uplink-down")
	count := func(filter string) int { return a.call("search_logs", `{"filter":%q}`, filter).Total }
	const name = "er-syd"
	for _, other := range []string{"H858Vm0r63", "198.51.100.185", "er-syd.ziti.northwind.example"} {
		if count(`"`+other+`"`) >= count(name) || count(other) != count(name) {
			t.Errorf("%s selects %d lines, and %s %d", other, count(other), name, count(name))
		}
	}
	if count(name+` "198.51.100.185" !"`+name+`" node!=`+name) == 0 {
		t.Error("the name selects no line that has only the address")
	}
}

// Whatever diagnose returns must be valid as an argument of the other tools.
func testMCPReferences(t *testing.T, bin string) {
	unknown := putFile(t, filepath.Join(t.TempDir(), "ctrl1.log"), controllerLine("fatal", "the widget is sideways", 0))
	config := putFile(t, filepath.Join(t.TempDir(), "ctrl1.yml"),
		"v: 3\nidentity:\n  cert: c.pem\nctrl:\n  listener: tls:0.0.0.0:6262\ncluster:\n  dataDir: /data\n")
	template := regexp.MustCompile(`\s\{[a-z][^{}]*\}`)
	for _, input := range []string{"testdata/dial/billing", "testdata/logs/quorum-loss", unknown, config} {
		a := connect(t, bin, input)
		findings := a.call("diagnose", `{}`).Findings
		if len(findings) == 0 {
			t.Fatalf("%s has no findings", input)
		}
		for _, f := range findings {
			if text := a.call("show_rule", `{"id":%q}`, f.ID).Text; text == "" || template.MatchString(text) {
				t.Errorf("show_rule %s: %s", f.ID, text)
			}
			if found := a.call("search_logs", `{"filter":"rule:%s"}`, f.ID); found.Total == 0 && input != config {
				t.Errorf("rule:%s matches nothing", f.ID)
			}
			for _, e := range f.Evidence {
				if e.Source != "" && len(a.call("show_context", `{"source":%q,"line":%d}`, e.Source, e.Line).Records) == 0 {
					t.Errorf("no context for %+v", e)
				}
			}
		}
	}
}

func testMCPBadRequests(t *testing.T, bin string) {
	a := connect(t, bin, "testdata/logs/quorum-loss/ctrl1.log")
	sibling, _ := filepath.Abs("testdata/logs/quorum-loss/ctrl2.log")
	for _, c := range [][3]string{
		{"show_context", fmt.Sprintf(`{"source":%q,"line":1}`, sibling), "unknown source"},
		{"show_context", `{"source":"../quorum-loss/ctrl2.log","line":1}`, "unknown source"},
		{"show_context", `{"source":"ctrl2.log","line":1}`, "unknown source"},
		{"show_context", `{"source":"ctrl1.log","line":999999}`, "no record at line"},
		{"show_context", `{"source":"ctrl1.log","line":4294967297}`, "no record at line"},
		{"show_context", `{"source":"ctrl1.log","line":1,"after":1000}`, "maximum"},
		{"show_context", `{"source":"ctrl1.log","line":"one"}`, "line"},
		{"search_logs", `{}`, "filter"},
		{"search_logs", `{"filter":"/(/"}`, "invalid filter"},
		{"search_logs", `{"filter":"x","limit":100000}`, "limit"},
		{"diagnose", `{"offset":-1}`, "minimum"},
		{"explain_message", `{"message":" "}`, "empty"},
		{"show_rule", `{"id":"--help"}`, "unknown rule"},
		{"delete_logs", `{}`, "unknown tool"},
	} {
		if _, err := a.try(t.Context(), c[0], c[1]); err == nil || !strings.Contains(err.Error(), c[2]) {
			t.Errorf("%s %s: got error %v, want %q", c[0], c[1], err, c[2])
		}
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := a.try(ctx, "search_logs", `{"filter":"leader"}`); !errors.Is(err, context.Canceled) {
		t.Errorf("canceled call: %v", err)
	}
	if got := a.call("diagnose", `{}`); got.Verdict != "problem" {
		t.Errorf("verdict after the bad requests: %q", got.Verdict)
	}
	gone := filepath.Join(t.TempDir(), "gone.log")
	if _, err := connect(t, bin, gone).try(t.Context(), "diagnose", `{}`); !strings.Contains(fmt.Sprint(err), "gone.log") {
		t.Errorf("the client is not told about a missing log: %v", err)
	}
	missing := exec.Command(bin, "mcp", gone)
	if out, _ := missing.CombinedOutput(); missing.ProcessState.ExitCode() != 2 {
		t.Errorf("a missing log: %v: %s", missing.ProcessState, out)
	}
}

func testMCPPlantedSecrets(t *testing.T, bin string) {
	dir, secrets := plantSecrets(t)
	a := connect(t, bin, dir)
	for offset, more := 0, true; more; more = offset > 0 {
		offset = a.call("diagnose", `{"offset":%d}`, offset).NextOffset
	}
	for offset, more := 0, true; more; more = offset > 0 {
		page := a.call("search_logs", `{"filter":"","limit":50,"offset":%d}`, offset)
		offset = page.NextOffset
		a.call("show_context", `{"source":%q,"line":%d}`, page.Records[0].Source, page.Records[0].Line)
	}
	a.call("trace_dial", `{}`)
	brief, err := exec.Command(bin, "report", dir, "-o", "brief", "--brief-size", "100000").Output()
	if err != nil {
		t.Fatal(err)
	}
	for _, secret := range secrets {
		if n := a.call("search_logs", `{"filter":%q}`, `"`+secret+`"`).Total; n > 0 {
			t.Errorf("a search for %q has %d matches", secret, n)
		}
		for name, text := range map[string]string{"a tool result": a.transcript.String(), "the brief": string(brief)} {
			if strings.Contains(strings.ToLower(text), strings.ToLower(secret)) {
				t.Errorf("%s contains %q", name, secret)
			}
		}
	}
}

// BenchmarkMCP measures calls after the logs are loaded, and logs the time that loading took.
func BenchmarkMCP(b *testing.B) {
	name := filepath.Join(b.TempDir(), "router.log")
	f, err := os.Create(name)
	if err != nil {
		b.Fatal(err)
	}
	w, lines := bufio.NewWriter(f), 0
	for size := 0; size < *mcpBenchMB*1e6; lines++ {
		level, msg := "info", "circuit created"
		if lines%1000 == 0 {
			level, msg = "error", "failed to dial fabric"
		}
		n, _ := fmt.Fprintf(w, `{"circuitId":"c%08x","file":"github.com/openziti/ziti/router/xgress_edge/listener.go:312",`+
			`"func":"github.com/openziti/ziti/router/xgress_edge.(*edgeClientConn).processConnect","level":%q,"msg":%q,`+
			`"remote":"10.1.%d.7:4431","time":%q}`+"\n",
			lines, level, msg, lines%200, time.UnixMilli(1.77e12+int64(lines)*20).UTC().Format("2006-01-02T15:04:05.000Z"))
		size += n
	}
	if err := errors.Join(w.Flush(), f.Close()); err != nil {
		b.Fatal(err)
	}
	a, start := connect(b, zlogPath(b), name), time.Now()
	a.call("diagnose", `{}`)
	b.Logf("loaded %d lines in %v, using %.1f CPU seconds", lines, time.Since(start), a.cpuSeconds())
	for _, c := range [][3]string{
		{"phrase", "search_logs", `{"filter":"\"dial fabric\""}`},
		{"every line", "search_logs", `{"filter":"circuit"}`},
		{"level", "search_logs", `{"filter":"level>=error"}`},
		{"field", "search_logs", `{"filter":"remote=net-2.ip-2:4431"}`},
		{"context", "show_context", fmt.Sprintf(`{"source":"router.log","line":%d}`, lines/2)},
	} {
		b.Run(c[0], func(b *testing.B) {
			before := a.cpuSeconds()
			for b.Loop() {
				if got, err := a.try(b.Context(), c[1], c[2]); err != nil || len(got.Records) == 0 {
					b.Fatalf("no records: %v", err)
				}
			}
			b.ReportMetric((a.cpuSeconds()-before)/float64(b.N), "cpu-s/op")
		})
	}
}
