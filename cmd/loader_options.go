package cmd

import (
	"github.com/spf13/cobra"

	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/analysis"
	"zlog/internal/watch/loader"
	"zlog/parser"
)

// loaderOptions returns the options for loading paths with the flags of c.
func (e *env) loaderOptions(c *cobra.Command, in *inputFlags, follow bool, paths []string) loader.Options {
	return loader.Options{
		Paths: paths, Stdin: e.in, Follow: follow, IgnoreFile: ignoreFile,
		Open: func() (*analysis.Analyzer, []*parser.Source, []diagnosis.Source, error) {
			return e.openSources(c, in, paths)
		},
		FillCommands: func(o *analysis.Outcome) {
			o.FillCollectedValues()
			o.Result = newGivenInput(c, in, paths).fillSteps(o.Result)
		},
	}
}
