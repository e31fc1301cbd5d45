package parser

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"zlog/internal/base/generic"
	"zlog/internal/data/event"
)

type object = map[string]any

// undatedLine returns a tunneler's line, which has only the time since its start.
func undatedLine(n int) string {
	return fmt.Sprintf("(812)[%13.3f]   %s ziti-sdk:ziti.c:10 step() step %d", float64(n), []string{"ERROR", " INFO"}[n%2], n)
}

// lokiStreams returns a stream for each level, newest line first.
func lokiStreams(host string, steps []int) (streams []any) {
	for parity, level := range []string{"error", "info"} {
		var values [][]string
		for _, n := range slices.Backward(steps) {
			if n%2 == parity {
				values = append(values, []string{fmt.Sprintf("17912843%02d000000000", n), undatedLine(n)})
			}
		}
		streams = append(streams, object{"stream": object{"host": host, "detected_level": level}, "values": values})
	}
	return streams
}

func savedResponses(steps []int) map[string]any {
	lines := generic.Map(steps, undatedLine)
	text := strings.Join(lines, "\n") + "\n"
	each := func(entry func(n int) any) []any { return generic.Map(steps, entry) }

	return map[string]any{
		"split records": object{"data": each(func(n int) any {
			details := object{"func": savedFunc, "level": "info", "time": savedTime(n)}
			return object{"attributes": object{"message": fmt.Sprint("step ", n), "attributes": details}}
		})},
		"renamed keys": object{"logs": each(func(n int) any {
			return object{"timestamp": savedTime(n), "level": "info", "func": savedFunc, "message": fmt.Sprint("step ", n)}
		})},
		"cells": object{"results": each(func(n int) any {
			return []any{object{"field": "@message", "value": savedTime(n) + " " + undatedLine(n)}}
		})},
		"columns":              object{"values": []any{steps, lines}},
		"one string":           object{"Status": "Success", "StandardOutputContent": text, "StandardErrorContent": ""},
		"a string with a host": object{"host": "gw1", "time": savedTime(0), "output": text},
		"two strings":          object{"a": strings.Join(lines[:len(lines)-1], "\r\n"), "b": lines[len(lines)-1]},
		"two lists":            object{"page1": lines[:3], "page2": lines[3:]},
		"text and its lines":   object{"stdout": text, "stdout_lines": lines},
		"a list of lines":      lines,
		"streams":              object{"data": object{"result": lokiStreams("gw1", steps)}},
		"streams alone":        lokiStreams("gw1", steps),
	}
}

func TestRead_ResponseYieldsEachRecordInOrder(t *testing.T) {
	for _, count := range []int{6, 60} { // within the first bytes, and beyond them
		var steps []int
		var want []string
		for n := range count {
			steps = append(steps, n)
			want = append(want, fmt.Sprint("step ", n))
		}

		for name, response := range savedResponses(steps) {
			compact, _ := json.Marshal(response)
			indented, _ := json.MarshalIndent(response, "", "  ")
			for _, text := range []string{string(compact), string(indented), "HTTP/1.1 200 OK\n\n" + string(compact) + "\n"} {
				events, source := readText(t, text, Options{})
				if got := generic.Map(events, func(e event.Event) string { return e.Msg }); !slices.Equal(got, want) || source.Lost != nil {
					t.Errorf("%s, starting with %.20q: got %q, and lost %q", name, text, got, source.Lost)
				}
			}
		}
	}
}

func TestRead_LokiDatesLinesAndKeepsHostsApart(t *testing.T) {
	steps := []int{0, 1, 2, 3}
	text, _ := json.Marshal(object{"result": slices.Concat(lokiStreams("gw1", steps), lokiStreams("gw2", steps))})
	events, _ := readText(t, string(text), Options{})

	got := map[string][]int64{}
	for _, e := range events {
		got[e.Stream] = append(got[e.Stream], e.Time.Unix()-1791284300)
	}
	if want := "map[gw1:[0 1 2 3] gw2:[0 1 2 3]]"; fmt.Sprint(got) != want {
		t.Errorf("got %v, want %s", got, want)
	}
}

func TestRead_LateStringOfRecordsIsSplit(t *testing.T) {
	shipped := func(text string) string { return `{"host":"gw1","message":` + quoteJSON(text) + "}\n" }
	const before = headBytes / 50
	start := strings.Repeat(shipped(undatedLine(1)), before)
	asJSON := func(n int) string {
		return fmt.Sprintf(`{"level":"info","msg":"step %d","time":"2026-03-04T09:00:0%d.000Z"}`, n, n)
	}
	const prefix = "Mar 04 09:00:00 gw1 ziti[81]: "

	for text, want := range map[string]string{
		undatedLine(2) + "\n" + undatedLine(3):                   `["step 2" "step 3"]`,
		undatedLine(2) + "\r\n" + undatedLine(3) + "\r\n":        `["step 2" "step 3"]`,
		undatedLine(2) + "\n  with details\n" + undatedLine(3):   `["step 2\n  with details" "step 3"]`,
		undatedLine(2) + "\n  with details":                      `["step 2\n  with details"]`,
		asJSON(2) + "\n" + asJSON(3):                             `["step 2" "step 3"]`,
		prefix + undatedLine(2) + "\n" + prefix + undatedLine(3): `["step 2" "step 3"]`,
	} {
		events, source := readText(t, start+shipped(text), Options{})
		var got []string
		for _, e := range events {
			if e.Line == before+1 && e.Lines == 1 {
				got = append(got, e.Msg)
			}
		}
		if fmt.Sprintf("%q", got) != want {
			t.Errorf("%q: the last line has %q, want %s", text, got, want)
		}
		if counted := source.Events + source.Continuation + source.Blank + source.Unparsed; counted != before+1 || source.Lost != nil {
			t.Errorf("%q: counted %d of %d lines, and lost %q", text, counted, before+1, source.Lost)
		}
	}
}
