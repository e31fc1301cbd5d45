package event

import (
	"zlog/internal/base/textutil"
)

// dmesgPrefix matches the start of a line of dmesg, with or without -T.
//
//	[ 1208.114455] INFO: task ziti:3134 blocked for more than 120 seconds.
var dmesgPrefix = textutil.LazyRegexp(`^\[(?: *\d+\.\d{6}|\w{3} \w{3} +\d+ [\d:]{8} \d{4})\] `)

// IsOfDmesg reports whether the line has the prefix of dmesg.
func (m *Match) IsOfDmesg() bool { return dmesgPrefix().MatchString(m.Text) }
