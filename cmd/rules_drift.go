package cmd

import (
	"fmt"

	"github.com/spf13/cobra"

	"zlog/rules"
	"zlog/rules/authoring"
	"zlog/rules/ruletest"
)

func rulesDriftCommand(e *env) *cobra.Command {
	c := &cobra.Command{
		Use:   "drift --source DIR",
		Short: "Find rules whose messages are no longer in the source",
		Long: `Search Go source, except tests, for the text that each signature matches. Each text gets one status:

  found    a string constant contains it
  form     a format string can produce it
  outside  not found, but it may come from Go or from a dependency
  gone     not found, although its samples come from this source`,
		Example: "  zlog rules drift --source ~/src/ziti --source ~/src/raft",
		Args:    cobra.NoArgs,
	}
	formats := addOutputFlags(c, "text", "text", "json")
	roots := c.Flags().StringSlice("source", nil, "`DIR` a directory of Go source; can be repeated")
	all := c.Flags().Bool("all", false, "list every text, not only those that are gone")
	_ = c.MarkFlagRequired("source")
	return e.withRules(c, func(_ *cobra.Command, set *rules.Set, _ []string) error {
		r, err := ruletest.CheckSourceDrift(set, *roots, func(err error) { fmt.Fprintf(e.err, "zlog: %v\n", err) })
		if err != nil {
			return err
		}
		return e.writeJSONOrTextPerFlags(formats, r, func() error { return e.printDrift(r, *all) })
	})
}

func (e *env) printDrift(r *ruletest.DriftReport, all bool) error {
	totals := map[authoring.DriftState]int{}
	for _, t := range r.Texts {
		totals[t.State]++
		if t.State == authoring.DriftGone || all {
			where := ""
			if len(t.Locations) > 0 {
				where = fmt.Sprintf("  %s:%d", t.Locations[0].File, t.Locations[0].Line)
			}
			fmt.Fprintf(e.out, "%-8s%s: %s %q%s\n", t.State, t.Signature, t.Field, t.Text, where)
		}
	}
	_, err := fmt.Fprintf(e.out, "Searched for %s in %s: %d found, %d form, %d outside, %d gone.\n",
		countNoun(len(r.Texts), "text"), countNoun(r.Files, "file"),
		totals[authoring.DriftFound], totals[authoring.DriftFormat], totals[authoring.DriftOutside],
		totals[authoring.DriftGone])
	return err
}
