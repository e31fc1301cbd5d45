package cmd

import (
	"cmp"

	"github.com/spf13/cobra"

	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/analysis"
	"zlog/internal/pipeline/preflight"
	"zlog/internal/report"
)

func preflightCommand(e *env) *cobra.Command {
	in := &inputFlags{}
	c := &cobra.Command{
		Use:   "preflight [PATH...]",
		Short: "Check whether a controller can safely join a cluster",
		Long: "Check whether a controller can safely join a cluster. Provide the configurations and certificates of " +
			"the joining controller and a member, the leader's member list, their logs, or an archive from zlog " +
			"collect. By default, zlog checks the controller that is uninitialized or not " +
			"in the member list.\n\n" +
			"Exit status: 0 no problems found, 1 problems found, 2 error or no joining controller.",
		Example: `  zlog preflight ctrl1.yml ctrl2.yml pki/ ctrl1-members.txt
  zlog preflight --joiner ctrl3 ctrl1.log ctrl2.log ctrl3.log`,
	}

	in.register(e, c)
	in.registerInstallation(e, c)
	groupFlags(c.Flags(), inputGroup, "installation")
	joiner := c.Flags().String("joiner", "", "`NAME` name of the joining controller")
	e.addVerbosityFlags(c, "the headline", "the steps for every check, and the list of sources")
	hideFlags(c.Flags(), "node")

	return e.withAnalysis(c, in, []string{"text", "json"}, func(o *analysis.Outcome, outs []output) error {
		result, err := preflight.Run(o, cmp.Or(o.History.Inventory.NodeName(*joiner), *joiner))
		if err != nil {
			return err
		}

		if result.Count(diagnosis.CheckProblem) > 0 {
			e.exitCode = max(e.exitCode, exitFound)
		} else if result.Joiner == "" {
			e.exitCode = exitError
		}
		return e.writeJSONOrText(outs, result, func() error {
			return report.Preflight(e.out, result, o.Result, e.textOptions())
		})
	})
}
