package cmd

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/input/fileio"
	"zlog/internal/report/summary"
	"zlog/internal/share/bundle"
	"zlog/internal/share/redact"
	"zlog/rules/fill"
)

const (
	maxLegendAliases = 8
	maxReplyBytes    = 64 << 20
	createMapHint    = "run the command that redacted the logs again, on the same input, with --map FILE"
)

// printLegend tells the sender what the aliases in the answer stand for, and how to translate a reply. It prints only
// to a terminal, because captured output may be shared. res is nil if the command has no answer.
func (e *env) printLegend(r *redact.Redactor, res *diagnosis.Result, mapFile string) {
	if e.quiet || !isTTY(e.err) || r.Mode() < redact.Standard {
		return
	}

	if res != nil {
		heading := "Aliases in the answer (do not share this list):\n"
		aliases := redact.Restore(answerText(res), r.Map()).Restored
		for _, a := range aliases[:min(len(aliases), maxLegendAliases)] {
			fmt.Fprintf(e.err, "%s  %-14s %s\n", heading, a.Token, textutil.Clip(textutil.Escape(a.Value), 60))
			heading = ""
		}
		if more := len(aliases) - maxLegendAliases; more > 0 {
			fmt.Fprintf(e.err, "  and %d more\n", more)
		}
	}

	if mapFile == "" {
		fmt.Fprintln(e.err, "To translate replies later, run this command again with --map aliases.json.")
		return
	}
	fmt.Fprintf(e.err, "Keep the map private. To restore the names in a reply, paste it into:\n"+
		"  zlog redact --restore --map %s\n", cmp.Or(fill.ShellQuote(mapFile), "FILE"))
}

// answerText returns the sentences and commands that a report opens with.
func answerText(res *diagnosis.Result) string {
	a := summary.ForResult(res)
	texts := []string{a.Headline, a.Subtitle, a.Explanation}
	for _, row := range a.Rows {
		texts = append(texts, row.Title)
	}
	for _, s := range a.Steps {
		texts = append(texts, s.Instruction(), s.Command, s.Write, s.Expect)
	}
	return strings.Join(texts, "\n")
}

// restoreNames prints the named files, or standard input, with the values from a map in place of their aliases.
func (e *env) restoreNames(mapFile string, paths []string) error {
	if mapFile == "" {
		return errors.New("redact: --restore requires --map FILE; to create a map, " + createMapHint)
	}

	entries, err := bundle.ReadMap(mapFile)
	if errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("--map %s: no such file; to create it, %s", mapFile, createMapHint)
	} else if err != nil {
		return fmt.Errorf("--map %s: %w", mapFile, err)
	}

	if len(paths) == 0 {
		paths = []string{"-"}
	}
	for _, path := range paths {
		text, err := e.readReply(path)
		if err != nil {
			return err
		}

		reply := redact.Restore(strings.ReplaceAll(string(text), "\r\n", "\n"), entries)
		if _, err := io.WriteString(e.out, reply.Text); err != nil {
			return err
		}
		if len(reply.Unknown) > 0 {
			fmt.Fprintf(e.err, "zlog: not in %s, so left unchanged: %s\n",
				textutil.Escape(mapFile), e.listKept(reply.Unknown))
		}
	}
	return nil
}

func (e *env) readReply(path string) ([]byte, error) {
	if path != "-" {
		return fileio.ReadText(path, maxReplyBytes)
	}

	if lacksPipedInput(e.in) && isTTY(e.err) {
		fmt.Fprintln(e.err, "Paste the reply, then press Ctrl-D (on Windows, Ctrl-Z and Enter).")
	}
	text, err := io.ReadAll(io.LimitReader(e.in, maxReplyBytes+1))
	if len(text) > maxReplyBytes {
		return nil, fmt.Errorf("standard input is larger than %s", textutil.Size(maxReplyBytes))
	}
	return text, err
}
