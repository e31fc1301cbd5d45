package diagnosis

import (
	"fmt"
	"strings"
	"testing"
	"time"
)

// minutes reads "0-3 7" as spans, in minutes of a day.
func minutes(text string) []Seen {
	var out []Seen
	for _, f := range strings.Fields(text) {
		var from, to int
		if n, _ := fmt.Sscanf(f, "%d-%d", &from, &to); n < 2 {
			to = from
		}
		out = append(out, Seen{minute(from), minute(to)})
	}
	return out
}

func minute(m int) time.Time { return time.Date(2026, 11, 22, 0, m, 0, 0, time.UTC) }

// told writes occurrences as "0-7 over", in minutes; one that goes on has no end.
func told(os []Occurrence) string {
	var out []string
	at := func(t Time) int { return int(t.Sub(minute(0)).Minutes()) }
	for _, o := range os {
		end := ""
		if !o.Until.IsZero() {
			end = fmt.Sprint(at(o.Until))
		}
		out = append(out, fmt.Sprintf("%d-%s %s, last %d", at(o.From), end, o.Status, at(o.Last)))
	}
	return strings.Join(out, "; ")
}

func TestOccurrencesAreToldApartByWhatEndedThem(t *testing.T) {
	for name, c := range map[string]struct {
		seen, well string
		shows      bool
		end        int
		want       string
	}{
		"over by a line": {"10 11", "3 12 90", true, 100, "10-12 over, last 11"},
		"as soon as it shows, in the same second": {"10", "10", true, 100, "10-10 over, last 10"},
		"twice":                        {"10-11 500", "12 502", true, 600, "10-12 over, last 11; 500-502 over, last 500"},
		"well for a moment only":       {"10 14 18", "11 15 19", true, 600, "10-19 over, last 18"},
		"the second goes on":           {"500 10", "12", true, 9000, "10-12 over, last 10; 500- ongoing, last 500"},
		"silence is no recovery":       {"10 500", "", true, 9000, "10- ongoing, last 500"},
		"nothing would show recovery":  {"10 500", "", false, 9000, "10- unknown, last 10; 500- unknown, last 500"},
		"nor that it is over just now": {"500 560 620", "", false, 640, "500- ongoing, last 620"},
		"never":                        {"", "12", true, 600, ""},
	} {
		var well []time.Time
		for _, s := range minutes(c.well) {
			well = append(well, s.From)
		}
		if got := told(Occurrences(minutes(c.seen), well, c.shows, minute(c.end))); got != c.want {
			t.Errorf("%s: %s, want %s", name, got, c.want)
		}
	}
}

func TestWhatHappenedAtSeveralPlacesAtOnceIsOneOccurrence(t *testing.T) {
	first := Occurrences(minutes("10-14 500"), []time.Time{minute(15), minute(501)}, true, minute(900))
	second := Occurrences(minutes("12-16"), []time.Time{minute(17)}, true, minute(900))
	still := Occurrences(minutes("502"), nil, true, minute(900))
	for _, c := range []struct {
		places     [][]Occurrence
		want       string
		status     Status
		from, upto int
	}{
		{[][]Occurrence{first, second}, "10-17 over, last 16; 500-501 over, last 500", Over, 500, 501},
		{[][]Occurrence{still, first, second}, "10-17 over, last 16; 500- ongoing, last 502", Ongoing, 500, 0},
	} {
		var d Diagnosis
		d.Happened(c.places...)
		until := Time{}
		if c.upto > 0 {
			until = Time{minute(c.upto)}
		}
		if got := told(d.Occurrences); got != c.want || d.Status != c.status || !d.From.Equal(minute(c.from)) || d.Until != until {
			t.Errorf("%s; %s from %v until %v; want %s; %s from %d until %d", got, d.Status, d.From, d.Until, c.want, c.status, c.from, c.upto)
		}
	}
}
