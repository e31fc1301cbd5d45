package cmd

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"unicode"

	"github.com/modelcontextprotocol/go-sdk/mcp"

	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
	"zlog/internal/share/bundle"
	"zlog/internal/share/redact"
)

// sharedOutputs is everything that zlog shares about one input at one level.
type sharedOutputs struct {
	texts  map[string]string // by the name of the output
	values map[string]string // from all alias maps, by value, with its alias
}

// shareEverything runs every command that redacts. Each starts with an empty map, so that none benefits from another.
// It fails if the outputs disagree about an alias.
func shareEverything(t *testing.T, input, level string, more ...[]string) sharedOutputs {
	t.Helper()

	out, private := t.TempDir(), t.TempDir()
	s := sharedOutputs{map[string]string{}, map[string]string{}}
	flags := func(name string) []string {
		return []string{input, "--level", level, "--map", filepath.Join(private, name)}
	}

	report := []string{"report"}
	for _, format := range reportFormats() {
		report = append(report, "-o", format+"="+filepath.Join(out, "report."+format))
	}
	for i, args := range append([][]string{
		report,
		{"bundle", "--issue", "-o", filepath.Join(out, "ticket.tar.gz")},
		{"redact", "-o", filepath.Join(out, "copies")},
	}, more...) {
		var errOut bytes.Buffer
		if Main(append(args, flags(fmt.Sprint(i))...), strings.NewReader(""), io.Discard, &errOut, builtinPack) != exitOK {
			t.Fatalf("%s: %s", args[0], &errOut)
		}
	}

	must(t, fs.WalkDir(os.DirFS(out), ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		data, err := os.ReadFile(filepath.Join(out, name))
		if strings.HasSuffix(name, ".tar.gz") {
			maps.Copy(s.texts, untar(t, data))
		} else {
			s.texts[name] = string(data)
		}
		return err
	}))

	maps.Copy(s.texts, askAssistantTools(t, flags("mcp")...))
	if level == "standard" { // the TUI has no other level
		s.texts["tui"] = savedByTUI(t, input)
		aliases := regexp.MustCompile(`\b(?:ip|host|name|service|router|tunneler|client|secret|word)-\d+`)
		if !slices.Equal(aliases.FindAllString(s.texts["tui"], -1), aliases.FindAllString(s.texts["report.html"], -1)) {
			t.Error("the TUI and zlog report use different aliases")
		}
	}

	mapFiles, err := filepath.Glob(filepath.Join(private, "*"))
	must(t, err)
	meanings := map[string]string{}
	for _, name := range mapFiles {
		data, err := os.ReadFile(name)
		must(t, err)
		var entries []redact.Entry
		must(t, json.Unmarshal(data, &entries))

		own := map[string]string{} // a name follows the ID that shares its alias
		for _, e := range entries {
			if other := s.values[e.Value]; other != "" && other != e.Token {
				t.Errorf("%q is %s in output %s, and %s in another", e.Value, e.Token, filepath.Base(name), other)
			}
			s.values[e.Value] = e.Token
			own[e.Token] = e.Value
		}
		for alias, value := range own {
			if other := meanings[alias]; other != "" && other != value {
				t.Errorf("%s is %q in output %s, and %q in another", alias, value, filepath.Base(name), other)
			}
			meanings[alias] = value
		}
	}

	return s
}

func TestSharing_SameAliasesInEveryOutput(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	for _, level := range []string{"standard", "strict"} {
		s := shareEverything(t, "../testdata/networks/bind-policy-deleted", level,
			[]string{"bundle", "--full", "-o", "-"}, []string{"report", "-o", "brief"}, []string{"report", "-o", "md"})
		headline, _, _ := strings.Cut(s.texts["report.markdown"], "\n")
		if !strings.Contains(headline, "service-") || !strings.HasPrefix(s.texts["ticket.md"], headline) {
			t.Errorf("%s: the report starts with %q, and the issue with %.100q", level, headline, s.texts["ticket.md"])
		}
	}
}

// connectMCP runs zlog mcp until the test ends, and returns a client's session with it.
func connectMCP(t *testing.T, args ...string) *mcp.ClientSession {
	t.Helper()

	serverIn, clientOut := io.Pipe()
	clientIn, serverOut := io.Pipe()
	done := make(chan int)
	go func() {
		code := Main(append([]string{"mcp"}, args...), serverIn, serverOut, io.Discard, builtinPack)
		serverIn.Close()
		serverOut.Close()
		done <- code
	}()
	t.Cleanup(func() { <-done })

	client := mcp.NewClient(&mcp.Implementation{Name: "test", Version: "1"}, nil)
	session, err := client.Connect(t.Context(), &mcp.IOTransport{Reader: clientIn, Writer: clientOut}, nil)
	must(t, err)
	t.Cleanup(func() { _ = session.Close() })
	return session
}

// askAssistantTools runs zlog mcp and returns the results of its tools that depend on the logs.
func askAssistantTools(t *testing.T, args ...string) map[string]string {
	t.Helper()
	session := connectMCP(t, args...)
	results := map[string]string{}
	call := func(tool, args string, into any) {
		res, err := session.CallTool(t.Context(), &mcp.CallToolParams{Name: tool, Arguments: json.RawMessage(args)})
		must(t, err)
		text := res.Content[0].(*mcp.TextContent).Text
		if results["mcp "+tool] += text; !res.IsError && into != nil {
			must(t, json.Unmarshal([]byte(text), into))
		}
	}

	var dials struct{ Services []struct{ Service string } }
	call("diagnose", `{}`, nil)
	call("search_logs", `{"filter":"level>=warn","limit":50}`, nil)
	call("trace_dial", `{}`, &dials)
	for _, d := range dials.Services {
		call("trace_dial", fmt.Sprintf(`{"service":%q}`, d.Service), nil)
	}
	return results
}

// findWord returns the text around the first occurrence of word that is not part of a longer word, or "".
func findWord(text, word string) string {
	inWord := func(i int) bool {
		return i >= 0 && i < len(text) && (unicode.IsLetter(rune(text[i])) || unicode.IsDigit(rune(text[i])) || text[i] == '_')
	}
	for at := 0; ; at++ {
		n := strings.Index(text[at:], word)
		if n < 0 {
			return ""
		}
		if at += n; !inWord(at-1) && !inWord(at+len(word)) {
			return text[max(0, at-60):min(len(text), at+len(word)+30)]
		}
	}
}

// checkAbsent fails if an output, or its name, contains one of the values.
func (s sharedOutputs) checkAbsent(t *testing.T, values []string) {
	t.Helper()
	found := map[string]bool{}
	for _, name := range slices.Sorted(maps.Keys(s.texts)) {
		// This command's last word stays, although the list that it prints is often saved under that name.
		text := strings.ReplaceAll(strings.ToLower(name+"\n"+s.texts[name]), "list edge-routers", "")
		for _, value := range values {
			if around := findWord(text, strings.ToLower(value)); around != "" && !found[value] {
				found[value] = true
				t.Errorf("%s contains %q (%s): %q", name, value, s.values[value], around)
			}
		}
	}
}

// No value that has an alias appears in anything that is shared. There are two exceptions, because such text mostly is
// not a name: ordinary words, as with a log called client.log, and values of one or two characters.
func TestSharing_NoAliasedValueInAnyOutput(t *testing.T) {
	t.Parallel()

	inputs, planted := map[string]string{}, sharingFixtures(t)
	for name, f := range planted {
		inputs[name] = f.write(t)
	}
	if !testing.Short() {
		for _, dir := range append(testscope.Sample(t, fixtureDirs(t), 1), "../testdata/dial/billing") {
			inputs[filepath.Base(dir)] = dir
		}
	}

	dictionary, err := bundle.NewRedactor(builtinPack, bundle.RedactOptions{Level: redact.Strict})
	must(t, err)
	var mu sync.Mutex
	isOrdinaryWord := func(v string) bool {
		mu.Lock()
		defer mu.Unlock()
		return !strings.ContainsFunc(v, func(c rune) bool { return !unicode.IsLetter(c) }) && dictionary.RedactText(v) == v
	}

	for name, dir := range testscope.SampleMap(t, inputs, 2) {
		for _, level := range []string{"standard", "strict"} {
			t.Run(name+"/"+level, func(t *testing.T) {
				t.Parallel()

				s := shareEverything(t, dir, level)

				values := slices.Clone(planted[name].private)
				if level == "strict" {
					values = append(values, planted[name].strict...)
				}
				for _, v := range slices.Sorted(maps.Keys(s.values)) {
					if len(v) > 2 && !isOrdinaryWord(v) {
						values = append(values, v)
					}
				}

				if len(s.texts) < len(reportFormats())+8 {
					t.Errorf("only %d outputs", len(s.texts))
				}
				s.checkAbsent(t, values)
			})
		}
	}
}

func TestMCP_AgreesWithDiagnose(t *testing.T) {
	t.Parallel()
	fixtures := sharingFixtures(t)
	fixtures["unreadable certificate"] = sharingFixture{files: map[string]string{
		"potoroo-members.txt": sharedMemberList("potoroo"),
		"server.pem":          "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n",
	}}
	limits := map[string]string{"failed collection": "connection timed out", "unreadable certificate": ".pem", "lists": "left out"}
	for name, f := range testscope.SampleMap(t, fixtures, 1) {
		dir := f.write(t)
		out, _, _ := zlog(t, "", "diagnose", "-o", "json", dir)
		var want diagnosis.Result
		must(t, json.Unmarshal([]byte(out), &want))
		for _, level := range []string{"off", "standard", "strict"} {
			var got struct {
				Verdict  diagnosis.Verdict
				Findings []struct{ ID string }
				Limits   []string
			}
			text := askAssistantTools(t, dir, "--level", level)["mcp diagnose"]
			must(t, json.Unmarshal([]byte(text), &got))
			if got.Verdict != want.Verdict || got.Verdict == diagnosis.Healthy || len(got.Findings) != len(want.Diagnoses) ||
				f.finding != "" && got.Findings[0].ID != f.finding || !strings.Contains(strings.Join(got.Limits, " "), limits[name]) {
				t.Errorf("%s, %s: want %s with %d findings, got %s", name, level, want.Verdict, len(want.Diagnoses), text)
			}
		}
	}
}

// Logs are often named after their systemd unit, and lists after their command.
func TestReport_KeepsFixedWordsOfCommands(t *testing.T) {
	t.Parallel()
	f := sharingFixtures(t)["lists"]
	f.files["ziti-router.log"] = `{"file":"a/b.go:1","func":"a.b","level":"info","msg":"started","time":"2026-03-03T10:00:00.000Z"}` + "\n"
	out, _, _ := zlog(t, "", "report", f.write(t), "--level", "strict", "-o", "text")
	for _, want := range []string{"ziti edge list edge-routers", "systemctl start ziti-router", "journalctl -u ziti-router"} {
		if !strings.Contains(out, want) {
			t.Errorf("%q is missing from:\n%s", want, out)
		}
	}
	if strings.Contains(out, "ziti-router.log") {
		t.Errorf("the node keeps its name:\n%s", out)
	}
}
