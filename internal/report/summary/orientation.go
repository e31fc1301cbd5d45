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

// timeWithOffset matches 10:25:00.123+08:00 and 10:25:00 -0500.
var timeWithOffset = textutil.LazyRegexp(`\d:\d\d:\d\d(?:[.,]\d+)? ?[+-](\d\d):?(\d\d)(?:$|[^\d:])`)

// UTCNote says that times are in UTC if they differ from those that the reader finds in the logs. Otherwise it is "".
func (a *Answer) UTCNote(r *diagnosis.Result) string {
	hasOffset := func(l EvidenceLine) bool {
		offset := timeWithOffset().FindStringSubmatch(l.Text)
		return offset != nil && offset[1]+offset[2] != "0000"
	}
	wasConverted := func(s diagnosis.Source) bool { return s.Zoned }

	if slices.ContainsFunc(a.Evidence, hasOffset) || slices.ContainsFunc(r.Sources, wasConverted) {
		return "Times are in UTC."
	}
	return ""
}
