package analysistest

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"
)

// Expand returns the text of the file NODE.log for the entries of each node.
func Expand(t *testing.T, logs map[string][]string, messages map[string]string) map[string]string {
	t.Helper()
	files := map[string]string{}
	for i, node := range slices.Sorted(maps.Keys(logs)) {
		delay := time.Duration(i) * time.Millisecond // so that no log is a copy of another
		for part := range strings.SplitSeq(strings.Join(logs[node], "\n"), "\nclock set back\n") {
			files[node+".log"] += expandEntries(t, strings.Split(part, "\n"), messages, delay)
		}
	}
	return files
}

// At returns the time of an entry, such as 09:00.
func At(t *testing.T, clock string) time.Time {
	t.Helper()
	return midnight.Add(parseTime(t, clock))
}

var midnight = time.Date(2026, 11, 22, 0, 0, 0, 0, time.UTC)

// expandEntries returns the lines, in order, of entries such as "09:00..09:30/20s link-fails r2".
func expandEntries(t *testing.T, entries []string, messages map[string]string, delay time.Duration) string {
	t.Helper()
	type record struct {
		at   time.Duration
		text string
	}

	var records []record
	for _, entry := range entries {
		words := strings.Fields(entry)
		if len(words) < 2 || messages[words[1]] == "" {
			t.Fatalf("%q does not name a message of messages.yaml after its time", entry)
		}

		text := messages[words[1]]
		for i, argument := range words[2:] {
			text = strings.ReplaceAll(text, "$"+strconv.Itoa(i+1), strings.ReplaceAll(argument, "_", " "))
		}

		from, rest, _ := strings.Cut(words[0], "..")
		to, every, _ := strings.Cut(rest, "/")
		step := parseTime(t, cmp.Or(every, "1m"))
		for at := parseTime(t, from); at <= parseTime(t, cmp.Or(to, from)); at += step {
			records = append(records, record{at, strings.ReplaceAll(text, "$N", strconv.Itoa(int(at.Seconds())))})
		}
	}
	slices.SortStableFunc(records, func(a, b record) int { return cmp.Compare(a.at, b.at) })

	var log strings.Builder
	for _, r := range records {
		stamp := midnight.Add(r.at + delay).Format("2006-01-02T15:04:05.000Z")
		for line := range strings.SplitSeq(strings.TrimSpace(r.text), "\n") {
			if strings.Contains(line, "$TIME") {
				fmt.Fprintln(&log, strings.ReplaceAll(line, "$TIME", stamp))
			} else if fields, isJSON := strings.CutSuffix(line, `"}`); isJSON {
				fmt.Fprintf(&log, "%s\",\"time\":%q}\n", fields, stamp)
			} else {
				fmt.Fprintf(&log, "[%s] %s\n", stamp, line)
			}
		}
	}
	return log.String()
}

// parseTime parses a duration, or a time of day such as 09:00 or 09:00:30. Hours from 24 on are on later days.
func parseTime(t *testing.T, text string) time.Duration {
	t.Helper()
	if parts := append(strings.Split(text, ":"), "0"); len(parts) > 2 {
		text = parts[0] + "h" + parts[1] + "m" + parts[2] + "s"
	}

	d, err := time.ParseDuration(text)
	if err != nil {
		t.Fatal(err)
	}
	return d
}
