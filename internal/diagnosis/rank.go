package diagnosis

import (
	"cmp"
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

func section(d *Diagnosis, all []Diagnosis) int {
	switch {
	case d.Role == Transient:
		return transientSection
	case d.Role == Consequence:
		return consequenceSection
	case !d.Alarming():
		return infoSection
	case !d.Current(all):
		return earlierSection
	case d.Status == UnknownStatus && d.Severity != Critical && !d.Last.IsZero() &&
		slices.ContainsFunc(all, func(o Diagnosis) bool { return o.Status == Ongoing && o.Last.Sub(d.Last.Time) > 24*time.Hour }):
		return dormantSection
	}
	return currentSection
}

// impact weighs a past incident by its severity and duration. A brief critical incident outweighs hours of warnings.
func impact(d *Diagnosis) float64 {
	weight := map[Severity]float64{Warning: 1, Error: 4, Critical: 100}
	return weight[d.Severity] * (d.Duration() + 5*time.Minute).Minutes()
}

// Rank sorts findings into report order: current problems, earlier incidents by impact, information, consequences and
// transient events. Within a section, root causes come first, then the most severe, most certain and oldest.
func Rank(ds []Diagnosis) {
	type key struct{ id, cluster string }
	sections := map[key]int{}
	for i := range ds {
		sections[key{ds[i].ID, ds[i].Cluster}] = section(&ds[i], ds)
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
