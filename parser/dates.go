package parser

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/base/timefmt"
	"zlog/internal/data/event"
)

// DateOptions specifies how to interpret ambiguous timestamps.
type DateOptions struct {
	// Zone is assumed for times without a zone; nil means UTC. Like UTC, it is only an assumption, which the events
	// that two logs share may correct.
	Zone *time.Location
	// HasZone is set if the user has named Zone, even as UTC.
	HasZone bool
	// NodeZones holds the zones of single nodes. The parser does not know nodes, so a zone takes effect once
	// Calendar.LearnZone has assigned it to the node's logs.
	NodeZones map[string]*time.Location
	Order     string // how to read 03/11/2026: DayFirst, MonthFirst, or "" to infer it from the dates
}

// Configure validates d.Order and sets the zones. Each argument is ZONE or NODE=ZONE, where ZONE is the name of a zone
// or a UTC offset. The last one for a node counts, as does the last plain one.
func (d *DateOptions) Configure(zones ...string) error {
	if d.Order != "" && d.Order != DayFirst && d.Order != MonthFirst {
		return fmt.Errorf("--date-order %s: want %s or %s", d.Order, DayFirst, MonthFirst)
	}

	d.Zone, d.HasZone = nil, false
	d.NodeZones = map[string]*time.Location{}
	for _, arg := range zones {
		equals := strings.LastIndexByte(arg, '=')
		name := arg[equals+1:]
		zone, err := timefmt.ParseZone(name)
		switch {
		case equals == 0 || equals > 0 && name == "":
			return fmt.Errorf("--zone %s: want NODE=ZONE, such as ctrl1=Europe/Berlin", arg)
		case err != nil:
			return fmt.Errorf("--zone %s: %w", arg, err)
		case equals > 0:
			d.NodeZones[arg[:equals]] = zone.Location()
		case zone == timefmt.UTC:
			d.Zone, d.HasZone = nil, true
		default:
			d.Zone, d.HasZone = zone.Location(), true
		}
	}
	return nil
}

// Values for DateOptions.Order.
const (
	DayFirst   = "day"
	MonthFirst = "month"
)

// localizedDate matches times as log consoles and spreadsheets display them:
//
//	22/11/2026 19:32:09.475
//	11/22/2026, 7:32:09 PM
//	Nov 22, 2026 @ 19:32:09.475
var localizedDate = textutil.LazyRegexp(
	`^(?:(\d{1,2})([/.-])(\d{1,2})[/.-]|([A-Z][a-z]{2}) (\d{1,2}), )(\d{4})` +
		`(?:,| @)? (\d{1,2}:\d\d:\d\d(?:\.\d+)?)(?: ([AP]M))?$`,
)

// parseLocalizedDate parses a time that matches localizedDate. If day and month cannot be distinguished, it records the
// text in ambiguousDate and returns the zero timestamp.
func (c *classifier) parseLocalizedDate(p string) timestamp {
	if len(p) > 40 {
		return timestamp{}
	}
	match := localizedDate().FindStringSubmatch(p)
	if match == nil {
		return timestamp{}
	}

	day, month := match[1], match[3]
	layout := "2 1 2006 15:04:05"
	first, _ := strconv.Atoi(match[1])
	second, _ := strconv.Atoi(match[3])
	switch {
	case match[4] != "":
		day, month = match[5], match[4]
		layout = "2 Jan 2006 15:04:05"
	case first > 12 || match[2] == ".": // dates with dots always start with the day
		c.dateOrder = DayFirst
	case second > 12:
		c.dateOrder = MonthFirst
	case c.dateOrder == "" && first != second:
		if c.ambiguousDate == "" {
			c.ambiguousDate = strings.Clone(p)
		}
		return timestamp{}
	}
	if match[4] == "" && c.dateOrder == MonthFirst {
		day, month = month, day
	}

	text := day + " " + month + " " + match[6] + " " + match[7]
	if match[8] != "" {
		text += " " + match[8]
		layout = strings.Replace(layout, "15", "3", 1) + " PM"
	}

	t, err := time.Parse(layout, text)
	if err != nil {
		return timestamp{}
	}
	return fromTime(t)
}

// convertsTimes reports whether the user gave a zone for any part of the source.
func (a *recordAssembler) convertsTimes() bool { return a.zone != nil || len(a.nodeZones) > 0 }

// applyZone interprets a time without a zone in the configured zone, if there is one. A time that occurs twice, when
// daylight saving time ends, is the first unless that would precede the stream's previous record.
func (a *recordAssembler) applyZone(st *stream, s timestamp) timestamp {
	if s.clock != event.ClockLocal || !a.convertsTimes() {
		return s
	}

	zone := a.nodeZones[Origin{File: st.key.file, Host: st.key.host}]
	if zone != nil {
		s.clock = event.ClockZoned
	} else {
		zone = a.zone
	}
	if zone == nil {
		return s
	}

	offsetAt := func(sec int64) int64 {
		_, east := time.Unix(sec, 0).In(zone).Zone()
		return int64(east)
	}
	const day = 86400
	first, second := s.addSeconds(-offsetAt(s.sec-day)), s.addSeconds(-offsetAt(s.sec+day))
	fits := func(t timestamp) bool { return t.sec+offsetAt(t.sec) == s.sec }

	if first == second || !fits(second) {
		return first
	}
	firstStepsBack := st.clock.zoned.since(first) >= minStepBack
	if firstStepsBack || !fits(first) {
		return second
	}
	return first
}
