package parser

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	"zlog/internal/event"
)

// Dates says how times are read that leave something open.
type Dates struct {
	Zone  *time.Location // of times without one; nil for UTC
	Order string         // what is first in 03/11/2026: DayFirst, MonthFirst, or "" if only the dates themselves tell
}

// Read checks the order, and sets the zone by its name, or its distance from UTC.
func (d *Dates) Read(zone string) error {
	if d.Order != "" && d.Order != DayFirst && d.Order != MonthFirst {
		return fmt.Errorf("--date-order %s: want %s or %s", d.Order, DayFirst, MonthFirst)
	}
	if zone == "" {
		return nil
	}
	if t, err := time.Parse("-07:00", zone); err == nil {
		_, east := t.Zone()
		d.Zone = time.FixedZone(zone, east)
		return nil
	}
	var err error
	if d.Zone, err = time.LoadLocation(zone); err != nil {
		return fmt.Errorf("--zone %s: want a zone such as Europe/Berlin, or a UTC offset such as +01:00", zone)
	}
	return nil
}

// The orders of day and month.
const (
	DayFirst   = "day"
	MonthFirst = "month"
)

// writtenDate is a time as consoles and spreadsheets write it for people:
//
//	22/11/2026 19:32:09.475
//	11/22/2026, 7:32:09 PM
//	Nov 22, 2026 @ 19:32:09.475
var writtenDate = lazy(`^(?:(\d{1,2})([/.-])(\d{1,2})[/.-]|([A-Z][a-z]{2}) (\d{1,2}), )(\d{4})(?:,| @)? (\d{1,2}:\d\d:\d\d(?:\.\d+)?)(?: ([AP]M))?$`)

// readDate reads a time that is written for people. One in which day and month cannot be told apart is remembered, and not read.
func (c *secondCache) readDate(p string) stamp {
	if len(p) > 40 {
		return stamp{}
	}
	f := writtenDate().FindStringSubmatch(p)
	if f == nil {
		return stamp{}
	}
	day, month, layout := f[1], f[3], "2 1 2006 15:04:05"
	a, _ := strconv.Atoi(f[1])
	b, _ := strconv.Atoi(f[3])
	switch {
	case f[4] != "":
		day, month, layout = f[5], f[4], "2 Jan 2006 15:04:05"
	case a > 12 || f[2] == ".": // nobody writes the month first with dots
		c.order = DayFirst
	case b > 12:
		c.order = MonthFirst
	case c.order == "" && a != b:
		if c.vague == "" {
			c.vague = strings.Clone(p)
		}
		return stamp{}
	}
	if f[4] == "" && c.order == MonthFirst {
		day, month = month, day
	}
	text := day + " " + month + " " + f[6] + " " + f[7]
	if f[8] != "" {
		text, layout = text+" "+f[8], strings.Replace(layout, "15", "3", 1)+" PM"
	}
	t, err := time.Parse(layout, text)
	if err != nil {
		return stamp{}
	}
	return stampOf(t)
}

// zoned gives a time without a zone as what it is in the zone that was named, if one was.
func (a *account) zoned(s stamp) stamp {
	if a.zone == nil || s.clock != event.ClockLocal {
		return s
	}
	t := s.time()
	s.sec, s.clock = time.Date(t.Year(), t.Month(), t.Day(), t.Hour(), t.Minute(), t.Second(), 0, a.zone).Unix(), event.ClockZoned
	return s
}
