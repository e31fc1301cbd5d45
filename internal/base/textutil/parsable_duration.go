package textutil

import (
	"strconv"
	"strings"
	"time"
)

// ParsableDuration rounds d to tenths of a second below 10s and to seconds above. Unlike Duration, its
// result can be read back by ParseDuration with that precision, up to 48 hours, and then to the hour.
func ParsableDuration(d time.Duration) string {
	d = max(d, 0)
	if d < 10*time.Second {
		return d.Round(100 * time.Millisecond).String()
	}
	if d >= 48*time.Hour {
		return Duration(d)
	}
	out := d.Round(time.Second).String()
	if strings.HasSuffix(out, "m0s") {
		out = strings.TrimSuffix(out, "0s")
	}
	if strings.HasSuffix(out, "h0m") {
		out = strings.TrimSuffix(out, "0m")
	}
	return out
}

// ParseDuration is time.ParseDuration, but also reads the days that Duration and ParsableDuration write, as in "2d1h".
func ParseDuration(s string) (time.Duration, error) {
	count, rest, hasDays := strings.Cut(s, "d")
	if !hasDays {
		return time.ParseDuration(s)
	}

	days, err := strconv.ParseUint(count, 10, 16)
	if err != nil {
		return 0, err
	}
	return time.ParseDuration(strconv.FormatUint(24*days, 10) + "h" + rest)
}
