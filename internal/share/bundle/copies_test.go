package bundle

import (
	"slices"
	"testing"

	"zlog/parser"
)

// The directory may be all that identifies the node that wrote a log.
func TestCopyNames_SameBaseNameKeepsDirectories(t *testing.T) {
	for _, x := range []struct{ logs, want []string }{
		{[]string{"host1/ziti.log", "host2/ziti.log", "host3/ctrl.log"}, []string{"host1/ziti.log", "host2/ziti.log", "ctrl.log"}},
		{[]string{"node-3.log", "node-3.log", "-"}, []string{"node-3.log", "2-node-3.log", "stdin.log"}},
		{[]string{"a/ziti.log.gz", `b\ziti.log`}, []string{"a/ziti.log", "b/ziti.log"}},
		{[]string{"../../../etc/passwd", "/etc/passwd", "...", "--"}, []string{"etc/passwd", "2-passwd", "log", "2-log"}},
	} {
		names := copyNames([]*parser.Source{{}}, map[string][]string{"": x.logs}, func(name string) string { return name }, false)
		if got := names[""]; !slices.Equal(got, x.want) {
			t.Errorf("%q gives %q, want %q", x.logs, got, x.want)
		}
	}
}
