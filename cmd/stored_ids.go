package cmd

import (
	"bytes"
	"cmp"
	"fmt"
	"strconv"

	"zlog/internal/data/diagnosis"
	"zlog/rules"
)

// resolveStoredID returns the current IDs for an ID or a pattern on a line of a user's file. If no rule has it,
// resolveStoredID says so and returns it unchanged.
func (e *env) resolveStoredID(set *rules.Set, id, file string, line int) []string {
	if current := set.CurrentPatterns(id); current != nil {
		return current
	}

	e.warn(fmt.Sprintf("%s:%d: no rule has the ID %q%s", file, line, id,
		cmp.Or(set.SuggestID(id), `; see "zlog rules list"`)))
	return []string{id}
}

// upgradeFindings returns each finding of a stored report under its current IDs, of which a rule that was split has
// several. data is the text of the report, and file its name.
func (e *env) upgradeFindings(
	set *rules.Set, findings []diagnosis.Diagnosis, file string, data []byte,
) [][]diagnosis.Diagnosis {
	upgraded := make([][]diagnosis.Diagnosis, len(findings))
	current := map[string][]string{}
	for i, d := range findings {
		d.ExplainedBy = append(set.CurrentPatterns(d.ExplainedBy), d.ExplainedBy)[0]
		d.Explains = nil
		for _, id := range findings[i].Explains {
			d.Explains = append(d.Explains, set.CurrentPatterns(id)...)
		}

		d.Evidence = nil
		for _, line := range findings[i].Evidence {
			for _, line.Signature = range set.CurrentIDs(line.Signature) {
				d.Evidence = append(d.Evidence, line)
			}
		}

		if current[d.ID] == nil {
			before, _, _ := bytes.Cut(data, []byte(strconv.Quote(d.ID)))
			current[d.ID] = e.resolveStoredID(set, d.ID, file, bytes.Count(before, []byte("\n"))+1)
		}
		for _, d.ID = range current[d.ID] {
			upgraded[i] = append(upgraded[i], d)
		}
	}
	return upgraded
}

// resolveFilter returns the current IDs for the IDs and patterns in the value of a flag. It returns an error, with a
// suggestion if possible, for the first that matches no rule.
func resolveFilter(set *rules.Set, flag string, ids []string) (resolved []string, err error) {
	for _, id := range ids {
		current := set.CurrentPatterns(id)
		if current == nil {
			hint := set.SuggestID(id)
			if hint == "" && set.CurrentPatterns(id+"*") != nil {
				hint = fmt.Sprintf("; did you mean %q?", id+"*")
			}
			return nil, fmt.Errorf("--%s %s: unknown diagnosis%s", flag, id, cmp.Or(hint, `; see "zlog rules list"`))
		}
		resolved = append(resolved, current...)
	}
	return resolved, nil
}
