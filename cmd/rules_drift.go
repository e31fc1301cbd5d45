package cmd

import (
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"zlog/internal/base/textutil"
	"zlog/rules"
	"zlog/rules/drift"
	"zlog/rules/ruletest"
)

func rulesDriftCommand(e *env) *cobra.Command {
	c := &cobra.Command{
		Use:   "drift --source DIR [--previous DIR]",
		Short: "Compare the rules with the messages in OpenZiti's source",
		Long: `List the texts of signatures that are gone from the source, and the warnings and errors in the source
that no rule matches. With --previous, list only what changed between two releases.

Texts are searched for in Go, C, shell scripts and Helm templates, except tests and examples. Each gets one status:

  found    a string contains it
  form     format strings and constants can produce it
  outside  not found, but it may come from another program or version
  gone     not found, but --previous or the rule shows that this source had it`,
		Example: `  zlog rules drift --previous ~/src/ziti-2.0.3 --source ~/src/ziti-2.1.0
  zlog rules drift --source ~/src/ziti --source ~/src/raft --all`,
		Args: cobra.NoArgs,
	}

	formats := addOutputFlags(c, "text", "text", "json")
	sourceDirs := c.Flags().StringSlice("source", nil, "`DIR` a source directory; can be repeated")
	previousDirs := c.Flags().StringSlice("previous", nil, "`DIR` the previous release of each --source")
	all := c.Flags().Bool("all", false, "list every text, and the unknown messages even without --previous")
	_ = c.MarkFlagRequired("source")

	return e.withRules(c, func(cc *cobra.Command, set *rules.Set, _ []string) error {
		if len(*sourceDirs) == 0 {
			return errors.New("--source needs a directory")
		}
		compare := cc.Flags().Changed("previous")
		if compare && len(*previousDirs) != len(*sourceDirs) {
			return errors.New("give one --previous for each --source")
		}

		warn := func(err error) { fmt.Fprintf(e.err, "zlog: %v\n", err) }
		source, err := drift.ReadTree(*sourceDirs, warn)
		if err != nil {
			return err
		}
		var previous *drift.Tree
		if compare {
			if previous, err = drift.ReadTree(*previousDirs, warn); err != nil {
				return err
			}
		}

		r := drift.Check(set, source, previous, ruletest.NewParseFunc(cc.Context(), nil))
		return e.writeJSONOrTextPerFlags(formats, r, func() error { return e.printDrift(r, compare, *all) })
	})
}

func (e *env) printDrift(r *drift.Report, compare, all bool) error {
	totals := map[drift.Presence]int{}
	for _, t := range r.Texts {
		totals[t.State]++
		if t.State != drift.Gone && !all {
			continue
		}

		where := ""
		if t.Previous != nil {
			where = "  was " + t.Previous.String()
		} else if len(t.Places) > 0 {
			where = "  " + t.Places[0].String()
		}
		fmt.Fprintf(e.out, "%-8s%s: %s %q%s\n", t.State, t.Signature, t.Field, t.Text, where)
	}

	if compare || all {
		for _, u := range r.Unknown {
			fmt.Fprintf(e.out, "unknown %s %q  %s\n", u.Level, u.Text, u.Places[0])
		}
	}

	fmt.Fprintf(e.out, "Searched for %s in %s: %d found, %d form, %d outside, %d gone.\n",
		countNoun(len(r.Texts), "text"), countNoun(r.Files, "file"),
		totals[drift.Found], totals[drift.Form], totals[drift.Outside], totals[drift.Gone])

	checked := textutil.Count(r.Messages, "warning or error", "warnings and errors")
	if compare {
		checked = textutil.Count(r.Messages, "new warning or error", "new warnings and errors")
	}
	_, err := fmt.Fprintf(e.out, "Checked %s: %d unknown.\n", checked, len(r.Unknown))
	if err == nil && !compare && !all {
		_, err = fmt.Fprintln(e.out, "Add --previous DIR to list what changed, or --all to list everything.")
	}
	return err
}
