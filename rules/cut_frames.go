package rules

import (
	"path"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
)

// `ziti ops log-format` drops the text before the first brace of a line. A frame with a string or interface argument
// thus loses its name, but keeps its file:
//
//	{0xc0072b41c0, 0xb})
//	github.com/openziti/ziti/controller/network/network.go:222 +0x13d
var (
	cutFrame      = textutil.LazyRegexp(`(?m)^[ \t]*\{(?:0x|_|\.\.\.|\{).*\)\r?\n\s*(\S+\.go):\d+`)
	moduleVersion = textutil.LazyRegexp(`@[^/]+`)
)

// mayBeCutFrames reports whether a stack trace has, for each of some functions, a nameless frame in its package.
func mayBeCutFrames(trace string, functions []string) bool {
	var packages []string
	for _, m := range cutFrame().FindAllStringSubmatch(trace, -1) {
		packages = append(packages, "/"+stripMajorVersions(moduleVersion().ReplaceAllString(path.Dir(m[1]), "")))
	}

	for _, function := range functions {
		dir, name := path.Split(function)
		name, _, _ = strings.Cut(name, ".")
		i := slices.IndexFunc(packages, func(p string) bool { return strings.HasSuffix(p, "/"+dir+name) })
		if i < 0 {
			return false
		}
		packages = slices.Delete(packages, i, i+1)
	}
	return true
}
