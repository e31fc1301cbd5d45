package collect

import (
	"fmt"
	"os"
	"strconv"
	"strings"
	"time"
)

// ParseSince returns how long before now a --since value is: a duration such as 6h or 2d, or a time, which is in zone
// unless it states its own.
func ParseSince(text string, now time.Time, zone *time.Location) (time.Duration, error) {
	if d, err := time.ParseDuration(text); err == nil {
		return d, nil
	}
	if number, ok := strings.CutSuffix(text, "d"); ok {
		if days, err := strconv.ParseUint(number, 10, 16); err == nil {
			return time.Duration(days) * 24 * time.Hour, nil
		}
	}
	for _, layout := range []string{time.RFC3339, time.DateTime, "2006-01-02 15:04", "2006-01-02T15:04",
		time.DateOnly} {
		if t, err := time.ParseInLocation(layout, text, zone); err == nil {
			return now.Sub(t), nil
		}
	}
	return 0, fmt.Errorf("--since %q: want a duration such as 6h or 2d, or a time such as 2026-11-22 14:30", text)
}

// CheckArchiveName returns an error unless name can be written as an archive. Requiring the extension also keeps a
// mistyped -o from replacing a log or a configuration.
func CheckArchiveName(name string) error {
	if !strings.HasSuffix(name, ".tar.gz") && !strings.HasSuffix(name, ".tgz") {
		return fmt.Errorf("--output %s: the name must end in .tar.gz or .tgz", name)
	}
	if info, err := os.Stat(name); err == nil && !info.Mode().IsRegular() {
		return fmt.Errorf("--output %s: not a regular file", name)
	}
	return nil
}
