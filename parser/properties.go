package parser

import (
	"bytes"

	"zlog/internal/event"
)

// properties are lines that tell one thing each of the record that follows, as journalctl -o verbose and Windows' tools print them. They are
// counted as parts of it.
//
//	_HOSTNAME=ctrl1                 Computer     : ctrl1
//	MESSAGE={"file":…}              Message      : [71611.203] WARNING …
type properties struct {
	lines int  // that follow one another, the last of which was the line before
	open  bool // the last has no value: the record may be the next line
	owner []byte
}

// see looks at a line that is no record.
func (x *properties) see(p []byte) {
	i := bytes.IndexAny(p[:min(len(p), 64)], ":=")
	key := bytes.TrimSpace(p[:max(0, i)])
	if len(key) == 0 || bytes.Count(key, []byte(" ")) > 2 {
		x.lines, x.open = 0, false
		return
	}
	value := bytes.TrimSpace(p[i+1:])
	x.lines++
	x.open = len(value) == 0
	if name := string(key); (name == "Computer" || shipperRank(event.ShipperNode, name) < len(event.ShipperNode)) && isName(value) {
		x.owner = append(x.owner[:0], value...)
	}
}

// attach counts the lines before a record as parts of it, if they are its properties, and gives whom they name.
func (a *account) attach(behindKey bool) []byte {
	x := &a.properties
	lines := x.lines
	x.lines = 0
	if lines < 2 || !x.open && !behindKey {
		return nil
	}
	a.source.Unparsed -= lines
	a.source.Continuation += lines
	return x.owner
}

// isNote recognises what journalctl remarks between lines, -- Boot 8f5a… --, and logcat, --------- beginning of main.
func isNote(p []byte) bool {
	return bytes.HasPrefix(p, []byte("--------- ")) || len(p) > 6 && bytes.HasPrefix(p, []byte("-- ")) && bytes.HasSuffix(p, []byte(" --"))
}
