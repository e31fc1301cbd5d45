package mcpserver

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/fileio"
	"zlog/internal/pipeline/analysis"
	"zlog/internal/report/summary"
	"zlog/internal/search/index"
	"zlog/internal/search/query"
	"zlog/parser"
)

// snapshot is a redacted copy of the logs in a temporary directory, with its diagnosis and index. Sources are named
// relative to dir. It is read-only once loaded.
type snapshot struct {
	dir      string
	original *diagnosis.Result // of the input itself, redacted
	analyzer *analysis.Analyzer
	sources  []*parser.Source
	result   *diagnosis.Result
	entities []diagnosis.Entity
	subjects []diagnosis.Subject
	nodeOf   func(source, stream string) string
	index    *index.Index
	temp     fileio.TempFiles
}

func (s *snapshot) load(ctx context.Context, opts Options) (err error) {
	if s.dir, err = os.MkdirTemp("", "zlog-mcp-"); err != nil {
		return err
	}
	if s.original, err = opts.Snapshot(ctx, s.dir); err != nil {
		return err
	}

	var files []string
	err = filepath.WalkDir(s.dir, func(name string, d fs.DirEntry, err error) error {
		if err == nil && !d.IsDir() && !strings.HasPrefix(d.Name(), ".") {
			files = append(files, name)
		}
		return err
	})
	if err != nil || len(files) == 0 {
		limitations := summary.ForResult(s.original.ForPeople()).Limitations
		problems := append([]string{"no log lines could be read"}, limitations...)
		return cmp.Or(err, errors.New(strings.Join(problems, "; ")))
	}

	s.analyzer = opts.Analyzer
	s.sources, _ = parser.Expand(files, nil, s.analyzer.Limits)
	o, err := s.analyzer.Analyze(ctx, s.sources, nil)
	if err != nil {
		return err
	}

	o.Result.RenameSources(s.relative)
	s.result = o.Result.WithDisplayText()
	s.entities = diagnosis.ForPrograms(o.Entities())
	s.subjects = o.Subjects()
	if err := s.buildIndex(ctx, o); err != nil {
		return err
	}
	return ctx.Err()
}

func (s *snapshot) relative(name string) string {
	return filepath.ToSlash(strings.TrimPrefix(name, s.dir+string(filepath.Separator)))
}

func (s *snapshot) buildIndex(ctx context.Context, o *analysis.Outcome) error {
	options := parser.Options{Limits: s.analyzer.Limits, IncludeUnstructured: true}
	parse := func(ctx context.Context, name string, r io.Reader, options parser.Options, emit func(*event.Event)) {
		sources, _ := parser.Expand([]string{"-"}, r, options.Limits)
		sources[0].Name = name
		sources[0].Read(ctx, options, emit)
	}
	s.index = index.New(func(chunk io.Reader, emit func(*event.Event)) {
		asIndexed := options
		asIndexed.KeepLayout = true
		parse(context.Background(), "-", chunk, asIndexed, emit)
	})

	nodes := map[[2]string]string{} // by source and stream
	for _, src := range s.sources {
		name := s.relative(src.Name)
		noteNode := func(e *event.Event) {
			if _, ok := nodes[[2]string{name, e.Stream}]; !ok {
				node := diagnosis.Unmarked(o.History.NodeOf(src.Name, e.Stream))
				nodes[[2]string{name, strings.Clone(e.Stream)}] = node
			}
			e.Source = name
		}

		if src.IsPlainText() {
			f, err := s.index.Open(name, src.Name)
			if err != nil {
				return err
			}
			parse(ctx, src.Name, f.Reader(src.Size()), options, func(e *event.Event) {
				noteNode(e)
				f.Add(e, 0)
			})
			continue
		}

		spool, err := s.temp.NewSpool() // the records are not lines of the file, so the index needs its own copy
		if err != nil {
			return err
		}
		f := s.index.AddSpooled(name, spool.File, 0)
		src.Read(ctx, options, func(e *event.Event) {
			noteNode(e)
			err = cmp.Or(err, f.Spool(e))
		})
		if err != nil {
			return err
		}
	}

	s.nodeOf = func(source, stream string) string { return nodes[[2]string{source, stream}] }
	s.index.SetClock(func(source, stream string) time.Duration {
		for _, n := range s.result.Nodes {
			if n.Name == s.nodeOf(source, stream) {
				return time.Duration(n.ClockOffsetMS) * time.Millisecond
			}
		}
		return 0
	})

	s.index.Merge()
	return nil
}

func (s *snapshot) close() {
	if s.index != nil {
		_ = s.index.Close()
	}
	s.temp.RemoveAll()
	if s.dir != "" {
		_ = os.RemoveAll(s.dir)
	}
}

// search returns a page of the records that match a filter expression, in time order, and the number of matches.
func (s *snapshot) search(ctx context.Context, filter string, offset, limit int) (ids []uint32, total int, err error) {
	q, err := query.Parse(filter, query.NamesIn(s.result, s.subjects, s.analyzer.Rules))
	if err != nil {
		return nil, 0, fmt.Errorf("invalid filter: %w", err)
	}
	q = cmp.Or(q, &query.Query{})

	var all []uint32
	finder := query.RuleFinder{Rules: s.analyzer.Rules, Result: s.result, Read: s.readAll}
	add := func(found []uint32, _, _ int64) { all = append(all, found...) }
	if err := q.Select(ctx, s.index, q.Scan(s.index, s.nodeOf), finder.Lines, add); err != nil {
		return nil, 0, fmt.Errorf("invalid filter: %w", err)
	}

	page := s.index.SortByRow(all)[min(max(offset, 0), len(all)):]
	return page[:min(max(limit, 0), len(page))], len(all), nil
}

// readAll reads every source again.
func (s *snapshot) readAll(ctx context.Context, opt parser.Options, emit func(*event.Event)) {
	opt.Limits = s.analyzer.Limits
	for _, src := range s.sources {
		name := s.relative(src.Name)
		src.Read(ctx, opt, func(e *event.Event) {
			e.Source = name
			emit(e)
		})
	}
}

// findings returns the findings, followed by the open questions.
func (s *snapshot) findings() []diagnosis.Diagnosis {
	return slices.Concat(s.result.Diagnoses, s.result.Inconclusive)
}

// recordsAroundLine returns the record at a line, with up to the given numbers of records before and after it in the
// same log.
func (s *snapshot) recordsAroundLine(source string, line, before, after int) ([]uint32, error) {
	i := slices.IndexFunc(s.result.Sources, func(src diagnosis.Source) bool { return src.Name == source })
	if i < 0 {
		return nil, errors.New("unknown source; use a name exactly as diagnose or search_logs returns it")
	}
	id, ok := s.index.Find(source, line)
	if !ok || line > s.result.Sources[i].Lines {
		return nil, fmt.Errorf("%s has no record at line %d", source, line)
	}

	sameLog := func(e *event.Event) bool { return e.Source == source }
	neighbors := func(step, n int) (ids []uint32) {
		for row := s.index.Row(id); len(ids) < n; {
			row = s.index.Next(row, step, sameLog)
			if row < 0 {
				break
			}
			ids = append(ids, s.index.At(row))
		}
		return ids
	}
	ids := neighbors(-1, before)
	slices.Reverse(ids)
	return slices.Concat(ids, []uint32{id}, neighbors(1, after)), nil
}
