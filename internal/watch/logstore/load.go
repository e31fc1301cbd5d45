package logstore

import (
	"context"
	"fmt"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/base/timespec"
	"zlog/internal/data/diagnosis"
	"zlog/internal/input/fileio"
	"zlog/internal/pipeline/analysis"
	"zlog/parser"
)

// maxGapWarnings limits the warnings about time ranges that could not be fetched. The report lists them all.
const maxGapWarnings = 3

// LoadOptions configures Load.
type LoadOptions struct {
	Temp     *fileio.TempFiles // owns the downloaded logs
	Limits   parser.Limits
	CacheDir string // keeps fetched chunks so that an interrupted run can resume; optional
	CacheKey string // distinguishes stores that share CacheDir
	UpToNow  bool   // the span ends at the present, so it matters if the logs have stopped arriving

	Progress func(done, total int64) // in lines; may be nil
	Finished func()                  // called after a download, before any warning about it; may be nil
}

// Logs holds the logs downloaded from a store, as one source per node.
type Logs struct {
	Sources []*parser.Source
	Nodes   []NodeStats // in the order of Sources

	// MayHaveRejected reports that the index mapping can reject lines at ingestion.
	MayHaveRejected bool

	missing     []MissingRange
	end         time.Time
	silentSince time.Time // zero if lines are still arriving
}

// Load downloads the logs that q selects into temporary files. Time ranges that cannot be fetched become gaps in the
// sources rather than errors.
func Load(ctx context.Context, q *Query, opt LoadOptions) (*Logs, error) {
	logs := &Logs{end: q.Span.To}
	byNode := &nodeLogSplitter{temp: opt.Temp, logs: map[string]*nodeLog{}}
	err := q.TryWithLabelFallback(ctx, func(sel Selection) (n int, err error) {
		fetch := &Fetch{Store: q.Store, Sel: sel, Emit: byNode.add, Progress: opt.Progress}
		if opt.CacheDir != "" {
			fetch.Cache = &ChunkCache{Dir: opt.CacheDir, StoreKey: opt.CacheKey}
		}
		logs.Nodes, logs.missing, err = fetch.Run(ctx)
		if opt.Finished != nil {
			opt.Finished()
		}
		if fetch.Cache != nil && fetch.Cache.Err != nil {
			q.warnf("--store-keep: %v", fetch.Cache.Err)
		}
		if opt.UpToNow {
			logs.silentSince = silentSince(fetch.Buckets, sel.Span.To)
		}
		return len(logs.Nodes), err
	})
	if err != nil {
		return nil, err
	}
	if err := q.checkNodeCount(len(logs.Nodes)); err != nil {
		return nil, err
	}

	for _, node := range logs.Nodes {
		log, err := byNode.finish(node.Name)
		if err != nil {
			return nil, err
		}
		logs.Sources = append(logs.Sources, parser.NewSpooledSource(node.Name, log.File, log.Size(), opt.Limits))
	}

	for i, m := range logs.missing {
		if i == maxGapWarnings {
			q.warnf("could not fetch %s", moreRanges(len(logs.missing)-i))
			break
		}
		q.warnf("could not fetch %s: %v", m.Span, m.Why)
	}
	logs.MayHaveRejected = MayRejectLines(q.Store)
	return logs, nil
}

// Attach prepares a to analyze l.Sources. It clears the time window, which the store has already applied using its own
// timestamps.
func (l *Logs) Attach(a *analysis.Analyzer) {
	a.Store = &analysis.StoreHooks{AnnotateSource: l.annotate, Limits: l.limitationReasons}
	a.Since = timespec.Spec{}
	a.Until = timespec.Spec{}
}

// annotate adds the store's line counts and the gaps in the download to a source.
func (l *Logs) annotate(s *diagnosis.Source) {
	for _, node := range l.Nodes {
		if node.Name == s.Name {
			s.Stored = node.Stored
			s.StoredBytes = node.Bytes
		}
	}

	if !l.silentSince.IsZero() {
		s.Error = fmt.Sprintf("no logs have reached the store since %s; check the nodes and the log collector",
			l.silentSince.UTC().Format(time.RFC3339))
		s.Gaps = append(s.Gaps, gap(Span{l.silentSince, l.end}, "no logs reached the store"))
	}

	if len(l.missing) == 0 {
		return
	}
	for _, m := range l.missing {
		s.Gaps = append(s.Gaps, gap(m.Span, "not fetched: "+m.Why.Error()))
	}
	s.Error = fmt.Sprintf("fetch %s: missing logs from %s: %v", s.Name, l.missing[0].Span, l.missing[0].Why)
	if n := len(l.missing) - 1; n > 0 {
		s.Error += " (and " + moreRanges(n) + ")"
	}
}

// limitationReasons returns the ways in which the store makes the result less certain. It runs after the diagnosis:
// rejected lines are rare, so the gap that it adds for them must not stop rules from relying on the absence of a
// message.
func (l *Logs) limitationReasons(sources []diagnosis.Source) []diagnosis.Limitation {
	var limits []diagnosis.Limitation
	if l.MayHaveRejected {
		const reason = "lines may be missing because the store rejects those that conflict with the index mapping"
		for i := range sources {
			s := &sources[i]
			s.Gaps = append(s.Gaps, diagnosis.Gap{From: s.First, To: s.Last, Reason: reason})
		}
		limits = append(limits, diagnosis.Limitation{
			ID:     diagnosis.LinesRejected,
			Reason: reason + "; see docs/stores.md for a mapping that accepts every line",
			Need:   "an index that accepts every line",
		})
	}

	for _, node := range l.Nodes {
		if node.Duplicates == 0 {
			continue
		}
		limits = append(limits, diagnosis.Limitation{
			ID: diagnosis.LinesDuplicated,
			Reason: fmt.Sprintf("%s: ignored %s in the store, so message counts may be inexact",
				node.Name, textutil.Count(int(node.Duplicates), "duplicate line", "duplicate lines")),
			Need: "the log from " + node.Name + " without duplicates",
		})
	}
	return limits
}

func gap(s Span, reason string) diagnosis.Gap {
	return diagnosis.Gap{From: diagnosis.Time{Time: s.From}, To: diagnosis.Time{Time: s.To}, Reason: reason}
}

func moreRanges(n int) string { return textutil.Count(n, "more time range", "more time ranges") }
