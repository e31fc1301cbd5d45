package textutil

import (
	"strings"
	"time"
)

// ParsableDuration rounds d to tenths of a second below 10s and to seconds above. Unlike Duration, its
// result can be read back by time.ParseDuration, up to 48 hours.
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
