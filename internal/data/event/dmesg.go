package event

import (
	"strconv"
	"time"

	"zlog/internal/base/textutil"
)

// dmesgPrefix matches the start of a line of dmesg, with or without -T.
//
//	[ 1208.114455] INFO: task ziti:3134 blocked for more than 120 seconds.
var dmesgPrefix = textutil.LazyRegexp(`^\[(?: *(\d{1,9})\.\d{6}|\w{3} \w{3} +\d+ [\d:]{8} \d{4})\] `)

// IsOfDmesg reports whether the line has the prefix of dmesg.
func (m *Match) IsOfDmesg() bool { return dmesgPrefix().MatchString(m.Text) }

// KernelUptime returns the time since boot with which a line of dmesg begins, or 0.
func KernelUptime(line string) time.Duration {
	prefix := dmesgPrefix().FindStringSubmatch(line)
	if prefix == nil {
		return 0
	}
	seconds, _ := strconv.Atoi(prefix[1])
	return time.Duration(seconds) * time.Second
}
