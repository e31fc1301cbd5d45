package cmd

import (
	"cmp"
	"fmt"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"sync"

	"github.com/spf13/cobra"

	"zlog/internal/pipeline/builtin"
	"zlog/rules"
)

// releaseVersion is set by the linker in release builds.
var releaseVersion = ""

// buildInfo identifies this binary.
type buildInfo struct {
	Version  string `json:"version"`
	Go       string `json:"go"`
	Platform string `json:"platform"`
	Commit   string `json:"commit"`
	Time     string `json:"time"` // of the commit
	Modified bool   `json:"modified"`
}

// version returns the version that "zlog version" and reports show.
func version() string { return thisBuild().Version }

var thisBuild = sync.OnceValue(func() buildInfo {
	var settings []debug.BuildSetting
	if bi, ok := debug.ReadBuildInfo(); ok {
		settings = bi.Settings
	}
	return newBuildInfo(releaseVersion, settings)
})

// newBuildInfo describes a build. Without a release version, the version is made from the commit's date and hash, as
// in "devel-20261225-a5a221d". It is plain "devel" if the toolchain recorded no commit, as with "go run".
func newBuildInfo(release string, settings []debug.BuildSetting) buildInfo {
	b := buildInfo{
		Version:  cmp.Or(release, "devel"),
		Go:       runtime.Version(),
		Platform: runtime.GOOS + "/" + runtime.GOARCH,
	}

	for _, s := range settings {
		switch s.Key {
		case "vcs.revision":
			b.Commit = s.Value
		case "vcs.time":
			b.Time = s.Value
		case "vcs.modified":
			b.Modified = s.Value == "true"
		}
	}

	if release == "" && b.Commit != "" {
		date, _, _ := strings.Cut(b.Time, "T")
		b.Version += fmt.Sprintf("-%s-%.7s", strings.ReplaceAll(date, "-", ""), b.Commit)
		if b.Modified {
			b.Version += "-dirty"
		}
	}
	return b
}

// String returns a line such as "zlog v0.1.0 (commit 0123456789ab, go1.27.5, linux/amd64)".
func (b buildInfo) String() string {
	parts := []string{b.Go, b.Platform}
	if b.Commit != "" {
		parts = slices.Insert(parts, 0, fmt.Sprintf("commit %.12s", b.Commit))
	}
	return fmt.Sprintf("zlog %s (%s)", b.Version, strings.Join(parts, ", "))
}

func versionCommand(e *env) *cobra.Command {
	c := &cobra.Command{
		Use: "version", Short: "Print the version, and the releases that the rules cover", Args: cobra.NoArgs,
		Example: "  zlog version\n  zlog version -o json",
	}

	formats := addOutputFlags(c, "text", "text", "json")
	c.RunE = func(*cobra.Command, []string) error {
		set, err := builtin.Load(e.pack, nil)
		if err != nil {
			return err
		}

		info := struct {
			buildInfo
			Covers []rules.Coverage `json:"covers"`
		}{thisBuild(), set.Coverage()}
		return e.writeJSONOrTextPerFlags(formats, info, func() error {
			var text strings.Builder
			text.WriteString(thisBuild().String() + "\nThe rules cover releases up to:\n")
			for _, c := range info.Covers {
				fmt.Fprintf(&text, "  %s %s\n", c.Product, strings.Join(c.Latest, ", "))
			}
			_, err := fmt.Fprint(e.out, text.String())
			return err
		})
	}
	return c
}
