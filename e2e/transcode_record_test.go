package e2e

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"sort"
	"strings"
	"testing"
	"time"

	"github.com/tidwall/gjson"
)

// logEntry is a line of a controller's JSON log, split into the values that a formatter receives. A line that no logger
// wrote, such as a panic, has only raw.
type logEntry struct {
	raw      string
	at       time.Time
	level    string
	msg      string
	fn, file string
	data     []entryField // the remaining fields, sorted by key
	raft     bool         // logged through hclog: func and file are fields, and file has no line number
	uptime   time.Duration
}

// entryField is a field of a log entry. raw is its JSON, and text is what fmt prints for the original Go value.
type entryField struct{ key, raw, text string }

// nodeLog is the log of one controller.
type nodeLog struct {
	name    string // without .log
	entries []logEntry
}

// loadFixture reads the JSON logs in a directory.
func loadFixture(t *testing.T, dir string) []nodeLog {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(dir, "*.log"))
	if err != nil || len(files) == 0 {
		t.Fatalf("%s: no logs (%v)", dir, err)
	}
	sort.Strings(files)
	var logs []nodeLog
	addresses := map[string]string{}
	for _, f := range files {
		b, err := os.ReadFile(f)
		if err != nil {
			t.Fatal(err)
		}
		n := nodeLog{name: strings.TrimSuffix(filepath.Base(f), ".log")}
		for line := range strings.SplitSeq(strings.TrimSuffix(string(b), "\n"), "\n") {
			n.entries = append(n.entries, parseEntry(line, addresses))
		}
		logs = append(logs, n)
	}
	for i := range logs {
		logs[i].fillDerivedFields(addresses)
	}
	return logs
}

// parseEntry parses a JSON line and adds any Raft member that it mentions to addresses, by ID.
func parseEntry(line string, addresses map[string]string) logEntry {
	e := logEntry{raw: line}
	if !strings.HasPrefix(line, "{") || !gjson.Valid(line) {
		return e
	}
	gjson.Parse(line).ForEach(func(k, v gjson.Result) bool {
		switch k.Str {
		case "time":
			e.at, _ = time.Parse("2006-01-02T15:04:05.000Z", v.Str)
		case "level":
			e.level = v.Str
		case "msg":
			e.msg = v.Str
		case "func":
			e.fn = v.Str
		case "file":
			e.file = v.Str
		default:
			e.data = append(e.data, entryField{key: k.Str, raw: v.Raw})
		}
		if id := v.Get("ID"); v.IsObject() && id.Exists() {
			addresses[id.Str] = v.Get("Address").Str
		}
		for _, s := range strings.Split(v.Str, "{Suffrage:")[1:] {
			var id, address string
			if n, _ := fmt.Sscanf(s, "Voter ID:%s Address:%s", &id, &address); n == 2 {
				addresses[id] = strings.TrimRight(address, "}]")
			}
		}
		return true
	})
	sort.SliceStable(e.data, func(i, j int) bool { return e.data[i].key < e.data[j].key })
	e.raft = strings.HasPrefix(e.fn, "github.com/hashicorp/raft.")
	return e
}

// fillDerivedFields sets each entry's time, its time since startup and the text form of its fields.
func (n *nodeLog) fillDerivedFields(addresses map[string]string) {
	var id string
	starts := map[int]bool{0: true}
	for i, e := range n.entries {
		if i > 0 && e.at.IsZero() {
			n.entries[i].at = n.entries[i-1].at
		}
		if e.msg != "starting ziti-controller" {
			continue
		}
		for _, d := range e.data {
			if d.key == "nodeId" {
				id = gjson.Parse(d.raw).Str
			}
		}
		for i > 0 && e.at.Sub(n.entries[i-1].at).Abs() < 300*time.Millisecond { // lines just before the startup message
			i--
		}
		starts[i] = true
	}
	address := addresses[id]
	if address == "" {
		address = "tls:192.0.2.1:6262"
	}
	var start time.Time
	for i := range n.entries {
		e := &n.entries[i]
		if starts[i] {
			start = e.at.Add(-12 * time.Millisecond)
		}
		e.uptime = e.at.Sub(start)
		for k := range e.data {
			e.data[k].text = goValueText(e, e.data[k], address)
		}
	}
}

// goValueText returns what fmt prints for the Go value behind a JSON field (hashicorp/raft 1.7, OpenZiti 1.1 and 1.6).
func goValueText(e *logEntry, d entryField, address string) string {
	v := gjson.Parse(d.raw)
	switch {
	case v.Type == gjson.String:
		return v.Str
	case v.Type == gjson.Null:
		return "<nil>"
	case d.key == "fields.time" || strings.HasSuffix(d.key, "backoff time"):
		return time.Duration(v.Int()).String()
	case d.key == "command" && e.raft:
		return []string{"AddVoter", "AddNonvoter", "DemoteVoter", "RemoveServer"}[v.Int()]
	case v.Type != gjson.JSON:
		return v.Raw
	case v.Get("Suffrage").Exists():
		return fmt.Sprintf("{%s %s %s}", []string{"Voter", "Nonvoter"}[v.Get("Suffrage").Int()], v.Get("ID").Str, v.Get("Address").Str)
	case v.Get("IP").Exists():
		return v.Get("IP").Str + ":" + v.Get("Port").Raw
	case e.raft && d.key == "follower":
		return "Node at " + address + " [Follower]"
	case e.raft && d.key == "leader":
		return "Node at " + address + " [Leader]"
	case e.raft && d.key == "node":
		return "Node at " + address + " [Candidate]"
	case v.Raw == "{}":
		return "&{}"
	}
	var x any
	_ = json.Unmarshal([]byte(d.raw), &x)
	return fmt.Sprint(x)
}
