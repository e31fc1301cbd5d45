package cmd

import (
	"github.com/spf13/cobra"

	"zlog/internal/analysis"
	"zlog/internal/report"
)

// preflightCommand answers whether a node may be joined to a cluster.
func preflightCommand(e *env) *cobra.Command {
	in, c := &input{}, &cobra.Command{
		Use:   "preflight [PATH…]",
		Short: "whether a node may join the cluster",
		Long: `Give the log of the node that is to join, and those of the members. Without --joiner the node that waits to be joined is taken.

Exit status: 0 nothing speaks against it, 1 something does, 2 trouble, or no node waits and none is named.`,
		Example: `  zlog preflight member.log joiner.log
  zlog preflight --joiner ctrl3 ctrl1.log ctrl2.log ctrl3.log`,
	}
	in.flags(e, c)
	joiner := c.Flags().String("joiner", "", "`NAME` the node that is to join, if none waits for it")
	hide(c.Flags(), "node")
	return e.looking(c, in, []string{"text", "json"}, func(o *analysis.Outcome, outs []output) error {
		if err := knows(o, "joiner", *joiner); err != nil {
			return err
		}
		name, checks := o.Story.Preflight(*joiner)
		if name == "" {
			e.code = exitTrouble
		}
		for _, k := range checks {
			if k.State == "problem" && e.code == exitOK {
				e.code = exitFound
			}
		}
		return e.either(outs, map[string]any{"joiner": name, "checks": checks}, func() error { return report.Checks(e.out, name, checks, columns(e.out)) })
	})
}
