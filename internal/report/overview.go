package report

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

// maxGlanceRows is the number of rows beyond which a table folds the healthy ones into a count.
const maxGlanceRows = 20

var statusNotes = map[diagnosis.DialStatus]string{
	diagnosis.DialsFail:        "failing",
	diagnosis.DialsRecovered:   "recovered",
	diagnosis.DialsResolved:    "no success is logged after the incident",
	diagnosis.DialsUnconfirmed: "dials failed, and no recovery is proven",
	diagnosis.DialsOutdated:    "not dialed since an outage began or its host left",
	diagnosis.DialsAtRisk:      "other dials may fail",
	diagnosis.DialsBlocked:     "a client cannot dial it",
}

// OverviewTables returns the tables of o, which may be nil. With more than maxRows services, those that work or were
// not dialed become a count, unless there is a note on them.
func OverviewTables(r *diagnosis.Result, o *diagnosis.Overview, maxRows int) []summary.Table {
	o = cmp.Or(o, &diagnosis.Overview{})
	addresses := summary.NewTable("Addresses", "Node", "Listens on", "Advertises")
	for _, a := range o.Addresses {
		addresses.Add(a.Node, strings.Join(a.Listens, ", "), strings.Join(a.Advertises, ", "))
	}
	tables := []summary.Table{serviceTable(r, o, maxRows), addresses.Limit(maxRows, len(o.Addresses))}
	return slices.DeleteFunc(tables, func(t summary.Table) bool { return len(t.Rows)+len(t.Notes) == 0 })
}

func serviceTable(r *diagnosis.Result, o *diagnosis.Overview, maxRows int) summary.Table {
	t := summary.NewTable("Services", "Service", "Worked", "Failed", "Hosts", "Terminators", notesColumn)
	twins := map[string]string{} // a service that does not work, by how its other row would be known
	knownBy := map[string]bool{}
	for _, s := range slices.Backward(o.Services) {
		knownBy[s.KnownBy] = true
		if (diagnosis.DialSummary{Status: s.Status}).NeedsAttention() {
			twins[map[string]string{"id": "name", "name": "id"}[s.KnownBy]] = s.Service
		}
	}

	clock := summary.ClockOf(r)
	for i := range o.Services {
		t.Add(serviceCells(r, clock, &o.Services[i], twins[o.Services[i].KnownBy])...)
	}
	markOf := func(row summary.Row) string { return strings.Fields(row.Cells[0])[0] }
	isQuiet := func(row summary.Row) bool { return row.Cells[5] == "" }
	slices.SortStableFunc(t.Rows, func(a, b summary.Row) int {
		const order = "✘?●✔·"
		return cmp.Or(generic.Btoi(isQuiet(a))-generic.Btoi(isQuiet(b)),
			strings.Index(order, markOf(a))-strings.Index(order, markOf(b)))
	})

	if len(t.Rows) > maxRows {
		shown := min(2*maxRows, len(t.Rows)-len(generic.Filter(t.Rows, isQuiet)))
		for _, same := range generic.Group(t.Rows[shown:], markOf) {
			says := map[string]string{"✔": " that worked", "·": " without a logged dial"}[markOf(same[0])]
			t.Notes = append(t.Notes, fmt.Sprint(markOf(same[0]), " ", len(same), " more", says))
		}
		t.Rows = t.Rows[:shown]
	}
	t.Notes = append(t.Notes, untracedNote(o.UntracedDials), clock.UntracedLoss(o.UntracedLoss))
	if knownBy["id"] && knownBy["name"] {
		t.Notes = append(t.Notes, "No line ties some IDs to a name, so one service may have two rows.")
	}
	if len(o.Services) > 0 {
		t.Notes = append(t.Notes, `Counts are at least these, and "never" means in these logs.`)
	}
	t.Notes = slices.DeleteFunc(t.Notes, isEmpty)
	return t
}

// serviceCells returns the row of a service. twin is another that may be the same, or "".
func serviceCells(r *diagnosis.Result, clock summary.Clock, s *diagnosis.ServiceRecord, twin string) []string {
	const maxNamed = 2
	mark, notes := statusSymbols[dialMarks[s.Status]].text, []string{statusNotes[s.Status]}
	if !s.Lost.IsZero() {
		mark = strings.Replace(mark, "✔", "?", 1)
		notes = append(notes, "lost its last known host at "+clock.At(s.Lost))
	} else if s.Status == diagnosis.NoDials {
		mark = "· "
	}
	if s.Status == diagnosis.DialsFail && !s.FailingSince.IsZero() {
		notes[0] += " since " + clock.At(s.FailingSince)
	}
	if !s.Appeared.IsZero() {
		notes = append(notes, "appeared at "+clock.At(s.Appeared))
	}
	if s.NeverHosted {
		notes = append(notes, "has had no terminator")
	}
	if s.IdleSeconds > 0 {
		usual := max(time.Second, s.Worked.Pace().Round(time.Second))
		notes = append(notes, fmt.Sprintf("no dial for %s, usually one every %s",
			textutil.Duration(time.Duration(s.IdleSeconds)*time.Second), textutil.Duration(usual)))
	}
	if twin != "" {
		notes = append(notes, "may be the same service as "+twin)
	}

	worked := countAndLast(r, clock, s.Worked)
	if !s.ShowsSuccess {
		worked = "not logged"
	} else if s.Worked.Count == 0 && r.Filters.Since.IsZero() && r.Filters.Node == "" {
		worked = "never"
	}
	hosts := textutil.AndAtMost(s.Hosts, maxNamed, "others")
	if hosts == "" && len(s.Routers) > 0 {
		hosts = "via " + textutil.AndAtMost(s.Routers, maxNamed, "others")
	}
	terminators := strings.TrimLeft(textutil.Thousands(s.Terminators), "0") // others may be older than the logs
	return []string{mark + s.Service, worked, countAndLast(r, clock, s.Failed), hosts, terminators,
		strings.Join(slices.DeleteFunc(notes, isEmpty), "; ")}
}

func isEmpty(s string) bool { return s == "" }

// countAndLast returns a cell such as "55, last 10:07", with the date unless the logs end on that day.
func countAndLast(r *diagnosis.Result, clock summary.Clock, c diagnosis.DialCount) string {
	last := clock.At(c.Last)
	if summary.HasDate(c.Last) {
		last = strings.TrimPrefix(clock.DayAndMinute(c.Last), clock.Date(diagnosis.Time{Time: r.End()})+" ")
	}
	return strings.TrimSuffix(textutil.Thousands(c.Count)+", last "+last, ", last ")
}

// ComparisonTable returns the groups of the dials of d, with at most maxValues values of each key that failed, and as
// many that did not.
func ComparisonTable(r *diagnosis.Result, d *diagnosis.Dial, maxValues int) summary.Table {
	t := summary.NewTable("Dials that worked", "By", "Value", "Worked", "Failed")
	if d.Failed > 0 {
		t.Title, t.Caption = "What separates the failed dials", "during the failures; a host may log more of them"
	}

	clock := summary.ClockOf(r)
	byOutcome := func(g diagnosis.DialGroup) string { return fmt.Sprint(g.Key, g.Failed.Count > g.Worked.Count) }
	for _, same := range generic.Group(d.Groups, byOutcome) {
		for _, g := range same[:min(len(same), maxValues)] {
			t.Add(g.Key, g.Value, countAndLast(r, clock, g.Worked), countAndLast(r, clock, g.Failed))
		}
	}
	t.Notes = slices.DeleteFunc([]string{summary.TruncationNote(len(d.Groups), len(t.Rows), "rows")}, isEmpty)
	return t
}

// dialTables writes the record of the service of d, and the comparison of its dials.
func (t *textReport) dialTables(d *diagnosis.Dial) {
	const maxValues = 4
	if d.Record != nil {
		t.blank()
		record := serviceTable(t.r, &diagnosis.Overview{Services: []diagnosis.ServiceRecord{*d.Record}}, 1)
		t.tableLines(record, columnGap)
	}
	if table := ComparisonTable(t.r, d, t.o.maxRows(maxValues)); len(table.Rows) > 0 {
		t.heading(table.Title, table.Caption)
		t.tableLines(table, columnGap)
	}
}

// maxRows returns how many rows a table may have: n, or all of them in verbose output.
func (o TextOptions) maxRows(n int) int { return max(n, generic.Btoi(o.Verbose)*math.MaxInt32/2) }
