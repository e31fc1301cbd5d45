package cmd

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"zlog/internal/input/fileio"
	"zlog/parser"
	"zlog/rules/ruletest"
)

func rulesNewCommand(e *env) *cobra.Command {
	return &cobra.Command{
		Use:   "new FILE:LINE",
		Short: "Draft a signature from a log line",
		Long: `Print a signature for one log line. It matches the constant part of the message, captures the line's
fields and uses the line as its sample. Replace each TODO in the draft, then run "zlog rules test".`,
		Example: "  zlog rules new ctrl1.log:57 >> zlog.rules.yaml",
		Args:    cobra.MaximumNArgs(1),
		RunE: func(cc *cobra.Command, args []string) error {
			if len(args) == 0 {
				return errors.New("missing FILE:LINE, such as ctrl1.log:57")
			}

			location := args[0]
			file, number, _ := strings.CutLast(location, ":")
			line, err := strconv.Atoi(number)
			if err != nil || line < 1 {
				return fmt.Errorf("invalid location %q; use FILE:LINE, such as ctrl1.log:57", location)
			}
			return e.printDraft(cc.Context(), file, line)
		},
	}
}

func (e *env) printDraft(ctx context.Context, file string, line int) error {
	set, _, err := e.loadPackAndGivenRules(nil)
	if err != nil {
		return err
	}

	sources, errs := parser.Expand([]string{file}, nil, parser.DefaultLimits())
	if len(errs) > 0 {
		return errors.Join(errs...)
	}
	if sources, err = e.guardLogsAndDropOwnOutput(sources); err != nil {
		return err
	}

	draft, known, err := ruletest.DraftSignature(ctx, set, sources, line)
	if err != nil {
		return fmt.Errorf("%s:%d: %w", file, line, err)
	}

	if len(known) > 0 {
		fmt.Fprintf(e.err, "zlog: this line already matches %s; reuse an ID to override that rule\n",
			strings.Join(known, ", "))
	}
	_, err = e.out.Write(e.trimDraftHeader(draft))
	return err
}

// trimDraftHeader removes the top-level keys from a draft if standard output is being appended to a rule file that
// ends with its signatures. Repeating those keys would make the file invalid.
func (e *env) trimDraftHeader(draft []byte) []byte {
	found, _ := filepath.Glob("*.yaml")
	for _, name := range found {
		info, err := os.Stat(name)
		isOutput := func(t outputFile) bool { return os.SameFile(t.info, info) }
		if err != nil || info.Size() == 0 || !slices.ContainsFunc(e.redirectedStreams(), isOutput) {
			continue
		}

		text, err := fileio.ReadText(name, maxRuleFileBytes)
		if err != nil {
			return draft
		}
		keys := topLevelKey.FindAllSubmatch(text, -1)
		_, signatures, ok := bytes.Cut(draft, []byte("signatures:\n"))
		if ok && len(keys) > 0 && string(keys[len(keys)-1][1]) == "signatures" {
			return signatures
		}
	}
	return draft
}

// topLevelKey matches a top-level YAML key whose value is on the following lines.
var topLevelKey = regexp.MustCompile(`(?m)^([a-z-]+): *$`)
