package parser

import (
	"strings"
	"testing"
	"zlog/parser/format"
)

func TestLogcat_SkipsOtherProcesses(t *testing.T) {
	text := strings.Join([]string{
		"--------- beginning of main",
		// another program
		"12-31 23:59:59.100  1400  1411 E Wifi    : connection refused",
		// supplies the year
		"01-01 00:00:00.000  8388  8390 I ziti-sdk:utils.c:1 log_init(): at (2027-01-01T00:00:00.000)",
		// same process as the SDK
		"01-01 00:00:01.000  8388  8390 W Tunnel  : slow",
		"01-01 00:00:02.000  1400  1411 E Wifi    : connection refused",
		"01-01 00:00:03.000  1500  1500 E Crash   : org.ziti.app ended",
		"01-01 00:00:04.000  8388  8390 E Tunnel  :",
	}, "\n")
	events, summary := readText(t, text, Options{})
	var got []string
	for _, e := range events {
		got = append(got, e.Time.Format("2006-01-02 15:04:05 ")+e.Level.String()+" "+e.Msg)
	}
	want := []string{"2027-01-01 00:00:00 info at (2027-01-01T00:00:00.000)", "2027-01-01 00:00:01 warning slow", "2027-01-01 00:00:03 error org.ziti.app ended", "2027-01-01 00:00:04 error "}
	if strings.Join(got, "\n") != strings.Join(want, "\n") || summary.Events != 4 || summary.Ignored != 2 || summary.Blank != 1 || summary.Unparsed != 0 {
		t.Errorf("got\n%s\nsummary %+v", strings.Join(got, "\n"), summary)
	}
}

func TestLogcat_RejectsSimilarLines(t *testing.T) {
	for _, line := range []string{
		"11-22 19:32:10.476", "11-22 19:32:10.476 W", "11-22 19:32:10.476 W/tag(", "11-22 19:32:10.476 W/tag(x): m", "11-22 19:32:10.476 7181 W tag: m",
		"11-22 19:32:10.476 a b W tag: m", "11-22 19:32:10.476  7181  7205 Q tag: m", "11-22 19:32:10.476  7181  7205 W tag", "13-22 19:32:10.476  7181  7205 W tag: m",
		"11-22 29:32:10.476  7181  7205 W tag: m", "2026-13-22 19:32:10.476  7181  7205 W tag: m", "11-22 some text that is long  7181  7205 W tag: m",
	} {
		var c classifier
		if s := c.classify([]byte(line)); s.kind != kindUnknown {
			t.Errorf("%q is detected as %+v", line, s)
		}
	}
	if f, _ := format.Detect(""); f != nil {
		t.Error("an empty line was detected as a record")
	}
}
