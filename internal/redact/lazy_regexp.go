package redact

import (
	"regexp"
	"sync"
)

// lazyRegexp is a regular expression that is compiled on first use, because compiling every pattern takes longer than
// the rest of a short run. It is safe for concurrent use.
type lazyRegexp struct {
	text string
	once sync.Once
	re   *regexp.Regexp
}

// builtinPatterns lists every pattern of this package, so that a test can compile them.
var builtinPatterns []*lazyRegexp

func newLazyRegexp(text string) *lazyRegexp {
	p := &lazyRegexp{text: text}
	builtinPatterns = append(builtinPatterns, p)
	return p
}

// get returns the compiled expression. It panics if the pattern is invalid.
func (p *lazyRegexp) get() *regexp.Regexp {
	p.once.Do(func() { p.re = regexp.MustCompile(p.text) })
	return p.re
}
