package evidence

import (
	"bytes"
	"cmp"
	"strings"
	"time"

	"zlog/internal/base/textutil"
)

const day = 24 * time.Hour

// A stamp says when the output from a line on was taken.
type stamp struct {
	line     int
	from, to time.Time // they differ if only the day or the minute is known
	zone     string    // as printed; "" if unknown
}

// precedes reports whether s is certain to be earlier than other. The name of a zone does not give its offset.
func (s stamp) precedes(other stamp) bool {
	if s.zone != other.zone && s.zone != "" && other.zone != "" {
		return s.to.Add(day).Before(other.from)
	}
	return s.to.Before(other.from)
}

// dateLayouts are those of `date` in English locales, and of `date -Is`.
var dateLayouts = []string{
	"Mon Jan 2 15:04:05 MST 2006", "Mon Jan 2 03:04:05 PM MST 2006", "Mon 2 Jan 2006 03:04:05 PM MST",
	"Mon 2 Jan 2006 15:04:05 MST", "Mon 2 Jan 15:04:05 MST 2006", time.RFC3339,
}

// routers-2026-12-08.txt, 20261208T1050/routers.json
var dateInPath = textutil.LazyRegexp(
	`(?:^|\D)(20\d\d)-?(\d\d)-?(\d\d)(?:[T_-]?(\d\d)[:.-]?(\d\d)(?:[:.-]?(\d\d))?)?(?:\D|$)`)

// noteDates records when a file was written: by the output of `date` in it, or else by the last date in its path.
func (s *Set) noteDates(name string, data []byte) {
	stamps := printedDates(data)
	if len(stamps) == 0 {
		stamps = dateOfPath(name)
	}

	if s.dates == nil {
		s.dates = map[string][]stamp{}
	}
	s.dates[name] = stamps
}

func printedDates(data []byte) (stamps []stamp) {
	const maxDateBytes = 40
	number := 0
	for line := range bytes.Lines(data) {
		number++
		if len(line) > maxDateBytes || bytes.Count(line, []byte(":")) < 2 {
			continue
		}

		text := strings.Join(strings.Fields(string(line)), " ")
		for _, layout := range dateLayouts {
			if at, err := time.ParseInLocation(layout, text, time.UTC); err == nil {
				zone, _ := at.Zone()
				stamps = append(stamps, stamp{number, at, at, cmp.Or(zone, "UTC")}) // an offset makes the time absolute
				break
			}
		}
	}
	return stamps
}

func dateOfPath(name string) []stamp {
	found := dateInPath().FindAllStringSubmatch(name, -1)
	if found == nil {
		return nil
	}

	const layout = "20060102150405"
	digits := strings.Join(found[len(found)-1][1:], "")
	at, err := time.Parse(layout[:len(digits)], digits)
	if err != nil {
		return nil
	}

	unit := map[string]time.Duration{"20060102": day, "200601021504": time.Minute}[layout[:len(digits)]]
	return []stamp{{from: at, to: at.Add(max(unit, time.Second) - 1)}}
}

// dateOf returns the last date above a line, or else the first in its file, and reports whether there is any.
func (s *Set) dateOf(p Position) (stamp, bool) {
	stamps := s.dates[p.Source]
	if len(stamps) == 0 {
		return stamp{}, false
	}

	found := stamps[0]
	for _, next := range stamps[1:] {
		if next.line < p.Line {
			found = next
		}
	}
	return found, true
}

// isOlder reports whether the output at a was taken before that at b: earlier in one file, or by their dates.
func (s *Set) isOlder(a, b Position) bool {
	if a.Source == b.Source {
		return a.Line < b.Line
	}

	first, hasFirst := s.dateOf(a)
	second, hasSecond := s.dateOf(b)
	return hasFirst && hasSecond && first.precedes(second)
}

// order compares a row that is being added with the known row of the same entity. Both results are false if their files
// have no order.
func (s *Set) order(added, known Position) (isNewer, isOlder bool) {
	if added.Source == known.Source {
		return true, false
	}
	return s.isOlder(known, added), s.isOlder(added, known)
}
