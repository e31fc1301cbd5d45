package cmd

import (
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"zlog/internal/report"
)

// addVerbosityFlags adds -q and -v to c. In every command, -q reduces the text output to the result and -v adds the
// detail behind it. Neither affects other formats, errors or the exit status.
func (e *env) addVerbosityFlags(c *cobra.Command, result, detail string) {
	f := c.Flags()
	f.BoolVarP(&e.quiet, "quiet", "q", false, "print only "+result)
	f.BoolVarP(&e.verbose, "verbose", "v", false, "add "+detail)
	groupFlags(f, outputGroup, "quiet", "verbose")
}

func (e *env) validateVerbosity() error {
	if e.quiet && e.verbose {
		return errors.New("--quiet and --verbose cannot be used together")
	}
	return nil
}

// textOptions returns the layout and the level of detail for text written to e.out.
func (e *env) textOptions() report.TextOptions {
	o := report.TextOptions{
		Width: terminalWidth(e.out), Color: e.enableColorIfWanted(e.out), ASCII: asciiLocale(),
		Quiet: e.quiet, Verbose: e.verbose, Complete: e.finding > 0, Zone: e.outputZone(),
		Arguments: e.input.Arguments,
	}
	if e.quiet && !isTTY(e.out) {
		o.Width = unlimitedWidth // a script gets the headline on one line
	}
	return o
}

// printFirstLine prints the first line of text, which is the headline of a table.
func (e *env) printFirstLine(text string) error {
	line, _, _ := strings.Cut(text, "\n")
	_, err := fmt.Fprintln(e.out, line)
	return err
}
