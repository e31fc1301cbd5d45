package cmd

import (
	"bytes"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"

	"github.com/spf13/cobra"

	"zlog/internal/base/generic"
	"zlog/internal/input/fileio"
	"zlog/parser"
)

const (
	// demoLogs is the embedded directory with the sample incident: logs from three real controllers, one of which had
	// bootstrapped its own cluster before it was added to the others'.
	demoLogs = "testdata/demo"
	// demoRepair has the composed lines with which those logs continue through the repair.
	demoRepair = "testdata/demo-repair"
	// demoDir stands for the sample logs in the demo's steps. The closing note says how to create it.
	demoDir = "sample/"
)

const (
	demoNote = `This was a sample incident. To browse it, run: zlog demo --tui
To get its logs, and those after its repair, run:
  zlog demo --save ` + demoDir + ` && zlog demo --repaired --save new-logs/
To diagnose your own logs, run: zlog PATH...`
	composedNote = "The incident was recorded, but the lines of its repair are composed."
)

// A sampleLog is one of the demo's files.
type sampleLog struct {
	name string
	text []byte
}

func demoCommand(e *env) *cobra.Command {
	in := &inputFlags{limits: parser.DefaultLimits(), noIgnore: true}
	c := &cobra.Command{
		Use:   "demo",
		Short: "Analyze a sample incident",
		Long: `Diagnose the built-in logs of a controller that bootstrapped its own cluster and then joined another.
Use --save to write the logs to a directory and try other commands on them.`,
		Example: `  zlog demo
  zlog demo --save sample/ && zlog timeline sample/
  zlog demo --repaired`,
		Args: cobra.NoArgs,
	}

	f := c.Flags()
	dir := f.String("save", "", "`DIR` write the logs to this directory instead of diagnosing them")
	repaired := f.Bool("repaired", false, "continue the logs through the repair, with composed lines")
	useTUI := f.Bool("tui", false, "browse the incident interactively")
	step := addStepFlag(c)
	e.addVerbosityFlags(c, "the headline", "every step, the reasoning, the timeline and more evidence")
	f.StringVar(&in.zitiVersion, "ziti-version", "", "`VERSION` show the steps for this OpenZiti version")
	in.registerInstallation(e, c)
	_ = c.MarkFlagDirname("save")
	c.MarkFlagsMutuallyExclusive("save", "step", "tui")
	c.MarkFlagsMutuallyExclusive("step", "quiet")

	c.RunE = func(cc *cobra.Command, _ []string) (err error) {
		if in.sample, err = readDemo(e.pack, *repaired); err != nil {
			return err
		}

		switch {
		case *dir != "":
			err = e.saveDemo(in.sample, *dir)
		case *useTUI:
			err = e.runTUI(cc, in, &tuiFlags{}, []string{demoDir}, "")
		default:
			err = e.diagnoseDemo(cc, in, *step)
		}

		switch {
		case err != nil || e.quiet:
		case *repaired:
			fmt.Fprintln(e.err, composedNote)
		case *dir == "" && *step == "":
			fmt.Fprintln(e.err, demoNote)
		}
		return err
	}
	return c
}

// readDemo returns the sample logs, optionally continued through the repair.
func readDemo(files fs.FS, repaired bool) ([]sampleLog, error) {
	names, err := fs.Glob(files, demoLogs+"/*.log")
	if err != nil {
		return nil, err
	}

	dirs := []string{demoLogs}
	if repaired {
		dirs = append(dirs, demoRepair)
	}

	var logs []sampleLog
	for _, name := range names {
		log := sampleLog{name: path.Base(name)}
		for _, dir := range dirs {
			text, err := fs.ReadFile(files, path.Join(dir, log.name))
			if err != nil {
				return nil, err
			}
			log.text = append(log.text, text...)
		}
		logs = append(logs, log)
	}
	return logs, nil
}

// sampleSources returns the demo's logs as input.
func (in *inputFlags) sampleSources() []*parser.Source {
	return generic.Map(in.sample, func(log sampleLog) *parser.Source {
		return parser.NewSpooledSource(log.name, bytes.NewReader(log.text), int64(len(log.text)), in.limits)
	})
}

// diagnoseDemo prints the answer for the sample logs, or one of its steps.
func (e *env) diagnoseDemo(c *cobra.Command, in *inputFlags, step string) error {
	o, err := e.analyzeAndWarnUnreadable(c, in, []string{demoDir})
	if err != nil {
		return err
	}

	if step != "" {
		return e.writeStep(o.Result, step)
	}
	return e.writeReports([]output{{format: "text"}}, o.Result)
}

// saveDemo writes the sample logs to dir. It never overwrites existing files.
func (e *env) saveDemo(logs []sampleLog, dir string) error {
	if err := os.MkdirAll(dir, 0o755); err != nil { //nolint:gosec // the logs are public
		return fmt.Errorf("demo: %w", err)
	}

	for _, log := range logs {
		file := filepath.Join(dir, log.name)
		if saved, err := fileio.ReadText(file, int64(len(log.text))); err == nil && bytes.Equal(saved, log.text) {
			continue
		}

		f, err := os.OpenFile(file, os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o644) //nolint:gosec // the logs are public
		if err != nil {
			return fmt.Errorf("demo: %w", err)
		}
		if _, err := f.Write(log.text); err != nil {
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
