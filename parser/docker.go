package parser

import "bytes"

var dockerPrefix = []byte(`{"log":"`)

// Docker splits long lines into fragments of this many bytes (defaultBufSize in moby's daemon/logger/copier.go). A
// multi-byte character that is cut at either end becomes replacement characters, which adds a few bytes.
const (
	dockerFragmentBytes = 16 << 10
	dockerFragmentSlack = 16
)

// unwrapDocker unwraps a line of Docker's json-file log driver.
//
//	{"log":"{\"file\":…}\n","stream":"stderr","time":"2026-11-22T19:22:42.208486814Z"}
//
// A missing newline marks a fragment only at full fragment size, because shippers strip the newline from whole lines.
func (u *unwrapper) unwrapDocker(line []byte, w *unwrappedLine) bool {
	if !bytes.HasPrefix(line, dockerPrefix) || line[len(line)-1] != '}' {
		return false
	}
	text, end := appendUnescaped(u.scratch[:0], line[len(dockerPrefix):])
	u.scratch = text
	rest := line[min(len(line), len(dockerPrefix)+end+1):]
	if end < 0 || len(rest) < 2 || bytes.Contains(rest, []byte(`"kubernetes":{`)) { // Fluent Bit, which names the pod
		return false
	}
	text, whole := bytes.CutSuffix(text, []byte("\n"))
	w.partial = !whole && len(text) >= dockerFragmentBytes && len(text) <= dockerFragmentBytes+dockerFragmentSlack
	if !whole && !w.partial && bytes.Count(rest, []byte(`":`)) > 2 && !bytes.Contains(rest, []byte(`"attrs":{`)) {
		return false // a shipper's document, whose other fields may name the node
	}
	w.decoded = true
	w.payload, w.ident = text, stringAfterKey(rest, `"stream":"`)
	if stamp := stringAfterKey(rest, `"time":"`); stamp != nil {
		if at, n, _, z := u.classifier.parseTimestamp(stamp); n == len(stamp) && z != zoneNone {
			w.at = at
		}
	}
	return w.at.clock != 0 || w.ident != nil
}
