package parser

import (
	"fmt"
	"os"
	"strings"
	"testing"
)

// breakLikeFold breaks a line as "fold -s" does: after the last space that fits, or else at the edge.
func breakLikeFold(line string, width int) (pieces []string) {
	for len(line) > width {
		end := strings.LastIndexByte(line[:width], ' ') + 1
		if end == 0 {
			end = width
		}
		pieces, line = append(pieces, line[:end]), line[end:]
	}
	return append(pieces, line)
}

// breakLikeMail replaces spaces with line breaks, and never cuts a word.
func breakLikeMail(line string, width int) (pieces []string) {
	for len(line) > width {
		end := strings.LastIndexByte(line[:width+1], ' ')
		if end < 0 {
			if end = strings.IndexByte(line, ' '); end < 0 {
				break
			}
		}
		pieces, line = append(pieces, strings.TrimRight(line[:end], " ")), strings.TrimLeft(line[end:], " ")
	}
	return append(pieces, line)
}

func breakAtColumn(line string, width int) (pieces []string) {
	for ; len(line) > width; line = line[width:] {
		pieces = append(pieces, line[:width])
	}
	return append(pieces, line)
}

func TestWrapping_RejoinsRecords(t *testing.T) {
	logs := map[string]string{}
	for minute := range 6 {
		logs["C"] += fmt.Sprintf("[2026-03-02T09:0%d:01.000Z]   ERROR tunnel-cbs:ziti_hosting.c:275 on_hosted_tcp_connector_connect() "+
			"hosted_service[wiki] client[front-desk]: connect to 10.1.1.5:8080 failed: connection refused\n", minute)
		logs["journal"] += fmt.Sprintf(`Mar 02 09:0%[1]d:01 ctrl1 ziti[812]: {"error":"write /var/lib/ziti/raft/raft.db: no space left on device",`+
			`"level":"error","msg":"failed to append to logs","time":"2026-03-02T09:0%[1]d:01.000Z"}`+"\n", minute)
	}
	for _, name := range []string{"disk-full", "healthy-text"} {
		text, err := os.ReadFile("../testdata/logs/" + name + "/ctrl1.log")
		if err != nil {
			t.Fatal(err)
		}
		logs[name] = strings.Join(strings.SplitAfter(string(text), "\n")[:40], "")
	}

	describe := func(text string) (all []string) {
		events, _ := readText(t, text, Options{})
		for _, e := range events {
			all = append(all, strings.Join(strings.Fields(fmt.Sprint(e.Time.Unix(), " ", e.Level, " ", e.Msg, " ", fieldsOf(e))), " "))
		}
		return all
	}
	styles := map[string]func(string, int) []string{"fold": breakLikeFold, "mail": breakLikeMail, "column": breakAtColumn}

	for name, log := range logs {
		want := describe(log)
		for style, breakLine := range styles {
			for _, width := range []int{64, 72, 76, 80, 100} {
				for _, quote := range []string{"", "> ", ">> "} {
					text := "Hello,\nthis is what we see:\n\n"
					for line := range strings.Lines(log) {
						text += quote + strings.Join(breakLine(strings.TrimSuffix(line, "\n"), width), "\n"+quote) + "\n"
					}

					got := describe(text + "\nThanks\n")
					for i := range want {
						if len(got) != len(want) || got[i] != want[i] {
							t.Errorf("%s, %s at %d, quote %q: %d records, want %d\n got %q\nwant %q",
								name, style, width, quote, len(got), len(want), got[min(i, len(got)):min(i+1, len(got))], want[i])
							break
						}
					}
				}
			}
		}
	}
}

func TestWrapping_IgnoresOtherLinesBetweenRecords(t *testing.T) {
	const record = "[2026-03-02T09:00:01.000Z]    INFO App:Net.swift:4 logPath() Network Path Update\n"
	for _, text := range []string{
		strings.Repeat(record+"status:satisfied\ndns:true\ninterfaces: en0\n", 5),
		strings.Repeat(record+"Created the service wiki\n", 5),
		strings.Repeat(record+"error: no such service\n", 2),
	} {
		if w := detectWrapping([]byte(text)); w != nil {
			t.Errorf("%+v in\n%s", w, text)
		}
	}
}
