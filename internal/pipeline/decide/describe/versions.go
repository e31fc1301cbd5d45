package describe

import (
	"maps"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// versionValues returns the placeholders about the versions of the controllers: which one runs where and, if several
// are known, the newest one and the controllers that are not known to run it.
func versionValues(c *finding.Linked) map[string]string {
	versionOf := c.Scope.History.ControllerVersions()
	runOn := map[string][]string{}
	names := textutil.SortedKeys(versionOf)
	for _, name := range names {
		if version := versionOf[name]; version != "" {
			runOn[version] = append(runOn[version], name)
		}
	}
	newestFirst := slices.SortedFunc(maps.Keys(runOn), func(a, b string) int { return rules.CompareVersions(b, a) })
	var parts []string
	for _, version := range newestFirst {
		parts = append(parts, version+" on "+listNames(runOn[version]))
	}
	values := map[string]string{"versions": strings.Join(parts, "; ")}
	if len(newestFirst) < 2 {
		return values
	}
	behind := slices.DeleteFunc(names, func(name string) bool { return versionOf[name] == newestFirst[0] })
	values["newest-version"] = newestFirst[0]
	values["behind"] = listNames(behind)
	return values
}
