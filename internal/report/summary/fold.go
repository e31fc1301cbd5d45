package summary

import (
	"slices"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
)

// perAttempt matches the parts of a message that change with each attempt at one operation. The port of a server is not
// among them, because it may be all that tells two servers apart.
var perAttempt = textutil.LazyRegexp(
	`\d{4}-\d\d-\d\dT[\d:.]+` + // current time 2026-11-22T19:46:26
		`|:(?:3[3-9]|[4-6]\d)\d{3}\b|:32[89]\d\d\b|:\d+->` + // 10.0.0.7:54292, 10.0.0.7:1043->10.0.0.1:443
		`|[#@]\d+\]` + // attempt [#3], link [l/bpZp@3]
		`|conn\[[^\]]*\]|\[[cs]/[\w.-]+\]` + // conn[0.145/f77FQftq/Connecting], circuit [c/496iNDVu]
		`|(?i:attempt\w*|iteration|retry|retries|seq|connId)[=: ]+\d+|\btoken=[\w-]+`,
)

// FoldRetries returns the evidence of d with one line for the attempts at each failing operation. It folds the warnings
// and errors of one node and occurrence that differ only in a client's port, the number of an attempt or the like.
func FoldRetries(r *diagnosis.Result, d *diagnosis.Diagnosis) []diagnosis.Evidence {
	isRoutine := map[string]bool{}
	for i := range r.Signatures {
		isRoutine[r.Signatures[i].ID] = r.Signatures[i].Severity == diagnosis.Info
	}

	type key struct {
		source, node, signature, message string
		occurrence                       int
	}
	rowOf := map[key]int{}
	var rows []diagnosis.Evidence
	for _, e := range d.Evidence {
		at := LineTime(r, &e)
		message := ParseMessage(e.Text)
		slices.Sort(message.fields) // some formats log them in random order
		k := key{e.Source, e.Node, e.Signature, perAttempt().ReplaceAllString(message.String(), ""), 0}
		for n, o := range d.Occurrences {
			if !o.From.After(at.Time) {
				k.occurrence = n
			}
		}

		i, seen := rowOf[k]
		isRetry := seen && !isRoutine[e.Signature] && !e.Time.IsZero()
		addsNote := isRetry && e.Note != "" && e.Note != rows[i].Note
		if !isRetry || addsNote {
			rowOf[k] = len(rows)
			rows = append(rows, e)
			continue
		}

		if e.Time.Before(rows[i].Time.Time) { // the first attempt stands for all
			e.Note = rows[i].Note
			rows[i], e = e, rows[i]
		}
		rows[i].Count = max(rows[i].Count, 1) + max(e.Count, 1)
		for _, t := range []diagnosis.Time{e.Time, e.Last} {
			if t.After(rows[i].Last.Time) {
				rows[i].Last = t
			}
		}
	}
	return rows
}
