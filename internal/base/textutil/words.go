package textutil

import (
	"strconv"
	"strings"
	"time"
)

// Thousands formats n with thousands separators: "12,345".
func Thousands[N int | int64](n N) string {
	s := strconv.FormatInt(int64(n), 10)
	for i := len(s) - 3; i > 0 && s[i-1] != '-'; i -= 3 {
		s = s[:i] + "," + s[i:]
	}
	return s
}

// Plural returns one if n is 1, and many otherwise.
func Plural(n int, one, many string) string {
	if n == 1 {
		return one
	}
	return many
}

// Count formats n with its noun: "1 line", "2,345 lines".
func Count(n int, one, many string) string { return Thousands(n) + " " + Plural(n, one, many) }

// And joins items as "a, b and c".
func And(items []string) string { return join(items, " and ") }

// AndAtMost joins the first n items and counts the rest, as in "a, b and 5 others". A single further item is named.
func AndAtMost(items []string, n int, others string) string {
	if more := len(items) - n; more > 1 {
		items = append(items[:n:n], Thousands(more)+" "+others)
	}
	return And(items)
}

// Or joins items as "a, b or c".
func Or(items []string) string { return join(items, " or ") }

func join(items []string, conjunction string) string {
	if n := len(items); n > 1 {
		return strings.Join(items[:n-1], ", ") + conjunction + items[n-1]
	}
	return strings.Join(items, "")
}

// Duration formats the magnitude of d in at most two units: "350ms", "2.5s", "46s", "3m20s", "2h", "2d4h".
func Duration(d time.Duration) string {
	const day = 24 * time.Hour
	switch d = d.Abs(); {
	case d < time.Second:
		return d.Round(time.Millisecond).String()
	case d < 10*time.Second:
		return d.Round(100 * time.Millisecond).String()
	case d.Round(time.Second) < time.Minute:
		return d.Round(time.Second).String()
	case d.Round(time.Second) < time.Hour:
		return twoUnits(d, time.Minute, "m", time.Second, "s")
	case d.Round(time.Minute) < day:
		return twoUnits(d, time.Hour, "h", time.Minute, "m")
	}
	return twoUnits(d, day, "d", time.Hour, "h")
}

func twoUnits(d, major time.Duration, majorName string, minor time.Duration, minorName string) string {
	d = d.Round(minor)
	s := strconv.FormatInt(int64(d/major), 10) + majorName
	if rest := d % major / minor; rest > 0 {
		s += strconv.FormatInt(int64(rest), 10) + minorName
	}
	return s
}

// Size formats a number of bytes in decimal units: "46 KB", "2.5 MB".
func Size(n int64) string {
	if n < 1_000_000 {
		return strconv.FormatInt((n+999)/1000, 10) + " KB"
	}
	return strconv.FormatFloat(float64(n)/1e6, 'f', 1, 64) + " MB"
}
