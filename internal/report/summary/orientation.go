package summary

import (
	"slices"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
)

// OtherProblemsNote counts the ongoing problems besides the leading one, whose list may be screens below. It returns ""
// if there are none.
func (a *Answer) OtherProblemsNote() string {
	others := generic.Filter(a.Rows, func(row FindingRow) bool {
		return row.Finding != a.Finding && row.Finding.Status == diagnosis.Ongoing && !row.Finding.SeenOnce()
	})
	if len(others) == 0 {
		return ""
	}
	return textutil.Count(len(others), "other problem is", "other problems are") + " ongoing; see below."
}

// UTCNote says that times are in UTC if they differ from those that the reader finds in the logs. Otherwise it is "".
func UTCNote(r *diagnosis.Result) string {
	if slices.ContainsFunc(r.Sources, func(s diagnosis.Source) bool { return s.Zoned || s.HasOffset }) {
		return "Times are in UTC."
	}
	return ""
}
