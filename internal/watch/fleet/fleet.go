// Package fleet diagnoses every cluster in a log store.
package fleet

import (
	"cmp"
	"context"
	"fmt"
	"hash/fnv"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"zlog/internal/base/timefmt"
	"zlog/internal/input/fileio"
	"zlog/internal/pipeline/analysis"
	"zlog/internal/watch/logstore"
)

const (
	workers = 4 // clusters diagnosed concurrently

	// minLookback is how far before the requested span Diagnose looks, to notice clusters that have stopped logging.
	minLookback     = 6 * time.Hour
	activityBuckets = 500
)

// Options configures Diagnose.
type Options struct {
	Analysis     *analysis.Analyzer // copied for each cluster
	Query        logstore.Query
	Load         logstore.LoadOptions // Temp is set for each cluster
	ClusterLabel string
	Shard        Shard
	Zone         timefmt.Zone // of the times that WriteText shows
}

// Diagnose analyzes each cluster separately and returns the results, most urgent first.
func Diagnose(ctx context.Context, opt Options) ([]Cluster, error) {
	names, activity, err := opt.discover(ctx)
	if err != nil {
		return nil, err
	}

	span := opt.Query.Span
	names = slices.DeleteFunc(names, func(name string) bool {
		a := activity[name]
		idle := a != nil && a.Last.Before(span.From) && !a.Silent(span.To)
		return idle || !opt.Shard.Contains(name)
	})

	clusters := make([]Cluster, len(names))
	slots := make(chan struct{}, workers)
	var wg sync.WaitGroup
	for i, name := range names {
		c := &clusters[i]
		a := activity[name]
		*c = newCluster(name)
		if a.Silent(span.To) {
			c.markSilent(a.Last)
			if a.Last.Before(span.From) {
				continue // there is nothing to analyze
			}
		}

		slots <- struct{}{}
		wg.Go(func() {
			defer func() { <-slots }()
			if err := opt.analyze(ctx, c); err != nil {
				c.setError(err.Error())
			}
		})
	}
	wg.Wait()

	slices.SortStableFunc(clusters, func(a, b Cluster) int { return cmp.Compare(a.rank(), b.rank()) })
	return clusters, ctx.Err()
}

// discover returns the cluster names and their logging activity. It may change the query's node label.
func (opt *Options) discover(ctx context.Context) ([]string, map[string]*logstore.Activity, error) {
	q := opt.Query
	q.Span.From = q.Span.From.Add(-max(q.Span.To.Sub(q.Span.From), minLookback))
	var names []string
	err := q.TryWithLabelFallback(ctx, func(sel logstore.Selection) (n int, err error) {
		names, err = q.Store.Values(ctx, sel, opt.ClusterLabel)
		return len(names), err
	})
	if err != nil {
		return nil, nil, err
	}
	if len(names) == 0 {
		return nil, nil, fmt.Errorf(
			"%s has no logs with the labels %q and %q from %s; check --cluster-label, --node-label and --since",
			q.URL, opt.ClusterLabel, q.Label, q.Span)
	}

	opt.Query.Label = q.Label
	q.Label = opt.ClusterLabel
	width := max(time.Minute, q.Span.To.Sub(q.Span.From)/activityBuckets).Truncate(time.Minute)
	buckets, err := logstore.Histogram(ctx, q.Store, q.Selection, width)
	return names, logstore.ActivityByNode(buckets), err
}

// analyze downloads and diagnoses the logs of c.
func (opt *Options) analyze(ctx context.Context, c *Cluster) error {
	query := opt.Query
	loadOptions := opt.Load
	analyzer := *opt.Analysis
	query.Query = query.Store.AddFilter(query.Query, opt.ClusterLabel, c.Name)
	query.Warn = nil // gaps are reported in c.Error
	loadOptions.Temp = &fileio.TempFiles{}
	defer loadOptions.Temp.RemoveAll()

	logs, err := logstore.Load(ctx, &query, loadOptions)
	if err != nil {
		return err
	}

	logs.Attach(&analyzer)
	outcome, err := analyzer.Analyze(ctx, logs.Sources, nil)
	if err != nil {
		return err
	}
	c.summarize(outcome.Result, opt.Zone)
	return nil
}

// Shard selects a share of the clusters by a hash of their names, so workers need no coordination. The zero Shard
// contains every cluster.
type Shard struct{ index, count uint64 }

// ParseShard parses "I/N", where I counts from 1. The empty string yields the zero Shard.
func ParseShard(s string) (Shard, error) {
	if s == "" {
		return Shard{}, nil
	}
	before, after, _ := strings.Cut(s, "/")
	i, err1 := strconv.ParseUint(before, 10, 32)
	n, err2 := strconv.ParseUint(after, 10, 32)
	if err1 != nil || err2 != nil || i < 1 || i > n {
		return Shard{}, fmt.Errorf("%q: want I/N, such as 1/3 for the first of three workers", s)
	}
	return Shard{i - 1, n}, nil
}

// Contains reports whether the named cluster belongs to s.
func (s Shard) Contains(cluster string) bool {
	h := fnv.New64a()
	_, _ = h.Write([]byte(cluster))
	return s.count == 0 || h.Sum64()%s.count == s.index
}
