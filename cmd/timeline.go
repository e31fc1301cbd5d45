package cmd

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"zlog/internal/analysis"
	"zlog/internal/diagnosis"
	"zlog/internal/report"
)

func timelineCommand(e *env) *cobra.Command {
	in, c := &input{}, &cobra.Command{
		Use:   "timeline [PATH…]",
		Short: "Show events over time, with one column per node",
		Example: `  zlog timeline ctrl1.log ctrl2.log ctrl3.log
  zlog timeline --since 2026-11-22T19:34:00Z -o json support-bundle.tar.gz
  zlog timeline -o svg=incident.svg logs/`,
	}
	in.flags(e, c)
	return e.looking(c, in, []string{"text", "json", "svg"}, func(o *analysis.Outcome, outs []output) error {
		nodes, moments := o.Result.Nodes, o.Timeline()
		if in.node != "" {
			nodes, moments = only(nodes, moments, in.node)
		}
		return e.deliver(outs, func(kind string) error {
			switch kind {
			case "json":
				return e.json(moments)
			case "svg":
				return report.SVG(e.out, o.Result)
			}
			return report.Timeline(e.out, nodes, moments, columns(e.out))
		})
	})
}

// filterTimeline returns only the named node and its events.
func only(nodes []diagnosis.Node, moments []diagnosis.Moment, name string) ([]diagnosis.Node, []diagnosis.Moment) {
	kept := []diagnosis.Moment{}
	for _, m := range moments {
		if slices.Contains(strings.Split(m.Node, ", "), name) {
			m.Node = name
			kept = append(kept, m)
		}
	}
	return slices.DeleteFunc(slices.Clone(nodes), func(n diagnosis.Node) bool { return n.Name != name }), kept
}

func stateCommand(e *env) *cobra.Command {
	in, c := &input{}, &cobra.Command{
		Use:   "state [PATH…]",
		Short: "Show each node's role and connections at a given time",
		Example: `  zlog state --at 2026-11-22T19:34:50Z ctrl1.log ctrl2.log ctrl3.log
  zlog state --at end logs/`,
	}
	in.flags(e, c)
	at := c.Flags().String("at", "end", "`TIME` in any form that --since accepts, or end")
	return e.looking(c, in, []string{"text", "json"}, func(o *analysis.Outcome, outs []output) error {
		when, err := momentAt(o, *at)
		if err != nil {
			return err
		}
		states := slices.DeleteFunc(append([]diagnosis.State{}, o.Story.At(when)...), func(s diagnosis.State) bool { return in.node != "" && s.Node != in.node })
		return e.either(outs, map[string]any{"at": diagnosis.Time{Time: when}, "nodes": states}, func() error {
			return report.States(e.out, states, when, o.Story.Begin(), o.Story.End(), columns(e.out))
		})
	})
}

// withAnalysis makes c analyze its input and pass the outcome to run. Findings do not affect the exit code unless run
// sets it.
func (e *env) looking(c *cobra.Command, in *input, kinds []string, run func(*analysis.Outcome, []output) error) *cobra.Command {
	kind := outputFlag(c, "text", kinds...)
	hide(c.Flags(), "only", "skip", "baseline")
	c.RunE = func(cc *cobra.Command, args []string) error {
		outs, err := e.outputs(kind)
		if err != nil {
			return err
		}
		o, _, err := e.analyse(cc, in, args)
		if err != nil {
			return err
		}
		e.tellHidden(o.Result, map[string]bool{})
		e.code = troubleOnly(o)
		return run(o, outs)
	}
	return c
}

// readExitCode returns 2 if a source could not be read, and otherwise 0, regardless of findings.
func troubleOnly(o *analysis.Outcome) int {
	if o.Failed {
		return exitTrouble
	}
	return exitOK
}

func (e *env) json(v any) error { return report.Encode(e.out, v, "  ") }

// parseAtFlag resolves the value of --at: "end", or any time that --since accepts.
func momentAt(o *analysis.Outcome, s string) (time.Time, error) {
	if s == "end" {
		return o.Story.End(), nil
	}
	w, err := analysis.ParseWhen(s)
	if err != nil {
		return time.Time{}, fmt.Errorf("--at %w", err)
	}
	return w.On(o.Story.Begin(), o.Story.End()), nil
}
