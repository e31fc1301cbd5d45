package fill

import (
	"strings"

	"zlog/internal/base/textutil"
)

// QualifiedTopFunction returns the first function of a stack without its import path:
// "intercept.(*ServiceListener).remove" for "github.com/openziti/ziti/tunnel/intercept.(*ServiceListener).remove".
func QualifiedTopFunction(stack string) string {
	function, _, _ := strings.Cut(stack, "\n")
	dir := strings.LastIndexByte(function, '/')
	if dir >= 0 && majorVersion().MatchString(function[dir:]) { // channel/v4.(*impl).rx
		dir = strings.LastIndexByte(function[:dir], '/')
	}
	return strings.TrimSpace(function[dir+1:])
}

// BareTopFunction returns the name of the first function of a stack without its package and receiver. For a closure it
// returns the name of the enclosing function.
func BareTopFunction(stack string) string {
	name := ""
	for part := range strings.SplitSeq(QualifiedTopFunction(stack), ".") {
		if !closureName().MatchString(part) {
			name = part
		}
	}
	return name
}

var (
	majorVersion = textutil.LazyRegexp(`^/v\d+\.`)
	closureName  = textutil.LazyRegexp(`^(?:func|gowrap|deferwrap)?\d*$`)
)
