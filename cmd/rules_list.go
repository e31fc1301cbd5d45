package cmd

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"zlog/internal/base/textutil"
	"zlog/rules"
	"zlog/rules/catalog"
	"zlog/rules/ruletest"
)

func rulesListCommand(e *env) *cobra.Command {
	c := &cobra.Command{
		Use:     "list",
		Short:   "List signatures, diagnoses or recipes",
		Example: "  zlog rules list --kind diagnosis --severity critical\n  zlog rules list --kind recipe",
		Args:    cobra.NoArgs,
	}

	var filter ruleFilter
	filter.register(c)
	c.Flags().Lookup("kind").Usage = "`KIND` signature, diagnosis or recipe"
	text := c.Flags().String("text", "", "`TEXT` list only rules whose ID, title or matched text contains TEXT")
	formats := addOutputFlags(c, "text", "text", "json")

	return e.withRules(c, func(_ *cobra.Command, set *rules.Set, _ []string) (err error) {
		entries := catalog.Recipes(set)
		if filter.kind != "recipe" {
			if entries, err = filter.entries(set); err != nil {
				return err
			}
		}

		entries = slices.DeleteFunc(entries, func(r catalog.Entry) bool { return !r.Contains(*text) })
		return e.printRules(entries, formats)
	})
}

func rulesSearchCommand(e *env) *cobra.Command {
	c := &cobra.Command{
		Use:     "search WORD...",
		Short:   "Find rules and recipes by keyword or log message",
		Example: "  zlog rules search quorum\n  zlog rules search 'log not found'",
		Args:    cobra.MinimumNArgs(1),
	}

	limit := c.Flags().Int("most", 20, "`N` the maximum number of results")
	formats := addOutputFlags(c, "text", "text", "json")

	return e.withRules(c, func(cc *cobra.Command, set *rules.Set, words []string) error {
		found := catalog.Search(set, strings.Join(words, " "), ruletest.NewParseFunc(cc.Context(), nil), *limit)
		return e.printRules(found, formats)
	})
}

// validateFilterValue returns an error that lists the valid values if no entry has the given value of a filter.
func validateFilterValue(flag, value string, entries []catalog.Entry, field func(catalog.Entry) string) error {
	seen := map[string]bool{}
	for _, entry := range entries {
		seen[field(entry)] = true
	}
	if value == "" || seen[value] {
		return nil
	}
	return fmt.Errorf("invalid %s %q; use %s", flag, value, textutil.Or(slices.Sorted(maps.Keys(seen))))
}

func (e *env) printRules(entries []catalog.Entry, formats *outputFlags) error {
	return e.writeJSONOrTextPerFlags(formats, entries, func() error {
		if len(entries) == 0 {
			_, err := fmt.Fprintln(e.out, "No rules match.")
			return err
		}

		rows := [][]string{{"KIND", "SEVERITY", "CATEGORY", "ID", "TITLE"}}
		for _, r := range entries {
			rows = append(rows, []string{r.Kind, string(r.Severity), r.Category, r.ID, r.Title})
		}
		return e.printTable(rows)
	})
}
