package cmd

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"hash/fnv"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/spf13/cobra"

	"zlog/internal/analysis"
	"zlog/internal/diagnosis"
	"zlog/internal/fileio"
	"zlog/internal/logstore"
	"zlog/internal/report"
	"zlog/internal/report/summary"
)

// fleetWorkers is how many clusters are diagnosed at a time; the lines of each are in memory only a chunk at a time.
const fleetWorkers = 4

func fleetCommand(e *env) *cobra.Command {
	in := &input{}
	label, shard, failOn, resume := "cluster", "", "warning", ""
	c := &cobra.Command{
		Use:   "fleet --from URL --cluster-label LABEL",
		Short: "every cluster in a log store: what is wrong first",
		Long: `Ask a log store which clusters it has, by a label, and diagnose each of them as zlog diagnose --from would do alone. What is wrong now
comes first, then clusters that have fallen silent or could not be read, and the healthy ones in one line.

With --resume FILE a run says only what the runs before it did not say: for cron, which sends what is printed. Several workers share the
clusters with --shard 1/3, 2/3 and 3/3: each cluster is the work of exactly one of them, and each worker has its own FILE.

Exit status: 0 nothing at or above --fail-on in any cluster, 1 something found, 2 trouble with one of them; with --resume of what is new.`,
		Example: `  zlog fleet --from victorialogs+https://logs.example:9428 --since 2h
  zlog fleet --from loki+https://logs.example --since 1h --resume fleet.json
  zlog fleet --from loki+https://logs.example --shard 1/3 -o json`,
		Args: cobra.NoArgs,
	}
	in.flags(e, c)
	f := c.Flags()
	f.StringVar(&label, "cluster-label", label, "`LABEL` that names the cluster")
	f.StringVar(&shard, "shard", "", "`I/N` only the clusters of worker I of N")
	f.StringVar(&resume, "resume", "", "`FILE` say only what earlier runs with this file did not")
	kind := outputFlag(c, "text", "text", "json")
	f.StringVar(&failOn, "fail-on", failOn, "`LEVEL` exit with 1 from this level on: "+list(failLevels))
	complete(c, "fail-on", failLevels)
	c.RunE = func(cc *cobra.Command, args []string) error {
		if e.usualStore(&in.store, nil); in.store.from == "" {
			return errors.New("fleet: --from URL is missing: the store that has the clusters' logs")
		}
		outs, err := e.outputs(kind)
		if err != nil {
			return err
		}
		limit, err := failLimit(failOn)
		if err != nil {
			return err
		}
		mine, err := parseShard(shard)
		if err != nil {
			return err
		}
		rows, err := e.fleet(cc.Context(), in, label, mine)
		if err != nil {
			return err
		}
		known, err := readSeen(resume)
		if err != nil {
			return err
		}
		fresh := known.fresh(rows, resume != "")
		e.code = fleetCode(fresh, limit)
		err = e.either(outs, map[string]any{"schema": "zlog.fleet/v1", "clusters": rows}, func() error { return printFleet(e.out, fresh, resume != "") })
		if err != nil {
			return err
		}
		return known.save(resume, rows)
	}
	return c
}

// clusterRow is what is said of one cluster.
type clusterRow struct {
	Cluster   string             `json:"cluster"`
	Verdict   diagnosis.Verdict  `json:"verdict"`
	RootCause string             `json:"root_cause"` // id of the first diagnosis, "" for none
	Title     string             `json:"title"`
	Severity  diagnosis.Severity `json:"severity"`
	Since     diagnosis.Time     `json:"since"`
	Nodes     []string           `json:"nodes"`
	Fetched   int64              `json:"fetched"` // lines
	Stored    int64              `json:"stored"`  // lines
	Limits    []string           `json:"limits"`  // ids of what of the logs is missing or not sure, sorted
	Error     string             `json:"error,omitempty"`
	Says      string             `json:"says"`             // the first line of its report
	Aside     string             `json:"aside"`            // where and since when
	Silent    *diagnosis.Time    `json:"silent,omitempty"` // its last line, if it has fallen silent
	New       bool               `json:"new"`              // something of it was not said by an earlier run; see --resume
	mark      summary.Mark
	findings  []string // ids
	worst     diagnosis.Severity
}

// parseShard reads I/N and gives which clusters are this worker's: by their name alone, so that no worker needs to know of
// another.
func parseShard(s string) (func(cluster string) bool, error) {
	if s == "" {
		return func(string) bool { return true }, nil
	}
	a, b, _ := strings.Cut(s, "/")
	i, err1 := strconv.ParseUint(a, 10, 32)
	n, err2 := strconv.ParseUint(b, 10, 32)
	if err1 != nil || err2 != nil || i < 1 || i > n {
		return nil, fmt.Errorf("--shard %q: want I/N, such as 1/3 for the first of three workers", s)
	}
	return func(cluster string) bool {
		h := fnv.New64a()
		_, _ = h.Write([]byte(cluster))
		return h.Sum64()%n == i-1
	}, nil
}

// fleet diagnoses the clusters that are mine, some at a time, and gives a row for each, sorted by name.
func (e *env) fleet(ctx context.Context, in *input, label string, mine func(string) bool) ([]clusterRow, error) {
	a, err := e.prepare(in)
	if err != nil {
		return nil, err
	}
	s, err := in.store.open(ctx, e.err, nil)
	if err != nil {
		return nil, err
	}
	span := spanOf(a, time.Now())
	if in.store.explain {
		return nil, e.explain(s.Explain(logstore.Selection{Query: s.Within(in.store.query, label, "CLUSTER"), Label: in.store.label, Span: span}))
	}
	before := logstore.Span{From: span.From.Add(-max(span.To.Sub(span.From), mostHabit)), To: span.To}
	var clusters []string
	var sel logstore.Selection
	err = e.labelled(ctx, s, &in.store, before, func(asked logstore.Selection) (int, error) {
		var err error
		sel = asked
		clusters, err = s.Values(ctx, sel, label)
		return len(clusters), err
	})
	if err != nil {
		return nil, err
	}
	if len(clusters) == 0 {
		return nil, fmt.Errorf("%s has no line with the labels %q and %q from %s to %s", in.store.from, label, in.store.label, before.From.UTC().Format(time.RFC3339), span.To.UTC().Format(time.RFC3339))
	}
	sel.Label = label
	written, err := s.Presence(ctx, sel, max(time.Minute, before.To.Sub(before.From)/habitBuckets).Truncate(time.Minute))
	if err != nil {
		return nil, err
	}
	habits := habitsOf(written)
	clusters = slices.DeleteFunc(clusters, func(c string) bool {
		h := habits[c]
		return !mine(c) || h != nil && h.last.Before(span.From) && !h.silent(span.To)
	})
	rows := make([]clusterRow, len(clusters))
	var wg sync.WaitGroup
	slots := make(chan struct{}, fleetWorkers)
	for i, name := range clusters {
		h := habits[name]
		silent := h != nil && h.silent(span.To)
		if silent && h.last.Before(span.From) {
			rows[i] = clusterRow{Cluster: name, Verdict: diagnosis.NotAssessable, Nodes: []string{}, Limits: []string{}, Silent: &diagnosis.Time{Time: h.last}, mark: summary.Unclear}
			continue
		}
		wg.Go(func() {
			slots <- struct{}{}
			defer func() { <-slots }()
			one, mineOnly := *a, *in
			one.Since, one.Until = analysis.At(span.From), analysis.At(span.To)
			mineOnly.store.query = s.Within(in.store.query, label, name)
			rows[i] = e.cluster(ctx, name, &one, &mineOnly)
			if silent {
				rows[i].Silent = &diagnosis.Time{Time: h.last}
			}
		})
	}
	wg.Wait()
	slices.SortStableFunc(rows, func(a, b clusterRow) int { return cmp.Compare(a.rank(), b.rank()) })
	return rows, ctx.Err()
}

// cluster diagnoses one cluster.
func (e *env) cluster(ctx context.Context, name string, a *analysis.Run, in *input) clusterRow {
	row := clusterRow{Cluster: name, Verdict: diagnosis.NotAssessable, Nodes: []string{}, Limits: []string{}, mark: summary.Unclear}
	var said bytes.Buffer // is part of the row
	own := *e
	own.temp, own.err = fileio.TempFiles{}, &said
	defer own.tidy()
	got, err := own.fetch(ctx, in, a)
	if err != nil {
		row.Error = report.Safe(err.Error())
		return row
	}
	readsFrom(a, got)
	o, err := a.Read(ctx, got.sources, nil)
	if err != nil {
		row.Error = err.Error()
		return row
	}
	row.Verdict = o.Result.Verdict
	first := summary.Of(o.Result)
	row.mark = first.Mark
	found := summary.Findings(o.Result)
	row.findings = each(found, func(d *diagnosis.Diagnosis) string { return d.ID })
	if len(found) > 1 { // the head of several only counts them
		first = summary.About(o.Result, found[0])
		first.Aside += fmt.Sprintf(" · %d more", len(found)-1)
	}
	row.Says, row.Aside = first.Head, first.Aside
	row.Nodes = each(o.Result.Nodes, func(n diagnosis.Node) string { return n.Name })
	for _, s := range o.Result.Sources {
		row.Fetched, row.Stored = row.Fetched+int64(s.Lines), row.Stored+s.Stored
		if s.Error != "" && row.Error == "" {
			row.Error = report.Safe(s.Error)
		}
	}
	for _, u := range o.Result.NotAssessable {
		if u.Limit() && !slices.Contains(row.Limits, u.ID) {
			row.Limits = append(row.Limits, u.ID)
		}
	}
	slices.Sort(row.Limits)
	for i, d := range o.Result.Diagnoses {
		if i == 0 && d.Role == diagnosis.RootCause {
			row.RootCause, row.Title, row.Severity, row.Since = d.ID, d.Title, d.Severity, d.First
		}
		if row.worst == "" || d.Severity.Rank() > row.worst.Rank() {
			row.worst = d.Severity
		}
	}
	return row
}

// fleetCode is 2 if one cluster alone would end with that, 1 if one would with that, else 0. See exitCode.
func fleetCode(rows []clusterRow, limit diagnosis.Severity) int {
	code := exitOK
	if limit == failUnknown {
		limit = diagnosis.Warning
	}
	for _, r := range rows {
		found := limit != "" && r.worst != "" && r.worst.Rank() >= limit.Rank()
		switch {
		case r.Error != "" || !found && r.Verdict == diagnosis.NotAssessable:
			return exitTrouble
		case found:
			code = exitFound
		}
	}
	return code
}
