package cmd

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"zlog/internal/builtin"
	"zlog/internal/event"
	"zlog/internal/fileio"
	"zlog/parser"
	"zlog/rules"
)

func rulesNewCommand(e *env) *cobra.Command {
	var from string
	c := &cobra.Command{
		Use:   "new FILE:LINE",
		Short: "draft a signature from a line of a log",
		Long: `Writes a signature for one line: the text that stays the same becomes its test, the data keys its captures, the line its sample. The draft has passed "rules check" and its own samples; replace what is marked TODO.

A signature says what one line means. Where several lines together mean something, a diagnosis says so; it uses signatures by their ids.`,
		Example: "  zlog rules new ctrl1.log:57 >> zlog.rules.yaml",
		Args:    cobra.MaximumNArgs(1),
		RunE: func(cc *cobra.Command, args []string) error {
			if len(args) > 0 {
				from = args[0]
			}
			if from == "" {
				return errors.New("rules new wants FILE:LINE, such as ctrl1.log:57")
			}
			colon := strings.LastIndex(from, ":")
			line, err := strconv.Atoi(from[colon+1:])
			if colon < 0 || err != nil || line < 1 {
				return fmt.Errorf("%q: want FILE:LINE, such as ctrl1.log:57", from)
			}
			draft, known, err := e.draft(cc, from[:colon], line)
			if err != nil {
				return err
			}
			if len(known) > 0 {
				fmt.Fprintf(e.err, "zlog: the line is known already: %s; a rule of the same id would override it\n", strings.Join(known, ", "))
			}
			_, err = e.out.Write(e.continued(draft))
			return err
		},
	}
	c.Flags().StringVar(&from, "from", "", "the log and the number of the line")
	hide(c.Flags(), "from")
	return c
}

// continued leaves the head of a draft out if standard output is appended to a rule file that ends with signatures: a key may stand
// there once.
func (e *env) continued(draft []byte) []byte {
	found, _ := filepath.Glob("*.yaml")
	for _, name := range found {
		info, err := os.Stat(name)
		if err != nil || info.Size() == 0 || !slices.ContainsFunc(e.streams(), func(t target) bool { return os.SameFile(t.info, info) }) {
			continue
		}
		text, err := fileio.ReadText(name, mostRules)
		if err != nil {
			return draft
		}
		keys := topKey.FindAllSubmatch(text, -1)
		_, signatures, ok := bytes.Cut(draft, []byte("signatures:\n"))
		if ok && len(keys) > 0 && string(keys[len(keys)-1][1]) == "signatures" {
			return signatures
		}
	}
	return draft
}

// topKey is a key of a rule file whose value stands in the lines below it.
var topKey = regexp.MustCompile(`(?m)^([a-z]+): *$`)

// draft makes a tested draft from a line. The sample that must not match is the line of the file nearest before or
// after it that another test would be needed for. known are the signatures that match the line already.
func (e *env) draft(c *cobra.Command, file string, line int) (draft []byte, known []string, err error) {
	set, _, err := e.packAnd(nil)
	if err != nil {
		return nil, nil, err
	}
	sources, errs := parser.Expand([]string{file}, nil, parser.DefaultLimits())
	if len(errs) > 0 {
		return nil, nil, errors.Join(errs...)
	}
	if sources, err = e.apart(sources); err != nil {
		return nil, nil, err
	}
	var at *event.Event
	var near []string
	for _, s := range sources {
		for _, a := range s.Read(c.Context(), parser.Options{}, func(ev *event.Event) {
			switch {
			case ev.Line <= line && line < ev.Line+max(ev.Lines, 1):
				keep := *ev
				keep.Fields = append([]event.Field{}, ev.Fields...)
				at = &keep
			case ev.Level >= event.LevelWarning && len(near) < 50, len(near) == 0:
				near = append(near, ev.Text)
			}
		}) {
			if a.Error != "" {
				return nil, nil, errors.New(a.Error)
			}
		}
	}
	if at == nil {
		return nil, nil, fmt.Errorf("%s has no record at line %d", file, line)
	}
	known = each(set.Match(at), func(m *event.Match) string { return m.Signature })
	near = append(near, `{"level":"info","msg":"another line","time":"2026-01-01T00:00:00.000Z"}`)
	for _, other := range near {
		if draft, err = rules.Draft(at, at.Text, other); err != nil {
			return nil, nil, fmt.Errorf("%s:%d: %w", file, line, err)
		}
		if err = e.tried(c, draft); err == nil {
			return draft, known, nil
		}
	}
	return nil, nil, fmt.Errorf("%s:%d: no draft passes its own test: %w", file, line, err)
}

// tried loads a draft by itself and runs its samples.
func (e *env) tried(c *cobra.Command, draft []byte) error {
	set, err := rules.Load([]rules.File{{Name: "draft", Text: string(draft)}}, builtin.Facts)
	if err != nil {
		return err
	}
	for _, p := range set.Prove(lineReader(c.Context(), set), lineReader(c.Context(), nil), nil) {
		if p.Wrong != "" {
			return fmt.Errorf("a sample must %s: %s", p.Must, p.Wrong)
		}
	}
	return nil
}
