package cmd

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"zlog/internal/data/diagnosis"
	"zlog/internal/input/fileio"
	"zlog/rules"
	"zlog/rules/catalog"
	"zlog/rules/export"
)

func rulesExportCommand(e *env) *cobra.Command {
	var opts export.Options
	var filter ruleFilter
	var file string
	c := &cobra.Command{
		Use:   "export --to LANGUAGE [ID...]",
		Short: "Export rules as queries or alerts for a log store",
		Long: `Export signatures, and diagnoses that depend only on log lines, as queries,
alerting rules or Sigma rules.

By default, alerts are written only for diagnoses and for errors that a healthy
cluster never logs. Specify IDs or --severity to export other rules.

If the target language cannot express one of a rule's conditions, the export
fails and names it. Use --weaken to omit such conditions, which can cause false
matches, or --skip to omit such rules.`,
		Example: `  zlog rules export --to logql raft-append-rejected
  zlog rules export --to vmalert --severity critical --skip -o zlog-alerts.yaml
  zlog rules export --to sigma --kind signature --skip -o zlog-sigma.yml
  zlog rules export --to logql --selector '{ns="ziti"}' write-rate-limited`,
		ValidArgsFunction: e.completeIDs(""),
	}

	c.Flags().StringVar(&opts.To, "to", "", "`LANGUAGE` "+strings.Join(export.Languages, ", "))
	c.Flags().StringVarP(&file, "output", "o", "", "`FILE` write to FILE")
	c.Flags().StringVar(&opts.Selector, "selector", "",
		"`FILTER` stream filter; "+export.DefaultSelector+" by default, none in Elasticsearch")
	c.Flags().StringVar(&opts.Node, "node-label", "node", "`LABEL` label that identifies the node")
	c.Flags().StringVar(&opts.Cluster, "cluster-label", "",
		"`LABEL` label that identifies the cluster, if there are several")
	c.Flags().DurationVar(&opts.Window, "window", opts.Window,
		"`TIME` alert lookback if the rule sets none (default 10m)")
	c.Flags().StringVar(&opts.Keyword, "keyword", "",
		"`SUFFIX` suffix of Elasticsearch keyword fields, such as .keyword")
	c.Flags().BoolVar(&opts.Weaken, "weaken", false, "omit conditions that the language cannot express")
	c.Flags().BoolVar(&opts.Skip, "skip", false, "omit rules that the language cannot express")
	filter.register(c)
	registerFlagCompletions(c, "to", export.Languages)

	return e.withRules(c, func(_ *cobra.Command, set *rules.Set, ids []string) error {
		filter.alertsOnly = export.IsAlertFormat(opts.To) && len(ids) == 0 && filter.severity == ""
		choose, err := filter.predicate(set, ids)
		if err != nil {
			return err
		}
		if opts.To == "" {
			return fmt.Errorf("--to is required: %s", strings.Join(export.Languages, ", "))
		}
		if opts.To == "sigma" && opts.Selector != "" {
			return errors.New("--selector cannot be used with Sigma, where the converter selects the logs")
		}

		data, losses, err := export.Write(set, opts, choose)
		var refused export.Losses
		switch {
		case errors.As(err, &refused):
			return fmt.Errorf(
				"%s cannot express these conditions; use --weaken to omit them or --skip to omit the rules\n%w",
				opts.To,
				err,
			)
		case err != nil:
			e.warnLossyExport(losses)
			return fmt.Errorf("--to %s: %w", opts.To, err)
		}

		e.warnLossyExport(losses)
		if filter.alertsOnly {
			fmt.Fprintln(e.err, "zlog: omitted rules that do not justify an alert; select them by ID or --severity")
		}

		if file != "" {
			e.registerOutput("-o", file)
			if _, err := e.guardLogsAndDropOwnOutput(nil); err != nil {
				return err
			}
			return fileio.WriteFile(file, data)
		}
		_, err = e.out.Write(data)
		return err
	})
}

// warnLossyExport reports the rules that were weakened or skipped. Rules with the same reason share a line.
func (e *env) warnLossyExport(losses export.Losses) {
	var messages []string
	ruleIDs := map[string][]string{}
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
			what = "skipped %s: " + what
		} else {
			what = "weakened %s: " + what
		}

		if ruleIDs[what] == nil {
			messages = append(messages, what)
		}
		ruleIDs[what] = append(ruleIDs[what], losses[i].Rule)
		i += n
	}

	for _, what := range messages {
		who := ruleIDs[what][0]
		if n := len(ruleIDs[what]); n > 1 {
			who += fmt.Sprintf(" and %d more", n-1)
		}
		fmt.Fprintf(e.err, "zlog: %s\n", strings.Replace(what, "%s", who, 1))
	}
}

// ruleFilter holds the flags that select rules by kind, category and severity.
type ruleFilter struct {
	kind, category, severity string
	alertsOnly               bool // select only rules that justify an alert on their own
}

func (f *ruleFilter) register(c *cobra.Command) {
	c.Flags().StringVar(&f.kind, "kind", "", "`KIND` signature or diagnosis")
	c.Flags().StringVar(&f.category, "category", "",
		"`CATEGORY` such as raft or mesh; for diagnoses, fault, transient or client")
	c.Flags().StringVar(&f.severity, "severity", "", "`LEVEL` info, warning, error or critical")
	registerFlagCompletions(c, "kind", []string{"signature", "diagnosis"})
	registerFlagCompletions(c, "severity", []string{"info", "warning", "error", "critical"})
}

// entries returns the rules that pass the filter.
func (f *ruleFilter) entries(set *rules.Set) ([]catalog.Entry, error) {
	if f.severity != "" {
		if _, err := diagnosis.ParseSeverity(f.severity); err != nil {
			return nil, fmt.Errorf("--severity: %w", err)
		}
	}

	all := catalog.Rules(set)
	if err := validateFilterValue("--kind", f.kind, all, func(r catalog.Entry) string { return r.Kind }); err != nil {
		return nil, err
	}
	if err := validateFilterValue("--category", f.category, all,
		func(r catalog.Entry) string { return r.Category }); err != nil {
		return nil, err
	}

	rows := []catalog.Entry{}
	for _, r := range all {
		if f.alertsOnly && !justifiesAlert(set, r) {
			continue
		}
		fitsKind := f.kind == "" || r.Kind == f.kind
		fitsCategory := f.category == "" || r.Category == f.category
		fitsSeverity := f.severity == "" || string(r.Severity) == f.severity
		if fitsKind && fitsCategory && fitsSeverity {
			rows = append(rows, r)
		}
	}
	return rows, nil
}

// justifiesAlert reports whether a rule is worth an alert on its own: a diagnosis above info, or a signature for an
// error that healthy clusters never log. Warnings need context, since a successful join logs a dozen kinds of them.
func justifiesAlert(set *rules.Set, r catalog.Entry) bool {
	if sig := set.Signature(r.ID); r.Kind == "signature" {
		return r.Severity.Rank() >= diagnosis.Error.Rank() && sig.HarmlessNote == "" && len(sig.When) > 0
	}
	return r.Severity != diagnosis.Info
}

// predicate returns a function that selects the rules that pass the filter and, if ids is not empty, have one of those
// IDs.
func (f *ruleFilter) predicate(set *rules.Set, ids []string) (func(kind, id string) bool, error) {
	rows, err := f.entries(set)
	if err != nil {
		return nil, err
	}

	picked := map[string]bool{}
	for _, r := range rows {
		if len(ids) == 0 || slices.Contains(ids, r.ID) {
			picked[r.Kind+" "+r.ID] = true
		}
	}

	for _, id := range ids {
		switch {
		case set.Signature(id) == nil && set.Diagnosis(id) == nil:
			return nil, unknownRuleError(set, id)
		case !picked["signature "+id] && !picked["diagnosis "+id]:
			return nil, fmt.Errorf("%s is disabled, or excluded by --kind, --category or --severity", id)
		}
	}
	return func(kind, id string) bool { return picked[kind+" "+id] }, nil
}
