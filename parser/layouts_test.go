package parser

import (
	"bytes"
	"encoding/binary"
	"encoding/csv"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"zlog/internal/data/event"
)

const (
	savedRecords = 8
	savedFunc    = "github.com/openziti/ziti/controller/raft.(*Controller).Join"
)

func savedTime(n int) string { return fmt.Sprintf("2026-11-22T19:32:%02d.476Z", n) }
func savedError(n int) string {
	return fmt.Sprintf(`peer "ctrl%d" failed, twice; %s`, n, strings.Repeat("x", n))
}

func savedRecord(n int) string {
	return fmt.Sprintf(`{"error":%s,"func":%q,"index":%d,"level":"error","msg":"join failed","time":%q}`,
		quoteJSON(savedError(n)), savedFunc, n, savedTime(n))
}

func savedLines(transform func(line string) string) (text string) {
	for n := range savedRecords {
		text += transform(savedRecord(n)) + "\n"
	}
	return text
}

func savedTable(comma rune, header string, row func(n int) []string) string {
	var text strings.Builder
	w := csv.NewWriter(&text)
	w.Comma = comma
	if header != "" {
		_ = w.Write(strings.Split(header, ","))
	}
	for n := range savedRecords {
		_ = w.Write(row(n))
	}
	w.Flush()
	return text.String()
}

// savedGrep returns what grep prints for two groups of four lines, of which the third matches.
func savedGrep(file string, numbered bool, line func(n int) string) (text string) {
	for n := range savedRecords {
		separator := "-"
		if n%4 == 2 {
			separator = ":"
		}
		if n == 4 {
			text += "--\n"
		}
		if file != "" {
			text += file + separator
		}
		if numbered {
			text += fmt.Sprint(98+n+n/4*50) + separator
		}
		text += line(n) + "\n"
	}
	return text
}

func savedLayouts() map[string]string {
	syslog := func(n int) string { return "Nov 22 19:32:09 ctrl1 ziti[7]: " + savedRecord(n) }
	lineInCell := func(n int) []string { return []string{savedTime(n), savedRecord(n)} }
	syslogInCell := func(n int) []string { return []string{syslog(n), "/var/log/syslog"} }
	fields := func(n int) []string {
		return []string{savedTime(n), "ERROR", "join failed", savedError(n), savedFunc, fmt.Sprint(n), "-"}
	}
	fieldsAndHost := func(n int) []string { return append(fields(n), "ctrl1") }
	fold := func(line string) string { return strings.Join(breakAtColumn(line, 80), "\n") }

	zeros := strings.Repeat("\x00", 3000)
	beforeRecord := func(n int, text string) string {
		return strings.Replace(savedLines(strings.Clone), savedRecord(n), text+savedRecord(n), 1)
	}

	return map[string]string{
		"zeros":                beforeRecord(2, zeros),
		"zeros in a torn line": beforeRecord(2, savedRecord(9)[:60]+zeros),
		"zeros at the end":     savedLines(strings.Clone) + zeros,
		"grep -C":              savedGrep("logs/ctrl-1.log", false, savedRecord),
		"grep -nC":             savedGrep("ctrl1", true, savedRecord),
		"grep -hC":             savedGrep("", false, savedRecord),
		"grep -hnC":            savedGrep("", true, syslog),
		"grep -C of syslog":    savedGrep("/var/log/syslog", false, syslog),

		"plain":        savedLines(strings.Clone),
		"folded":       savedLines(fold),
		"JSON array":   "[\n" + strings.TrimSuffix(savedLines(func(s string) string { return s + "," }), ",\n") + "\n]\n",
		"line in cell": savedTable(',', "Time,Line", lineInCell),
		"sep=":         "sep=,\n" + savedTable(',', "Time,Line", lineInCell),
		"quoted sep=":  `"sep=|"` + "\n" + savedTable('|', "Time,Line", lineInCell),
		"title":        "Export of Monday;\n;\n" + savedTable(';', "Time,Line", lineInCell),
		"syslog":       savedTable(',', "_raw,source", syslogInCell),
		"no header":    savedTable(',', "", syslogInCell),
		"one column":   savedTable(',', "_raw", func(n int) []string { return []string{syslog(n)} }),
		"fields":       savedTable(',', "time,level,msg,error,func,index,peer", fields),
		"padded":       strings.ReplaceAll(savedTable('|', "time,level,msg,error,func,index,peer", fields), "|", "; "),
		"sep=, fields": "sep=;\n" + savedTable(';', "Time,Level,Msg,Error,Func,index,peer", fields),
		"renamed":      savedTable('\t', "@timestamp,log.level,message,@error,@func,@index,@peer,host.name", fieldsAndHost),
		"nested": savedTable(',', "timestamp,severity,jsonPayload.msg,jsonPayload.error,jsonPayload.func,"+
			"jsonPayload.index,jsonPayload.peer,resource.labels.pod_name", fieldsAndHost),
	}
}

func TestRead_EveryLayoutInEveryEncoding(t *testing.T) {
	crlf := func(text string) string { return strings.ReplaceAll(text, "\n", "\r\n") }
	encodings := map[string]func(string) string{
		"UTF-8":           strings.Clone,
		"UTF-8 with mark": func(s string) string { return "\ufeff" + crlf(s) },
		"classic Mac OS":  func(s string) string { return strings.ReplaceAll(s, "\n", "\r") },
		"UTF-16LE":        func(s string) string { return string(encodeUTF16(binary.LittleEndian, crlf(s))) },
		"UTF-16BE":        func(s string) string { return string(encodeUTF16(binary.BigEndian, s)) },
		"UTF-16 in gzip":  func(s string) string { return string(gzipBytes(encodeUTF16(binary.LittleEndian, s))) },
	}

	for layout, text := range savedLayouts() {
		for encoding, encode := range encodings {
			saved := encode(text)
			events, source := readText(t, saved, Options{})
			if len(events) != savedRecords || source.Unparsed > strings.Count(text, "Export of") {
				t.Errorf("%s in %s: %d events, %d lines not parsed", layout, encoding, len(events), source.Unparsed)
				continue
			}
			for n, e := range events {
				got := fieldsOf(e)
				if e.Msg != "join failed" || e.Level != event.LevelError || e.Func != savedFunc || e.Time.Second() != n ||
					got["error"] != savedError(n) || got["index"] != fmt.Sprint(n) || got["peer"] != "" ||
					e.Stream != events[0].Stream {
					t.Errorf("%s in %s: record %d is %+v", layout, encoding, n, e)
				}
			}
			if layout != "JSON array" && !looksLikeLog("export.csv", []byte(saved)) {
				t.Errorf("%s in %s is skipped in a directory", layout, encoding)
			}
		}
	}
}

func TestGrepContext_ReadsLikeMatches(t *testing.T) {
	long := strings.Repeat("a.log-"+savedRecord(1)+"\n", 200) // more than the head of a file
	for name, c := range map[string]struct{ text, want string }{
		"a colon in the context":  {"a.log-panic: x\na.log:y\na.log-z\n", "a.log:panic: x\na.log:y\na.log:z\n"},
		"times before the text":   {"a.log-09:14:07 x\na.log:09:14:08 y\n", "a.log:09:14:07 x\na.log:09:14:08 y\n"},
		"a rotated file":          {"a.log-x\na.log:y\n--\na.log-2026-x\na.log-2026:y\n", "a.log:x\na.log:y\n--\na.log-2026:x\na.log-2026:y\n"},
		"numbers and dates":       {"7-2026-11-22 x\n8:2026-11-22 y\n2026-11-22 z\n", "7:2026-11-22 x\n8:2026-11-22 y\n2026-11-22 z\n"},
		"no group separator":      {"a-1-x\na:2:y\na-8-x\na:9:y\n", "a:1:x\na:2:y\na:8:x\na:9:y\n"},
		"a late first match":      {long + "a.log:y\n", strings.ReplaceAll(long, "a.log-", "a.log:") + "a.log:y\n"},
		"matches of similar logs": {"r:x\nr-2:y\nr-2:z\nr:x\n", "r:x\nr-2:y\nr-2:z\nr:x\n"},
		"a rotated file's match":  {"a.log:x\na.log-20261122:y\n", "a.log:x\na.log-20261122:y\n"},
		"ordinary lines":          {"2026-11-22T19:32:01Z x\n2026-11-22T19:32:02Z y\n--\n", "2026-11-22T19:32:01Z x\n2026-11-22T19:32:02Z y\n--\n"},
	} {
		begin := []byte(c.text[:min(len(c.text), 2*headBytes)])
		got, err := io.ReadAll(toOneRecordPerLine("", strings.NewReader(c.text), begin, true))
		if err != nil || string(got) != c.want {
			t.Errorf("%s: got %.200q, %v", name, got, err)
		}
	}
}

func TestCSV_FieldColumnsKeepHostsAndPlainLines(t *testing.T) {
	events, source := readText(t, `time,level,msg,host
2026-11-22T19:32:01.476Z,info,started ziti-controller,ctrl1
2026-11-22T19:32:02.476Z,info,started,ctrl2
,,panic: runtime error: index out of range,ctrl2
`, Options{})

	var got []string
	for _, e := range events {
		got = append(got, fmt.Sprintf("%d %s %s", e.Line, e.Stream, e.Msg))
	}
	want := []string{
		"2 ctrl1 started ziti-controller", "3 ctrl2 started", "4 ctrl2 panic: runtime error: index out of range",
	}
	if !slices.Equal(got, want) || source.Unparsed > 0 {
		t.Errorf("got %q and %d lines that were not parsed, want %q", got, source.Unparsed, want)
	}
}

func TestCSV_CarriageReturnsBesideNewlinesInCells(t *testing.T) {
	const row = "2026-11-22T19:32:01.476Z,info,\"two\nlines\"\r"
	events, _ := readText(t, "time,level,msg\r2026-11-22T19:32:00.476Z,info,ziti-router\r"+row+row, Options{})
	if len(events) != 3 || events[2].Msg != "two\nlines" {
		t.Errorf("got %+v", events)
	}
	if usesCarriageReturns([]byte("10%\r20%\r30%\n" + oneRecord)) {
		t.Error("a progress bar was taken for three lines")
	}
}

func TestCSV_OtherTextIsNoExport(t *testing.T) {
	const tunneler = "Feb 02 04:10:07 kiosk ziti-edge-tunnel[9]: (9)[        0.031]   ERROR ziti-sdk:ziti.c:31 run() "
	for name, text := range map[string]string{
		"a journal with commas": "Feb 02 04:10:07 kiosk systemd[1]: Started, at last\n" + tunneler + "no, never\n",
		"a table of others":     "name,level,message\nanna,3,hello\nben,4,hello\n",
		"a table of customers":  "date,name,status,message\n2026-04-02 08:00:00,Anna,error,ziti is slow\n",
		"another program's log": "time,level,msg\n2026-04-02T08:00:00Z,error,out of paper\n",
		"a table of nothing":    "sep=,\nname,city\nanna,Lund\n",
		"a table after a log":   tunneler + "failed\n" + savedLayouts()["fields"],
	} {
		if detectCSV([]byte(text)) != nil {
			t.Errorf("%s was taken for a CSV export", name)
		}
	}

	if _, source := readText(t, "time,level,message\n2026-11-22T19:32:01Z,info,ready\n", Options{}); source.Events > 0 {
		t.Error("another program's routine line counts as a record")
	}
}

func TestReadRaw_RestoresOnlySplitFields(t *testing.T) {
	for layout, wantsRecords := range map[string]bool{"folded": true, "fields": true, "sep=": false} {
		text := savedLayouts()[layout]
		name := filepath.Join(t.TempDir(), "saved.txt")
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}

		sources, _ := Expand([]string{name}, nil, Limits{})
		var raw string
		records := 0
		sources[0].ReadRaw(t.Context(), Limits{}, func(l RawLine) {
			raw += string(l.Text) + "\n"
			if bytes.HasPrefix(l.Text, []byte("{")) && event.IsJSONBytes(l.Text) {
				records++
			}
		})
		if wantsRecords && records != savedRecords || !wantsRecords && raw != text {
			t.Errorf("%s:\n%s", layout, raw)
		}
	}
}

func TestRead_NotesLinesCutByPager(t *testing.T) {
	const (
		journal = "Feb 02 04:10:07 kiosk ziti-edge-tunnel[9]: "
		record  = "(9)[        0.031]   ERROR ziti-edge-tunnel:utils.c:31 run_command_va() "
	)
	for line, want := range map[string]bool{
		journal + record + "cmd{ip>":                                      true,
		record + "could>  ":                                               true,
		savedRecord(1)[:99] + ">":                                         true,
		journal + record + "failed: <nil>":                                false,
		journal + record + "route 10.0.0.0 =>":                            false,
		journal + record + "redirect output >":                            false,
		journal + record + "ch{ctrl}->":                                   false,
		`PS C:\Program Files (x86)\NetFoundry Inc\Ziti Desktop Edge\bin>`: false,
	} {
		_, source := readText(t, line+"\n", Options{})
		if got := slices.Contains(source.Lost, CutByPager); got != want {
			t.Errorf("%s: got %v", line, got)
		}
	}
}

func TestRead_TooManyTarEntriesAreRefusedFirst(t *testing.T) {
	archive := tarOf(t, archiveMember{name: "a.log", text: oneRecord}, archiveMember{name: "b.log", text: oneRecord})
	for name, data := range map[string][]byte{"a.tar": archive, "a.tgz": gzipBytes(archive), "a.zst": zstdBytes(archive)} {
		for limit, want := range map[int]int{1: 0, 2: 2} {
			opt := Options{Limits: Limits{Entries: limit}}
			piped, _ := readAll(t, bytes.NewReader(data), opt)
			events, summary := readFile(t, name, data, opt)
			refused := strings.Contains(summary[0].Error, "raise --max-entries")
			if len(events) != want || len(piped) != want || refused != (want == 0) {
				t.Errorf("%s, limit %d: %d events, %d from a pipe: %+v", name, limit, len(events), len(piped), summary)
			}
		}
	}
}
