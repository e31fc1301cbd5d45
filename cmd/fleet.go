package cmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/input/fileio"
	"zlog/internal/watch/fleet"
)

type fleetFlags struct {
	input                             inputFlags
	output                            *outputFlags
	clusterLabel, shard, resume, fail string
}

func fleetCommand(e *env) *cobra.Command {
	flags := &fleetFlags{}
	c := &cobra.Command{
		Use:   "fleet --from URL",
		Short: "Diagnose every cluster in a log store",
		Long: `Find the clusters in a log store by a label, and diagnose each one separately.
Clusters with an ongoing problem come first, followed by those whose logs have
stopped or cannot be read. Healthy clusters share one line.

With --resume FILE, print only what earlier runs have not reported, which suits
cron. To divide the clusters among three workers, use --shard 1/3, 2/3 and 3/3,
each with its own FILE.

Exit status: 0 no findings at or above --fail-on, 1 problems found, 2 a cluster
could not be assessed. With --resume, only clusters with new results count.`,
		Example: `  zlog fleet --from victorialogs+https://logs.example:9428 --since 2h
  zlog fleet --from loki+https://logs.example --since 1h --resume fleet.json
  zlog fleet --from loki+https://logs.example --since 1h -o fleet.prom
  zlog fleet --from loki+https://logs.example --shard 1/3 -o json`,
		Args: cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error { return e.runFleet(c.Context(), flags) },
	}

	flags.input.register(e, c)
	f := c.Flags()
	f.StringVar(&flags.clusterLabel, "cluster-label", "cluster",
		"`LABEL` label or field that identifies the cluster (default cluster)")
	f.StringVar(&flags.shard, "shard", "", "`I/N` diagnose only the clusters of worker I of N")
	f.StringVar(&flags.resume, "resume", "", "`FILE` report only what is new since the run that wrote FILE")
	flags.output = addOutputFlags(c, "text", "text", "json", "prometheus")
	e.addVerbosityFlags(c, "the headline", "the root cause, nodes and line count of each cluster")
	f.StringVar(&flags.fail, "fail-on", "warning", "`LEVEL` lowest level that exits with 1: "+textutil.Or(failOnValues))
	registerFlagCompletions(c, "fail-on", failOnValues)
	return c
}

func (e *env) runFleet(ctx context.Context, flags *fleetFlags) error {
	e.applyStoreEnv(&flags.input.store, nil)
	if flags.input.store.from == "" {
		return errors.New("fleet requires a log store; specify --from URL")
	}
	outs, err := e.parseOutputs(flags.output)
	if err != nil {
		return err
	}
	limit, err := parseFailOn(flags.fail)
	if err != nil {
		return err
	}
	opt, err := e.fleetOptions(ctx, flags)
	if err != nil {
		return err
	}

	state := &fleet.ReportedConditions{}
	if flags.resume != "" {
		release, err := fileio.Claim(flags.resume)
		if err != nil {
			return fmt.Errorf("--resume: %w", err)
		}
		defer release()

		if state, err = fleet.ReadState(flags.resume); err != nil {
			return fmt.Errorf("--resume: %w", err)
		}
		state.RenameIDs(opt.Analysis.Rules.CurrentPatterns)
	}

	ctx, meter := e.showPhases(ctx, "diagnosing clusters")
	clusters, err := fleet.Diagnose(ctx, *opt)
	meter.stop()
	if err != nil {
		return err
	}

	shown := state.MarkNew(clusters)
	if flags.resume == "" {
		shown = clusters
	}
	e.exitCode = fleetExitCode(shown, limit)
	wasRead := func(c fleet.Cluster) bool { return c.Error == "" || c.Fetched > 0 }
	e.readNothing = !slices.ContainsFunc(clusters, wasRead)

	err = e.writeOutputs(outs, func(format string) error {
		switch {
		case format == "json":
			return e.writeJSON(map[string]any{"schema": fleet.Schema, "clusters": clusters})
		case format == "prometheus":
			return fleet.WritePrometheus(e.out, clusters)
		case flags.resume != "" && len(shown) == 0:
			return nil // cron sends mail for any output
		}
		return e.printFleet(shown)
	})
	if err != nil || flags.resume == "" {
		return err
	}

	if err := state.Save(flags.resume, clusters); err != nil {
		return fmt.Errorf("--resume: %w", err)
	}
	return nil
}

func (e *env) printFleet(clusters []fleet.Cluster) error {
	if e.quiet {
		var b strings.Builder
		return cmp.Or(fleet.WriteText(&b, clusters, e.outputZone()), e.printFirstLine(b.String()))
	}

	if err := fleet.WriteText(e.out, clusters, e.outputZone()); err != nil || !e.verbose {
		return err
	}

	rows := [][]string{{"CLUSTER", "VERDICT", "ROOT CAUSE", "LINES", "NODES"}}
	for i := range clusters {
		c := &clusters[i]
		rows = append(rows, generic.Map([]string{c.Name, string(c.Verdict), cmp.Or(c.RootCause, "-"),
			textutil.Thousands(int(c.Stored)), strings.Join(c.Nodes, ", ")}, textutil.Escape))
	}

	fmt.Fprintln(e.out)
	return e.printTable(rows)
}

func (e *env) fleetOptions(ctx context.Context, flags *fleetFlags) (*fleet.Options, error) {
	shard, err := fleet.ParseShard(flags.shard)
	if err != nil {
		return nil, fmt.Errorf("--shard %w", err)
	}
	if err := flags.input.rejectNodeZones("fleet"); err != nil {
		return nil, err
	}

	a, err := e.newAnalyzer(&flags.input)
	if err != nil {
		return nil, err
	}
	q, err := e.storeQuery(ctx, &flags.input.store, a, nil)
	if err != nil {
		return nil, err
	}

	if flags.input.store.explain {
		q.Query = q.Store.AddFilter(q.Query, flags.clusterLabel, "CLUSTER")
		return nil, e.explainQuery(q)
	}
	return &fleet.Options{
		Zone:     e.zone,
		Analysis: a, Query: *q, Load: flags.input.loadOptions(), ClusterLabel: flags.clusterLabel, Shard: shard,
	}, nil
}

// fleetExitCode returns the highest exit code that any one cluster would produce.
func fleetExitCode(clusters []fleet.Cluster, limit diagnosis.Severity) int {
	if limit == failUnknown {
		limit = diagnosis.Warning
	}

	code := exitOK
	for i := range clusters {
		c := &clusters[i]
		found := limit != "" && c.Worst != "" && c.Worst.Rank() >= limit.Rank()
		switch {
		case c.Error != "" || !found && c.Verdict == diagnosis.NotAssessable:
			return exitError
		case found:
			code = exitFound
		}
	}
	return code
}
