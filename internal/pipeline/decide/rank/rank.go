// Package rank is the fourth stage of a decision. It holds the one order in which findings are reported.
package rank

import (
	"cmp"
	"math"
	"slices"
	"time"

	"zlog/internal/data/diagnosis"
)

// The sections of a report, in order.
const (
	currentSection = iota
	earlierSection
	infoSection
	consequenceSection
	transientSection
)

// Findings sorts findings into report order.
func Findings(all []diagnosis.Diagnosis) {
	Sort(all, func(d diagnosis.Diagnosis) *diagnosis.Diagnosis { return &d })
}

// Sort sorts things that hold a finding into report order: current problems, earlier incidents by impact, information,
// consequences and transient events. Within a section, a fault that locates an outage comes first, then ongoing
// outages, then root causes, then findings that have a rule, then the most severe, most certain and oldest. A
// finding that another has overtaken comes last.
func Sort[T any](list []T, of func(T) *diagnosis.Diagnosis) {
	type key struct{ cluster, subject, id string }
	lines := map[key]int{} // of each finding and its consequences
	for i := range list {
		d := of(list[i])
		lines[key{d.Cluster, d.Subject, cmp.Or(d.ExplainedBy, d.ID)}] += d.Count
	}

	section := func(d *diagnosis.Diagnosis) int {
		switch {
		case d.Role == diagnosis.Transient:
			return transientSection
		case d.Role == diagnosis.Consequence:
			return consequenceSection
		case !d.Alarming():
			return infoSection
		case d.Past():
			return earlierSection
		}
		return currentSection
	}

	slices.SortStableFunc(list, func(x, y T) int {
		a, b := of(x), of(y)
		order := cmp.Compare(section(a), section(b))
		if order == 0 && section(a) == earlierSection {
			order = cmp.Compare(impact(b, lines[key{b.Cluster, b.Subject, b.ID}]),
				impact(a, lines[key{a.Cluster, a.Subject, a.ID}]))
		}

		return cmp.Or(order,
			trueFirst(!a.Overtaken, !b.Overtaken),
			trueFirst(a.LocatesOutage, b.LocatesOutage),
			trueFirst(a.IsOutage() && a.Status == diagnosis.Ongoing, b.IsOutage() && b.Status == diagnosis.Ongoing),
			trueFirst(a.Role == diagnosis.RootCause, b.Role == diagnosis.RootCause),
			trueFirst(!a.Unmatched, !b.Unmatched),
			cmp.Compare(b.Severity.Rank(), a.Severity.Rank()),
			cmp.Compare(b.Confidence.Rank(), a.Confidence.Rank()),
			trueFirst(!a.First.IsZero(), !b.First.IsZero()),
			a.First.Compare(b.First.Time),
			cmp.Compare(a.ID, b.ID))
	})
}

// impact weighs a past incident by its severity and by the geometric mean of its duration and its number of lines, so
// that a dense outage outweighs a few failures spread over hours. Critical incidents outweigh all others.
func impact(d *diagnosis.Diagnosis, lines int) float64 {
	weight := map[diagnosis.Severity]float64{diagnosis.Warning: 1, diagnosis.Error: 4, diagnosis.Critical: 1e6}
	return weight[d.Severity] * math.Sqrt((d.Duration()+5*time.Minute).Minutes()*float64(max(1, lines)))
}

func trueFirst(a, b bool) int {
	switch {
	case a == b:
		return 0
	case a:
		return -1
	}
	return 1
}
