package loader

import (
	"context"
	"fmt"
	"path"
	"strings"
	"sync"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/nodes"
	"zlog/parser"
	"zlog/rules"
	"zlog/tui"
)

// Meaning returns what the rules say about e, or nil if they have not been loaded yet.
func (l *Loader) Meaning(e *event.Event) *tui.Meaning {
	select {
	case <-l.ready:
	default:
		return nil
	}

	m := l.analysis.Rules.Meaning(e)
	if m == nil || m.Signature == nil {
		out := &tui.Meaning{Template: rules.Template(e)}
		if m != nil {
			out.Because = m.Summary
		}
		return out
	}

	out := &tui.Meaning{ID: m.Signature.ID, Title: m.Title, Means: m.Summary, Harmless: m.HarmlessNote}
	for _, c := range m.Causes {
		out.Causes = append(out.Causes, c.Cause)
	}
	return out
}

// RuleLines reads the input again and calls found for each line that matches a signature whose ID matches pattern.
func (l *Loader) RuleLines(ctx context.Context, pattern string, found func(source string, line int)) error {
	<-l.ready

	known := false
	for _, sig := range l.analysis.Rules.Signatures {
		ok, err := path.Match(pattern, sig.ID)
		if err != nil {
			return fmt.Errorf("rule:%s: %w", pattern, err)
		}
		known = known || ok
	}
	if !known {
		return fmt.Errorf("no rule matches %q", pattern)
	}

	emit := func(e *event.Event) {
		for _, m := range l.analysis.Rules.Match(e) {
			if ok, _ := path.Match(pattern, m.Signature); ok {
				found(e.Source, e.Line)
				return
			}
		}
	}
	opt := parser.Options{
		Filter:              l.analysis.Rules.Prefilter(parser.JSONWarningLiterals()),
		IncludeWarnings:     true,
		FilterMarksWarnings: true,
		IncludeUnstructured: true,
		Limits:              l.analysis.Limits,
	}

	for _, s := range l.allInputs() {
		if s.spooler != nil {
			l.read(ctx, s.src.Name, s.spooler.newReader(), opt, emit)
		} else {
			s.src.Read(ctx, opt, emit)
		}
		if ctx.Err() != nil {
			return ctx.Err()
		}
	}
	return nil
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
			name = st.NodeOf(source, stream)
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
