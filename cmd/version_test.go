package cmd

import (
	"runtime/debug"
	"testing"
)

func TestNewBuildInfo_Version(t *testing.T) {
	t.Parallel()
	vcs := func(modified string) []debug.BuildSetting {
		return []debug.BuildSetting{
			{Key: "vcs.revision", Value: "0123456789abcdef"},
			{Key: "vcs.time", Value: "2026-03-04T05:06:07Z"},
			{Key: "vcs.modified", Value: modified},
		}
	}
	for _, c := range []struct {
		release  string
		settings []debug.BuildSetting
		want     string
	}{
		{"", nil, "devel"},
		{"", vcs("false"), "devel-20260304-0123456"},
		{"", vcs("true"), "devel-20260304-0123456-dirty"},
		{"v1.2.3", vcs("false"), "v1.2.3"},
	} {
		if got := newBuildInfo(c.release, c.settings).Version; got != c.want {
			t.Errorf("version = %q, want %q", got, c.want)
		}
	}
}
