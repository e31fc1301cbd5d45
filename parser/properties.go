package parser

import (
	"bytes"

	"zlog/internal/data/event"
)

// propertyBlock tracks the "key: value" lines that precede a record in the output of journalctl -o verbose, of
// Windows tools and of the OpenTelemetry Collector. They count as part of the record.
//
//	_HOSTNAME=ctrl1                 Computer     : ctrl1
//	MESSAGE={"file":…}              Message      : [71611.203] WARNING …
type propertyBlock struct {
	lines       int  // consecutive property lines just before the current line
	awaitsValue bool // the last one has no value, so the record may be on the next line
	host        []byte
}

// add extends the block with a line that is not a record, or resets the block if the line is not a property.
func (b *propertyBlock) add(p []byte) {
	i := bytes.IndexAny(p[:min(len(p), 64)], ":=")
	key := bytes.TrimLeft(bytes.TrimSpace(p[:max(0, i)]), "-> ")
	if len(key) == 0 || bytes.Count(key, []byte(" ")) > 2 {
		b.lines, b.awaitsValue = 0, false
		return
	}
	value := bytes.TrimSpace(p[i+1:])
	if text, typed := bytes.CutPrefix(value, []byte("Str(")); typed {
		value = bytes.TrimSuffix(text, []byte(")"))
	}
	b.lines++
	b.awaitsValue = len(value) == 0
	name := string(key)
	if (name == "Computer" || fieldNameRank(event.ShipperNodeFields, name) < len(event.ShipperNodeFields)) &&
		isValidHostOrServiceName(value) {
		b.host = append(b.host[:0], value...)
	}
}

// claimPropertyLines counts the preceding "key: value" lines as part of the current record and returns the host that
// they name, or nil if they do not belong to it. They belong to it if there are at least two and the record is itself a
// property's value: it follows a key on the same line (behindKey), or the last property awaits a value.
func (a *recordAssembler) claimPropertyLines(behindKey bool) []byte {
	x := &a.properties
	lines := x.lines
	x.lines = 0
	if lines < 2 || !x.awaitsValue && !behindKey {
		return nil
	}
	a.source.Unparsed -= lines
	a.source.Continuation += lines
	return x.host
}

// isSeparatorLine reports whether p is a marker such as journalctl's "-- Boot 8f5a… --" or logcat's "---------
// beginning of main".
func isSeparatorLine(p []byte) bool {
	if bytes.HasPrefix(p, []byte("--------- ")) {
		return true
	}
	return len(p) > len("--  --") && bytes.HasPrefix(p, []byte("-- ")) && bytes.HasSuffix(p, []byte(" --"))
}
