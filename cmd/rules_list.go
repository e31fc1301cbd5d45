package cmd

import (
	"fmt"
	"maps"
	"slices"
	"sort"
	"strings"

	"github.com/sahilm/fuzzy"
	"github.com/spf13/cobra"

	"zlog/internal/diagnosis"
	"zlog/rules"
)

// ruleRow is a rule in a list.
type ruleRow struct {
	Kind     string             `json:"kind"` // signature or diagnosis
	ID       string             `json:"id"`
	Severity diagnosis.Severity `json:"severity"`
	Category string             `json:"category"` // of a diagnosis its kind: fault, transient or client
	Title    string             `json:"title"`
	AliasOf  string             `json:"alias_of,omitempty"` // for a row under a former ID, the current ID

	text string // what is searched
}

// ruleRows gives every rule, diagnoses first, by id.
func ruleRows(set *rules.Set) []ruleRow {
	var out []ruleRow
	for _, d := range set.Diagnoses {
		out = append(out, ruleRow{"diagnosis", d.ID, d.Severity, d.Kind, d.Title, "", d.Searchable()})
	}
	for _, s := range set.Signatures {
		out = append(out, ruleRow{"signature", s.ID, s.Severity, s.Category, s.Title, "", s.Searchable()})
	}
	return out
}

func rulesListCommand(e *env) *cobra.Command {
	var pick ruleFilter
	c := &cobra.Command{Use: "list", Short: "all signatures and diagnoses", Args: cobra.NoArgs}
	pick.flags(c)
	text := c.Flags().String("text", "", "`TEXT` only rules that have it in their id, title or tests")
	kind := outputFlag(c, "text", "text", "json")
	return e.onRules(c, func(_ *cobra.Command, set *rules.Set, _ []string) error {
		rows, err := pick.rows(set)
		if err != nil {
			return err
		}
		rows = slices.DeleteFunc(rows, func(r ruleRow) bool {
			return !strings.Contains(strings.ToLower(r.text), strings.ToLower(*text))
		})
		return e.ruleTable(withAliasRows(set, rows), kind)
	})
}

// withAliasRows appends a row for each former ID of a signature. Only the JSON output shows these rows.
func withAliasRows(set *rules.Set, rows []ruleRow) []ruleRow {
	for _, row := range rows {
		if row.Kind == "signature" {
			row.AliasOf = row.ID
			for _, row.ID = range set.Was(row.AliasOf)[1:] {
				rows = append(rows, row)
			}
		}
	}
	return rows
}

// knownValue refuses a filter that no rule can meet, and says what there is.
func knownValue(flag, value string, all []ruleRow, of func(ruleRow) string) error {
	seen := map[string]bool{}
	for _, r := range all {
		seen[of(r)] = true
	}
	if value == "" || seen[value] {
		return nil
	}
	return fmt.Errorf("%s %q: want %s", flag, value, list(slices.Sorted(maps.Keys(seen))))
}

func (e *env) ruleTable(rows []ruleRow, kind *outputs) error {
	out := [][]string{{"KIND", "SEVERITY", "CATEGORY", "ID", "TITLE"}}
	for _, r := range rows {
		if r.AliasOf == "" {
			out = append(out, []string{r.Kind, string(r.Severity), r.Category, r.ID, r.Title})
		}
	}
	return e.printEither(kind, rows, func() error {
		if len(rows) == 0 {
			_, err := fmt.Fprintln(e.out, "no such rule")
			return err
		}
		return e.table(out)
	})
}

func rulesSearchCommand(e *env) *cobra.Command {
	c := &cobra.Command{
		Use:     "search WORD…",
		Short:   "rules by a few words, or by a log line",
		Example: "  zlog rules search split brain\n  zlog rules search 'log not found'",
		Args:    cobra.MinimumNArgs(1),
	}
	most := c.Flags().Int("most", 20, "`N` show so many at most")
	kind := outputFlag(c, "text", "text", "json")
	return e.onRules(c, func(cc *cobra.Command, set *rules.Set, words []string) error {
		rows := ruleRows(set)
		text := strings.Join(words, " ")
		found := search(rows, strings.Fields(text), *most)
		if m := set.Interpret(text, lineReader(cc.Context(), nil)).Meaning; m != nil && m.Signature != nil && strings.Contains(text, " ") { // a line, or a part of one
			found = slices.DeleteFunc(found, func(r ruleRow) bool { return r.ID == m.Signature.ID })
			i := slices.IndexFunc(rows, func(r ruleRow) bool { return r.Kind == "signature" && r.ID == m.Signature.ID })
			found = slices.Insert(found, 0, rows[i])
		}
		return e.ruleTable(found, kind)
	})
}

// search ranks the rules: those that hold most of the words come first, ids and titles before texts; if none holds any, those whose
// id and title, else whose texts, hold the letters of the words in order.
func search(rows []ruleRow, words []string, most int) []ruleRow {
	type scored struct {
		row   ruleRow
		score int
	}
	var hits []scored
	for _, r := range rows {
		score := 0
		for _, w := range words {
			w = strings.ToLower(w)
			switch {
			case strings.Contains(r.ID, w):
				score += 103
			case strings.Contains(strings.ToLower(r.Title), w):
				score += 102
			case strings.Contains(strings.ToLower(r.text), w):
				score += 101
			}
		}
		if score > 0 {
			hits = append(hits, scored{r, score})
		}
	}
	sort.SliceStable(hits, func(i, j int) bool { return hits[i].score > hits[j].score })
	if len(hits) > 0 { // with as many words as the best
		hits = slices.DeleteFunc(hits, func(h scored) bool { return h.score/100 < hits[0].score/100 })
	}
	letters := strings.Join(words, "")
	for _, looked := range []func(ruleRow) string{func(r ruleRow) string { return r.ID + " " + r.Title }, func(r ruleRow) string { return r.text }} {
		if len(hits) > 0 {
			break
		}
		for _, m := range fuzzy.Find(letters, each(rows, looked)) {
			if m.Score > 0 {
				hits = append(hits, scored{rows[m.Index], m.Score})
			}
		}
	}
	sort.SliceStable(hits, func(i, j int) bool { return hits[i].score > hits[j].score })
	out := []ruleRow{}
	for _, h := range hits[:min(len(hits), max(most, 0))] {
		out = append(out, h.row)
	}
	return out
}
