package e2e

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
)

// A journalEntry is a line of a router's unit.
type journalEntry struct {
	at        time.Time
	tag, text string
}

var loopStart = time.Date(2026, 10, 25, 0, 58, 0, 0, time.UTC)

// restartLoop returns the journal of a router in UTC that exits four times. It begins and ends with systemd's lines.
func restartLoop(f logFormat) (entries []journalEntry) {
	const failure = "error listening [edge] (listen tcp 0.0.0.0:3022: bind: address already in use)"
	for i := range 4 {
		at := loopStart.Add(time.Duration(i) * 40 * time.Second)
		record := parseEntry(fmt.Sprintf(`{"error":%q,"file":"github.com/openziti/ziti/router/router.go:79",`+
			`"func":"github.com/openziti/ziti/router.Run","level":"fatal","msg":"error starting","time":"%s"}`,
			failure, at.Add(10*time.Second).Format("2006-01-02T15:04:05.000Z")), map[string]string{})
		entries = append(entries,
			journalEntry{at, "systemd[1]", "Started ziti-router.service - OpenZiti Router."},
			journalEntry{record.at, fmt.Sprintf("ziti[%d]", 700+i), f.render(&record)},
			journalEntry{at.Add(20 * time.Second), "systemd[1]",
				"ziti-router.service: Main process exited, code=exited, status=1/FAILURE"})
	}
	return entries
}

// printJournal prints entries as journalctl does in a zone, given the offset of each.
func printJournal(entries []journalEntry, layout string, east func(entry int) time.Duration) string {
	var b strings.Builder
	for i, e := range entries {
		local := e.at.In(time.FixedZone("", int(east(i).Seconds())))
		fmt.Fprintf(&b, "%s er1 %s: %s\n", local.Format(layout), e.tag, e.text)
	}
	return b.String()
}

const plainJournal, isoJournal = "Jan 02 15:04:05", "2006-01-02T15:04:05-0700"

func fixedOffset(east time.Duration) func(int) time.Duration {
	return func(int) time.Duration { return east }
}

// summarizeTimes is summarizeFindings with the times of the findings, of their evidence and of the log.
func summarizeTimes(r *diagnosis.Result) string {
	text := summarizeFindings(r) + fmt.Sprintln(r.Sources[0].First, r.Sources[0].Last)
	for _, d := range r.Diagnoses {
		text += fmt.Sprintln(d.ID, d.Status, d.From, d.Last)
		for _, e := range d.Evidence {
			text += fmt.Sprintln(" ", e.Line, e.Time, e.Last)
		}
	}
	return text
}

func TestInput_SameDiagnosesInEveryJournalZone(t *testing.T) {
	t.Parallel()

	changeAt := func(first int, from, to time.Duration) func(int) time.Duration {
		return func(entry int) time.Duration {
			if entry < first {
				return from
			}
			return to
		}
	}
	zones := map[string]func(int) time.Duration{
		"Delhi": fixedOffset(330 * time.Minute), "Denver": fixedOffset(-7 * time.Hour), "Apia": fixedOffset(13 * time.Hour),
		"summer ends after the last record": changeAt(11, 2*time.Hour, time.Hour),
	}
	for first := 5; first <= 7; first++ { // at an exit, a start and a record
		zones[fmt.Sprint("summer begins at entry ", first)] = changeAt(first, time.Hour, 2*time.Hour)
		zones[fmt.Sprint("summer ends at entry ", first)] = changeAt(first, 2*time.Hour, time.Hour)
	}

	formats := []string{"pfxlog JSON", "slog JSON", "logrus text", "pfxlog by date in color"}
	for _, format := range testscope.Sample(t, formats, 2) {
		entries := restartLoop(formatNamed(format))
		for _, layout := range []string{plainJournal, isoJournal} {
			diagnose := func(east func(int) time.Duration) string {
				files := []inputFile{{"-", printJournal(entries, layout, east)}}
				return summarizeTimes(diagnoseVariant(t, variant{files: files}))
			}

			want := diagnose(fixedOffset(0))
			if !strings.Contains(want, " ongoing ") {
				t.Fatalf("%s, %s: nothing is ongoing:\n%s", format, layout, want)
			}
			for name, east := range zones {
				if got := diagnose(east); got != want {
					t.Errorf("%s, %s, %s: got\n%swant\n%s", format, layout, name, got, want)
				}
			}
		}
	}
}

func TestZone_StatusLineSaysWhetherItIsAssumed(t *testing.T) {
	t.Parallel()

	const assumed, stated = "25 Oct 00:58:10 UTC (assumed)", "25 Oct 00:58:10 UTC"
	tests := []struct {
		name, format, layout string
		flags                []string
		want                 string
	}{
		{"a Z and a plain prefix", "pfxlog JSON", plainJournal, nil, assumed},
		{"an offset in the prefix", "pfxlog JSON", isoJournal, nil, stated},
		{"a zone in the records", "logrus text", plainJournal, nil, stated},
		{"a zone from the user", "pfxlog JSON", plainJournal, []string{"--zone", "UTC"}, stated},
	}
	for _, c := range tests {
		log := printJournal(restartLoop(formatNamed(c.format)), c.layout, fixedOffset(2*time.Hour))
		for _, view := range []string{"-otext", "--quiet", "-omarkdown", "-ohtml"} {
			_, out, _ := zlogtest.Run(t, log, slices.Concat([]string{"diagnose", view}, c.flags)...)
			out = strings.ReplaceAll(out, `\`, "")

			if !strings.Contains(out, c.want) || c.want == stated && strings.Contains(out, "(assumed)") {
				t.Errorf("%s, %s: want %q in\n%.900s", c.name, view, c.want, out)
			}
		}
	}
}

func TestZone_JournalCommandSelectsTheIncident(t *testing.T) {
	t.Parallel()

	logs := loadFixture(t, "testdata/logs/quorum-loss")
	tests := []struct {
		layout string
		east   time.Duration
		want   string
	}{
		{plainJournal, 0, "-S '2026-11-22 19:33' "},
		{plainJournal, time.Hour, "-S '2026-11-22 20:33' "},
		{isoJournal, time.Hour, "-S '2026-11-22 19:33 UTC' "},
	}
	for _, c := range tests {
		w := logWrapper{wrap: func(node string, at time.Time, line string) string {
			local := at.In(time.FixedZone("", int(c.east.Seconds())))
			return local.Format(c.layout) + " " + node + " ziti[123]: " + line + "\n"
		}}

		if _, out, _ := zlogtest.Run(t, mergeLogs(logs, logFormats[0], w)); !strings.Contains(out, c.want) {
			t.Errorf("%s, %s east: want %q in\n%s", c.layout, c.east, c.want, out)
		}
	}
}
