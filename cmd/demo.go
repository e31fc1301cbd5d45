package cmd

import (
	"bytes"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"

	"github.com/spf13/cobra"

	"zlog/internal/input/fileio"
	"zlog/parser"
)

// demoLogs is the embedded directory with the sample incident: logs from three real controllers, one of which had
// bootstrapped its own cluster before it was added to the others'.
const demoLogs = "testdata/demo"

// demoDir stands for the sample logs in the demo's steps. The closing note says how to create it.
const demoDir = "sample/"

func demoCommand(e *env) *cobra.Command {
	dir := ""
	in := &inputFlags{limits: parser.DefaultLimits(), noIgnore: true}
	c := &cobra.Command{
		Use:   "demo",
		Short: "Analyze a sample incident",
		Long: `Diagnose the built-in logs of a controller that bootstrapped its own cluster and then joined another.
Use --save to write the logs to a directory and try other commands on them.`,
		Example: `  zlog demo
  zlog demo --save sample/ && zlog timeline sample/`,
		Args: cobra.NoArgs,
	}

	c.Flags().StringVar(&dir, "save", "", "`DIR` write the logs to this directory instead of diagnosing them")
	e.addVerbosityFlags(c, "the headline", "every step, the reasoning, the timeline and more evidence")
	c.Flags().StringVar(&in.zitiVersion, "ziti-version", "", "`VERSION` show the steps for this OpenZiti version")
	in.registerInstallation(e, c)
	_ = c.MarkFlagDirname("save")

	c.RunE = func(cc *cobra.Command, _ []string) error {
		names, err := fs.Glob(e.pack, demoLogs+"/*.log")
		if err != nil {
			return err
		}
		if dir != "" {
			return e.saveDemo(names, dir)
		}

		a, err := e.newAnalyzer(in)
		if err != nil {
			return err
		}

		var sources []*parser.Source
		for _, name := range names {
			text, err := fs.ReadFile(e.pack, name)
			if err != nil {
				return err
			}
			source := parser.NewSpooledSource(path.Base(name), bytes.NewReader(text), int64(len(text)), in.limits)
			sources = append(sources, source)
		}

		o, err := a.Analyze(cc.Context(), sources, nil)
		if err != nil {
			return err
		}
		if err := validateInstalledNodes(a.Installations, o.Result); err != nil {
			return err
		}

		e.input = newGivenInput(cc, in, []string{demoDir})
		if err := e.writeReports([]output{{format: "text"}}, o.Result); err != nil || e.quiet {
			return err
		}

		fmt.Fprintln(e.err, "This was a sample incident. To get its logs, run: zlog demo --save "+demoDir)
		fmt.Fprintln(e.err, "To diagnose your own logs, run: zlog PATH...")
		return nil
	}
	return c
}

// saveDemo writes the sample logs to dir. It never overwrites existing files.
func (e *env) saveDemo(names []string, dir string) error {
	if err := os.MkdirAll(dir, 0o755); err != nil { //nolint:gosec // the logs are public
		return fmt.Errorf("demo: %w", err)
	}

	for _, name := range names {
		text, err := fs.ReadFile(e.pack, name)
		if err != nil {
			return err
		}

		file := filepath.Join(dir, path.Base(name))
		if saved, err := fileio.ReadText(file, int64(len(text))); err == nil && bytes.Equal(saved, text) {
			continue
		}

		f, err := os.OpenFile(file, os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o644) //nolint:gosec // the logs are public
		if err != nil {
			return fmt.Errorf("demo: %w", err)
		}
		if _, err := f.Write(text); err != nil {
			f.Close()
			return fmt.Errorf("demo: write %s: %w", file, err)
		}
		if err := f.Close(); err != nil {
			return fmt.Errorf("demo: write %s: %w", file, err)
		}

		if !e.quiet {
			fmt.Fprintln(e.out, file)
		}
	}
	return nil
}
