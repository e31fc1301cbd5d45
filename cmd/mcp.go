package cmd

import (
	"bytes"
	"context"
	"errors"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"zlog/internal/data/diagnosis"
	"zlog/internal/share/bundle"
	"zlog/internal/share/mcpserver"
	"zlog/parser"
)

func mcpCommand(e *env) *cobra.Command {
	in := &inputFlags{limits: parser.DefaultLimits(), isShared: true}
	redaction := &redactionFlags{}
	c := &cobra.Command{
		Use:   "mcp PATH...",
		Short: "Serve the logs to an AI assistant, redacted",
		Long: `Run a Model Context Protocol server on standard input and output. Its read-only tools diagnose and
search a redacted snapshot of the given logs, taken at startup. zlog opens no port and contacts no
service, but the assistant may send the results to its provider.`,
		Example: `  zlog mcp support-bundle.tar.gz --map aliases.json`,
	}

	redaction.register(c)
	c.Flags().StringSliceVar(&in.rules, "rules", nil, "`FILE` additional rule file or directory")
	groupFlags(c.Flags(), rulesGroup, "rules")

	c.RunE = func(cc *cobra.Command, paths []string) error {
		if len(paths) == 0 || slices.Contains(paths, "-") {
			return errors.New("mcp: name the log files or directories to serve; standard input carries the protocol")
		}

		e.registerOutput("--map", redaction.mapFile)
		sources, unopened, err := e.expandPaths(cc, in, paths)
		inputErr := errors.Join(append(unopened, err)...)
		// A client hides what a server prints before the handshake, so it gets the error from the tools.
		if f, ok := e.in.(*os.File); inputErr != nil && ok && isTTY(f) {
			return inputErr
		}

		redactor, err := redaction.newRedactor(e.pack)
		if err != nil {
			return err
		}
		analyzer, err := e.newAnalyzer(in)
		if err != nil {
			return err
		}
		analyzer.IsCopy = nil // the snapshot replaces the originals, so it is not a duplicate

		e.state.slowShutdown.Store(true)
		defer catchBrokenPipe()()
		return errors.Join(inputErr, mcpserver.Serve(cc.Context(), e.in, unwrapEscapingWriter(e.out), mcpserver.Options{
			Version:       version(),
			Analyzer:      analyzer,
			Installations: analyzer.Rules.InstallationDetector().ServerNames(),
			Snapshot: func(ctx context.Context, dir string) (*diagnosis.Result, error) {
				if inputErr != nil {
					return nil, errors.New("zlog cannot open the logs; correct the paths in the client's " +
						"configuration: " + redactor.RedactText(inputErr.Error()))
				}
				defer e.pins.Release() // the server may run for days
				o, err := analyzer.Analyze(ctx, sources, nil)
				if err != nil {
					return nil, err
				}

				defer redaction.unlockMap()
				// The map is not locked at startup, where waiting would delay the handshake.
				redactor, err := e.lockMapAndNewRedactor(ctx, redaction)
				if err != nil {
					return nil, err
				}

				logs := bundle.Input{Limits: in.limits, Sources: sources}
				shared, err := bundle.Redact(ctx, logs, o, redactor, bundle.WholeLogs)
				if err != nil {
					return nil, err
				}
				if err := shared.WriteSnapshot(ctx, dir); err != nil {
					return nil, err
				}
				return shared.Page.Result, redaction.mapLock.Write(redactor)
			},
			Query: func(ctx context.Context, args ...string) ([]byte, error) {
				return e.runInProcess(ctx, in.rules, args)
			},
		}))
	}
	return c
}

// runInProcess runs one of zlog's commands within this process and returns its output. Going through the command line
// keeps the results identical to those in a terminal.
func (e *env) runInProcess(ctx context.Context, ruleFiles, args []string) ([]byte, error) {
	flags := []string{"--color=never"}
	for _, name := range ruleFiles {
		flags = append(flags, "--rules="+name)
	}
	at := slices.Index(args, "--")
	if at < 0 {
		at = len(args)
	}

	var out, errOut bytes.Buffer
	inner := newEnv(strings.NewReader(""), &out, &errOut, e.pack)
	inner.inProcess = true
	code := inner.run(ctx, slices.Concat(args[:at], flags, args[at:]))
	if code == exitError && out.Len() == 0 {
		return nil, errors.New(strings.TrimPrefix(strings.TrimSpace(errOut.String()), "zlog: "))
	}
	return out.Bytes(), nil
}
