package textutil

import (
	"regexp"
	"sync"
)

// LazyRegexp returns a function that compiles a pattern on first use, which keeps it out of zlog's startup time.
func LazyRegexp(pattern string) func() *regexp.Regexp {
	return sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(pattern) })
}
