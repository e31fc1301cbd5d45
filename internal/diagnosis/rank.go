package diagnosis

import (
	"cmp"
	"math"
	"slices"
	"time"
)

// The sections of a report, in order.
const (
	currentSection = iota
	dormantSection // not known to be resolved, but last seen long before a problem that is ongoing
	earlierSection
	infoSection
	consequenceSection
	transientSection
)

func reportSection(d *Diagnosis, all []Diagnosis) int {
	switch {
	case d.Role == Transient:
		return transientSection
	case d.Role == Consequence:
		return consequenceSection
	case !d.Alarming():
		return infoSection
	case !d.Current(all):
		return earlierSection
	case d.Status == UnknownStatus && d.Severity != Critical && slices.ContainsFunc(all, d.endedLongBefore):
		return dormantSection
	}
	return currentSection
}

// endedLongBefore reports whether o is ongoing and d was last seen more than a day before it.
func (d *Diagnosis) endedLongBefore(o Diagnosis) bool {
	return o.Status == Ongoing && !d.Last.IsZero() && o.Last.Sub(d.Last.Time) > 24*time.Hour
}

// impact weighs a past incident by its severity and by the geometric mean of its duration and its number of lines, so
// that a dense outage outweighs a few failures spread over hours. Critical incidents outweigh all others.
func impact(d *Diagnosis) float64 {
	weight := map[Severity]float64{Warning: 1, Error: 4, Critical: 1e6}
	return weight[d.Severity] * math.Sqrt((d.Duration()+5*time.Minute).Minutes()*float64(max(1, d.Count)))
}

// Rank sorts findings into report order: current problems, earlier incidents by impact, information, consequences and
// transient events. Within a section, root causes come first, then the most severe, most certain and oldest.
func Rank(ds []Diagnosis) {
	type key struct{ id, cluster string }
	sections := map[key]int{}
	for i := range ds {
		sections[key{ds[i].ID, ds[i].Cluster}] = reportSection(&ds[i], ds)
	}
	contributes := func(d *Diagnosis) int {
		if d.Role == RootCause {
			return 0
		}
		return 1
	}
	slices.SortStableFunc(ds, func(a, b Diagnosis) int {
		in := sections[key{a.ID, a.Cluster}]
		order := cmp.Compare(in, sections[key{b.ID, b.Cluster}])
		if order == 0 && in == earlierSection {
			order = cmp.Compare(impact(&b), impact(&a))
		}
		return cmp.Or(order,
			cmp.Compare(contributes(&a), contributes(&b)),
			cmp.Compare(b.Severity.Rank(), a.Severity.Rank()),
			cmp.Compare(b.Confidence.Rank(), a.Confidence.Rank()),
			a.First.Compare(b.First.Time),
			cmp.Compare(a.ID, b.ID))
	})
}
