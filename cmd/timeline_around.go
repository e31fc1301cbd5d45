package cmd

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"zlog/internal/base/timefmt"
	"zlog/internal/base/timespec"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report"
	"zlog/internal/report/summary"
	"zlog/internal/watch/loader"
)

// listChangesAround runs timeline --around, which prints the list of the TUI's C.
func (e *env) listChangesAround(c *cobra.Command, in *inputFlags, paths []string, around string, outs []output) error {
	at, err := timespec.Parse(around, e.zone)
	if err != nil {
		return fmt.Errorf("--around %w", err)
	}

	ctx, cancel := context.WithCancel(c.Context())
	opt := e.loaderOptions(c, in, false, paths)
	opt.ListsChanges = true
	logs, err := loader.Load(ctx, opt)
	defer func() {
		cancel()
		_, _ = logs.Close() // a Batch returns its errors as they occur
	}()
	if err != nil {
		return err
	}
	if err := logs.Analyze(ctx); err != nil {
		return err
	}
	if err := logs.Build(ctx, nil); err != nil {
		return err
	}
	survey := loader.NewSurvey(ctx, logs.Index())
	if survey == nil {
		return ctx.Err()
	}

	latest := logs.Latest()
	r := latest.Result
	if slices.ContainsFunc(r.Sources, func(s diagnosis.Source) bool { return s.Error != "" }) {
		e.exitCode = exitError
	}
	if r.Timeline.To.IsZero() { // a log with only successful dials shows no node
		r.Timeline.From.Time, r.Timeline.To.Time = summary.LogTimeRange(r)
	}
	period := loader.PeriodsAround(at.Resolve(r.Timeline.From.Time, r.Timeline.To.Time), e.outputZone())[0]
	survey.Unfolded = e.verbose
	changes := survey.ChangesIn(latest, period)
	if !changes.To.After(changes.From) {
		return fmt.Errorf("--around %s: no log covers that time; the logs cover %s", around, summary.LogRange(r))
	}
	if changes.Baseline <= 0 {
		e.warn("the logs start in this period, so no message can be called new")
	}

	moments := momentsOf(changes, logs)
	if in.node != "" {
		i := slices.IndexFunc(r.Nodes, func(n diagnosis.Node) bool {
			return diagnosis.Unmarked(n.Name) == in.node || slices.Contains(n.OtherNames, in.node)
		})
		if i < 0 {
			return fmt.Errorf("--node %s: no such node", in.node)
		}
		moments = slices.DeleteFunc(moments, func(m diagnosis.Moment) bool {
			return !slices.Contains(strings.Split(m.Node, ", "), diagnosis.Unmarked(r.Nodes[i].Name))
		})
	}
	return e.writeOutputs(outs, func(format string) error { return e.printChanges(r, moments, format) })
}

// momentsOf returns the entries of a list of changes in order of time.
func momentsOf(changes loader.Changes, logs *loader.Batch) []diagnosis.Moment {
	const maxMessageWidth = 160
	moments := append([]diagnosis.Moment{}, changes.Moments...)
	for _, m := range changes.Messages {
		first := &logs.Index().Events(m.Within[:1])[0]
		moments = append(moments, diagnosis.Moment{
			Time: diagnosis.Time{Time: m.At}, Node: logs.Latest().NodeOf(first.Source, first.Stream),
			What:   m.Kind + ": " + summary.ParseMessage(first.Text).Format(maxMessageWidth),
			Source: first.Source, Line: first.Line, Count: len(m.Within),
		})
	}

	slices.SortStableFunc(moments, func(a, b diagnosis.Moment) int { return a.Time.Compare(b.Time.Time) })
	return moments
}

func (e *env) printChanges(r *diagnosis.Result, moments []diagnosis.Moment, format string) error {
	if format == "json" {
		return e.writeJSON(moments)
	}

	opt := e.textOptions()
	if diagnosis.AssumesZoneOf(nil, r.Nodes) {
		opt.ZoneDoubt = timefmt.Assumed
	}
	r = r.In(opt.Zone)
	moments = diagnosis.ForPeople(r, moments)
	if e.verbose {
		moments = report.CiteMoments(r, moments)
	}
	switch format {
	case "svg":
		return report.MomentsSVG(e.out, moments, opt)
	case "markdown":
		return report.TimelineMarkdown(e.out, r, nil, moments, opt)
	}
	return report.Timeline(e.out, nil, moments, nil, opt)
}
