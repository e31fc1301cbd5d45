package cmd

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"zlog/internal/diagnosis"
	"zlog/internal/fileio"
	"zlog/rules"
	"zlog/rules/export"
)

func rulesExportCommand(e *env) *cobra.Command {
	var x export.Options
	var pick ruleFilter
	var file string
	c := &cobra.Command{
		Use:   "export --to LANGUAGE [ID…]",
		Short: "rules in the language of a log store",
		Long: `Writes signatures, and the diagnoses that need nothing but lines, as queries, alerts or rules of others.

Alerts are written of diagnoses, and of signatures of errors that no healthy cluster writes, unless --severity or ids
are given.

A rule of which the language cannot express a condition is an error that names the rule and the condition. --weaken
writes it without the condition, and says so in a comment; --skip leaves the rule out, and says so on standard error.`,
		Example: `  zlog rules export --to logql raft-append-rejected
  zlog rules export --to vmalert --severity critical --skip -o zlog-alerts.yaml
  zlog rules export --to sigma --kind signature --skip -o zlog-sigma.yml
  zlog rules export --to logql --selector '{ns="ziti"}' write-rate-limited`,
		ValidArgsFunction: e.completeIDs(""),
	}
	c.Flags().StringVar(&x.To, "to", "", "`LANGUAGE` "+strings.Join(export.Languages, ", "))
	c.Flags().StringVarP(&file, "output", "o", "", "`FILE` write to this file")
	c.Flags().StringVar(&x.Selector, "selector", "", "`FILTER` the store's own filter for the logs; {app=\"ziti-controller\"} if none is given, nothing in Elasticsearch")
	c.Flags().StringVar(&x.Node, "node-label", "node", "`LABEL` that names the node")
	c.Flags().StringVar(&x.Cluster, "cluster-label", "", "`LABEL` that names the cluster, if the filter leaves several")
	c.Flags().DurationVar(&x.Window, "window", x.Window, "`TIME` how far alerts look back where a rule does not say; 10m if not given")
	c.Flags().StringVar(&x.Keyword, "keyword", "", "`SUFFIX` of fields with unanalysed text in Elasticsearch, such as .keyword")
	c.Flags().BoolVar(&x.Weaken, "weaken", false, "leave out conditions that the language lacks, and say so")
	c.Flags().BoolVar(&x.Skip, "skip", false, "leave out rules that would lose a condition")
	pick.flags(c)
	complete(c, "to", export.Languages)
	return e.onRules(c, func(_ *cobra.Command, set *rules.Set, ids []string) error {
		pick.waking = export.Wakes(x.To) && len(ids) == 0 && pick.severity == ""
		choose, err := pick.choose(set, ids)
		if err != nil {
			return err
		}
		if x.To == "" {
			return fmt.Errorf("--to is needed: %s", strings.Join(export.Languages, ", "))
		}
		if x.To == "sigma" && x.Selector != "" {
			return errors.New("--selector: Sigma rules name their source; the converter chooses the logs")
		}
		data, losses, err := export.Write(set, x, choose)
		var refused export.Losses
		switch {
		case errors.As(err, &refused):
			return fmt.Errorf("--to %s loses conditions; --weaken exports without them, --skip leaves these rules out\n%w", x.To, err)
		case err != nil:
			e.tellLosses(losses)
			return fmt.Errorf("--to %s: %w", x.To, err)
		}
		e.tellLosses(losses)
		if pick.waking {
			fmt.Fprintln(e.err, "zlog: left out: what by itself is no reason for an alert; ids or --severity write it")
		}
		if file != "" {
			e.writes("-o", file)
			if _, err := e.apart(nil); err != nil {
				return err
			}
			return fileio.WriteFile(file, data)
		}
		_, err = e.out.Write(data)
		return err
	})
}

// tellLosses says on standard error what was weakened or left out. Rules to which the same happened share a line.
func (e *env) tellLosses(losses export.Losses) {
	var said []string
	ruled := map[string][]string{}
	for i := 0; i < len(losses); {
		n := 1
		for i+n < len(losses) && losses[i+n].Rule == losses[i].Rule {
			n++
		}
		what := losses[i].Condition + ": " + losses[i].Why
		if n > 1 {
			what += fmt.Sprintf(" (and %d more)", n-1)
		}
		if losses[i].LeftOut {
			what = "left out: %s: " + what
		} else {
			what = "weakened: %s: " + what
		}
		if ruled[what] == nil {
			said = append(said, what)
		}
		ruled[what] = append(ruled[what], losses[i].Rule)
		i += n
	}
	for _, what := range said {
		who := ruled[what][0]
		if n := len(ruled[what]); n > 1 {
			who += fmt.Sprintf(" and %d more", n-1)
		}
		fmt.Fprintf(e.err, "zlog: %s\n", strings.Replace(what, "%s", who, 1))
	}
}

// ruleFilter is what rules are picked by.
type ruleFilter struct {
	kind, category, severity string
	waking                   bool // only what by itself is a reason to wake somebody
}

func (f *ruleFilter) flags(c *cobra.Command) {
	c.Flags().StringVar(&f.kind, "kind", "", "`KIND` signature or diagnosis")
	c.Flags().StringVar(&f.category, "category", "", "`CATEGORY` such as raft or mesh; of diagnoses fault, transient or client")
	c.Flags().StringVar(&f.severity, "severity", "", "`LEVEL` info, warning, error or critical")
	complete(c, "kind", []string{"signature", "diagnosis"})
	complete(c, "severity", []string{"info", "warning", "error", "critical"})
}

// rows gives the rules that meet the filter.
func (f *ruleFilter) rows(set *rules.Set) ([]ruleRow, error) {
	if f.severity != "" {
		if _, err := diagnosis.ParseSeverity(f.severity); err != nil {
			return nil, fmt.Errorf("--severity: %w", err)
		}
	}
	all := ruleRows(set)
	if err := knownValue("--kind", f.kind, all, func(r ruleRow) string { return r.Kind }); err != nil {
		return nil, err
	}
	if err := knownValue("--category", f.category, all, func(r ruleRow) string { return r.Category }); err != nil {
		return nil, err
	}
	rows := []ruleRow{}
	for _, r := range all {
		if f.waking && !wakes(set, r) {
			continue
		}
		if (f.kind == "" || r.Kind == f.kind) && (f.category == "" || r.Category == f.category) && (f.severity == "" || string(r.Severity) == f.severity) {
			rows = append(rows, r)
		}
	}
	return rows, nil
}

// wakes says whether a rule by itself is a reason to wake somebody: a diagnosis that is no mere information, or a signature
// of an error that no healthy cluster writes. Warnings are for zlog to weigh: a sound join writes a dozen kinds of them.
func wakes(set *rules.Set, r ruleRow) bool {
	if sig := set.Signature(r.ID); r.Kind == "signature" {
		return r.Severity.Rank() >= diagnosis.Error.Rank() && sig.Normal == "" && len(sig.When) > 0
	}
	return r.Severity != diagnosis.Info
}

// choose gives what picks the rules that meet the filter and, if ids are given, have one of them.
func (f *ruleFilter) choose(set *rules.Set, ids []string) (func(kind, id string) bool, error) {
	rows, err := f.rows(set)
	if err != nil {
		return nil, err
	}
	picked := map[string]bool{}
	for _, r := range rows {
		if len(ids) == 0 || slices.ContainsFunc(set.Was(r.ID), func(id string) bool { return slices.Contains(ids, id) }) {
			picked[r.Kind+" "+r.ID] = true
		}
	}
	for _, id := range ids {
		switch {
		case set.Signature(id) == nil && set.Diagnosis(id) == nil:
			return nil, unknownRule(set, id)
		case !picked["signature "+set.Now(id)[0]] && !picked["diagnosis "+id]:
			return nil, fmt.Errorf("%s is disabled, or not of that kind, category or severity", id)
		}
	}
	return func(kind, id string) bool { return picked[kind+" "+id] }, nil
}
