package loader

import (
	"cmp"
	"context"
	"path"
	"strings"
	"sync"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/nodes"
	"zlog/internal/search/query"
	"zlog/parser"
	"zlog/rules"
)

// Rules returns the rules, or nil if they have not been loaded yet.
func (l *Loader) Rules() *rules.Set {
	select {
	case <-l.ready:
		return l.analysis.Rules
	default:
		return nil
	}
}

// RuleLines implements query.RuleLines.
func (l *Loader) RuleLines(ctx context.Context, pattern string, found func(source string, line int)) error {
	<-l.ready
	l.mu.Lock()
	result := cmp.Or(l.latest.Result, &diagnosis.Result{})
	l.mu.Unlock()
	return query.RuleFinder{Rules: l.analysis.Rules, Result: result, Read: l.readAll}.Lines(ctx, pattern, found)
}

// readAll reads the input loaded so far again.
func (l *Loader) readAll(ctx context.Context, opt parser.Options, emit func(*event.Event)) {
	opt.Limits = l.analysis.Limits
	open := l.freezeInput()
	for _, src := range open() {
		src.Read(ctx, opt, emit)
	}
}

// cachedNodeNames returns a memoized st.NodeOf that falls back to the stream name, then to the file's base name.
func cachedNodeNames(st *nodes.Set) func(source, stream string) string {
	var mu sync.Mutex
	known := map[[2]string]string{}
	return func(source, stream string) string {
		mu.Lock()
		defer mu.Unlock()

		k := [2]string{source, stream}
		name, ok := known[k]
		if !ok {
			name = diagnosis.Unmarked(st.NodeOf(source, stream))
			if name == "" {
				name = diagnosis.StreamHost(stream)
			}
			if name == "" && source != "-" {
				base := path.Base(source)
				name = strings.TrimSuffix(base, path.Ext(base))
			}
			known[k] = name
		}
		return name
	}
}
