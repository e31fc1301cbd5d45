package cmd

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"iter"
	"runtime/debug"
	"slices"
	"strings"
	"syscall"

	"github.com/spf13/cobra"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/pipeline/analysis"
	"zlog/internal/search/query"
	"zlog/parser"
	"zlog/tui"
	"zlog/tui/loader"
)

// exitNoMatch is the exit code of a search that finds nothing, as in grep.
const exitNoMatch = 1

// searchMemoryLimit keeps a search of 1 GB of logs within 500 MB.
const searchMemoryLimit = 400 << 20

var searchFormats = []string{"text", "jsonl"}

// searchFlags holds the flags that only the search command has.
type searchFlags struct{ format, countBy string }

func searchCommand(e *env) *cobra.Command {
	in := &inputFlags{}
	flags := &searchFlags{}
	c := &cobra.Command{
		Use:   "search FILTER [PATH...]",
		Short: "Print or count the log records that match a filter",
		Long: `Print the records that match every term of FILTER, from all logs in order of time. An empty
filter matches everything. The output is not redacted.

` + filterTermsHelp() + `

Exit status: 0 a record matches, 1 no record matches, 2 error.`,
		Example: `  zlog search 'level>=warn node=ctrl2' logs/
  zlog search error logs/ --count-by address
  zlog search 'term>2' logs/ -o jsonl | jq .fields.term`,
		Args: cobra.MinimumNArgs(1),
	}

	f := c.Flags()
	f.SortFlags = false
	f.StringVar(&flags.countBy, "count-by", "",
		"`KEY` count the records by a field, by node, level, rule or message, or in periods such as 5m")
	f.StringVarP(&flags.format, "output", "o", "text", "`FORMAT` "+textutil.Or(searchFormats))
	in.register(e, c)
	f.Lookup("node").Usage = "`NAME` search only this node's log"
	hideFlags(f, "only", "skip", "baseline", "no-ignore")
	groupFlags(f, outputGroup, "count-by", "output")
	registerFlagCompletions(c, "output", searchFormats)
	registerFlagCompletions(c, "count-by", []string{"node", "level", "rule", "message"})

	c.RunE = func(cc *cobra.Command, args []string) error { return e.runSearch(cc, in, flags, args[0], args[1:]) }
	return c
}

func filterTermsHelp() string {
	var lines []string
	for _, row := range tui.FilterHelp.Rows {
		lines = append(lines, "  "+textutil.Pad(row[0], 18)+row[1])
	}
	return strings.Join(lines, "\n")
}

func (e *env) runSearch(c *cobra.Command, in *inputFlags, flags *searchFlags, filter string, paths []string) error {
	if !slices.Contains(searchFormats, flags.format) {
		return fmt.Errorf("-o %s: want %s; to write a file, redirect the output",
			flags.format, textutil.Or(searchFormats))
	}
	key, err := parseCountKey(flags.countBy)
	if err != nil {
		return err
	}
	if _, err := in.searchQuery(filter, query.Names{}); err != nil { // before the input is read, which can take long
		return e.markSyntaxError(err)
	}
	if len(paths) == 0 && lacksPipedInput(e.in) && pathExists(filter) {
		return fmt.Errorf("search: the filter comes first; to print every record, run: zlog search '' %s", filter)
	}

	defer catchBrokenPipe()()
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(searchMemoryLimit))
	opt := e.loaderOptions(c, in, false, paths)
	open := opt.Open
	opt.Open = func() (*analysis.Analyzer, []*parser.Source, []diagnosis.Source, error) {
		defer e.state.pipe.Store(nil) // the loader reads the pipe itself, so a signal must cancel the search
		return open()
	}
	opt.FillCommands = nil
	opt.Batch = true
	opt.IndexOnly = func(u tui.Update) []byte {
		q, err := in.searchQuery(filter, query.NamesIn(u.Result, u.Subjects))
		if err != nil {
			return nil
		}
		return q.DecidingText()
	}

	ctx, cancel := context.WithCancel(c.Context())
	logs := loader.Start(ctx, opt)
	defer func() {
		cancel()
		_, _ = logs.Close() // its error was in the last update
	}()

	found, err := e.findRecords(ctx, logs, in, filter, flags.format)
	if err != nil {
		return err
	}
	if len(found.ids) == 0 {
		e.exitCode = cmp.Or(e.exitCode, exitNoMatch)
		return nil
	}

	out := bufio.NewWriterSize(e.out, 64<<10)
	if flags.countBy != "" {
		err = e.printCounts(ctx, out, found, key, flags.format)
	} else {
		found.ids = logs.Log().SortByRow(found.ids)
		err = printRecords(ctx, out, found, flags.format)
	}
	if err = cmp.Or(err, out.Flush()); errors.Is(err, syscall.EPIPE) {
		return nil
	}
	return err
}

// searchQuery returns the query for filter, --node, --since and --until. It has no terms if they are all empty.
func (in *inputFlags) searchQuery(filter string, known query.Names) (*query.Query, error) {
	since, until, err := in.timeWindow()
	if err != nil {
		return nil, err
	}
	q, err := query.Parse(filter, known)
	if err != nil {
		return nil, err
	}

	q = cmp.Or(q, &query.Query{})
	q.Restrict(known, in.node, since, until)
	return q, nil
}

// markSyntaxError prints an error in a filter with a mark below its position. It returns any other error unchanged.
func (e *env) markSyntaxError(err error) error {
	bad, ok := errors.AsType[*query.SyntaxError](err)
	if !ok {
		return err
	}
	indent := strings.Repeat(" ", textutil.Width(textutil.Escape(bad.Query[:bad.Offset])))
	fmt.Fprintf(e.err, "zlog: invalid filter at column %d: %s\n  %s\n  %s^\n",
		bad.Column(), textutil.Escape(bad.Error()), textutil.Escape(bad.Query), indent)
	return errAlreadyReported
}

// foundRecords is the result of a search.
type foundRecords struct {
	ids    []uint32
	logs   *loader.Loader
	nodeOf func(source, stream string) string
}

// findRecords waits for logs to load, and returns the records that match filter and the flags. It reports the sources
// that could not be read.
func (e *env) findRecords(
	ctx context.Context, logs *loader.Loader, in *inputFlags, filter, format string,
) (*foundRecords, error) {
	var last tui.Update
	for update := range logs.Updates() {
		last = update
	}
	if err := cmp.Or(ctx.Err(), last.Err); err != nil {
		return nil, err
	}
	for _, s := range last.Result.Sources {
		if s.Error != "" {
			e.exitCode = exitError
		}
		if s.Error != "" && !logs.FailedToOpen(s.Name) { // openSources has reported the others
			e.warnUnreadable(s.Error)
		}
	}

	names := query.NamesIn(last.Result, last.Subjects)
	q, err := in.searchQuery(filter, names)
	if err != nil {
		return nil, err
	}

	var ids []uint32
	log := logs.Log()
	add := func(batch []uint32, _, _ int64) { ids = append(ids, batch...) }
	if err := q.Select(ctx, log, q.Scan(log, last.NodeOf), logs.RuleLines, add); err != nil {
		return nil, err
	}
	if warning := q.Warning(names); warning != "" && len(ids) == 0 {
		e.warn(warning)
	}
	if format == "text" {
		last = last.ForPeople()
	}
	return &foundRecords{ids: ids, logs: logs, nodeOf: last.NodeOf}, nil
}

// events yields the records, with their times on the common clock, until ctx is done.
func (f *foundRecords) events(ctx context.Context) iter.Seq[*event.Event] {
	return func(yield func(*event.Event) bool) {
		log := f.logs.Log()
		for rest := f.ids; len(rest) > 0 && ctx.Err() == nil; {
			events := f.logs.ReadBatch(rest)
			for i := range events {
				events[i].Time = log.CorrectedTime(rest[i])
				if !yield(&events[i]) {
					return
				}
			}
			rest = rest[len(events):]
		}
	}
}
