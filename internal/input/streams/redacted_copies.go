package streams

import (
	"path/filepath"
	"strings"

	"zlog/internal/data/diagnosis"
)

// comparesByTime reports whether c is a redacted copy whose texts may differ from those of kept although both are one
// log. Copies that were written together have the same aliases, so they are compared by text, as their originals were.
// By time alone, a router and a hosting tunneler that log each dial in the same millisecond would be one log.
func (c *candidate) comparesByTime(kept *candidate) bool {
	writtenTogether := kept.source.Copy && copyRoot(c.Source) == copyRoot(kept.Source)
	return c.source.Copy && !writtenTogether && c.source.Format == kept.source.Format
}

// copyRoot returns the bundle or the directory that holds the named copy.
func copyRoot(source string) string {
	if dir, _, ok := strings.CutLast(source, "ticket/logs/"); ok {
		return dir
	}
	return filepath.Dir(source)
}

// A sampleTime is what redaction preserves of a fingerprint sample.
type sampleTime struct {
	time   int64
	format string
}

func (c *candidate) timeOf(s diagnosis.FingerprintSample) sampleTime {
	return sampleTime{s.Time, c.source.Format}
}
