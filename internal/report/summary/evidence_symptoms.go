package summary

import (
	"slices"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
)

// symptomsOf returns the errors by which the operator knows that d is about their problem: those that its rule names,
// or else the deciding one of rows, which are sorted with the strongest first.
func symptomsOf(r *diagnosis.Result, d *diagnosis.Diagnosis, rows []EvidenceLine) (symptoms []EvidenceLine) {
	ranker := newEvidenceRanker(r, d)
	for i := range d.Evidence {
		if e := &d.Evidence[i]; e.Symptom {
			symptoms = append(symptoms, ranker.rankedLine(e))
		}
	}

	if first := ranker.decidingRow(rows); len(symptoms) == 0 && first > 0 { // the strongest row needs no protection
		return []EvidenceLine{rows[first]}
	}
	return symptoms
}

// decidingRow returns the index of the line that the finding is named after, or else of its most frequent key failure,
// or else of the first warning or error. For a failing dial, that must be a key line. It returns -1 if there is none.
func (r *evidenceRanker) decidingRow(rows []EvidenceLine) int {
	if own := slices.IndexFunc(rows, func(l EvidenceLine) bool { return l.Signature == r.d.ID }); own >= 0 {
		return own
	}

	isFailure := func(l EvidenceLine) bool { return r.severity[l.Signature].Rank() >= diagnosis.Warning.Rank() }
	best := slices.IndexFunc(rows, func(l EvidenceLine) bool { return l.Phrase != "" || isFailure(l) })
	if r.d.Dial != nil && best >= 0 && !rows[best].Key { // the lines that trace a dial have no severity, but say why
		return slices.IndexFunc(rows, func(l EvidenceLine) bool { return l.Key && l.Note == "" })
	}
	if best < 0 || r.d.Members != nil { // single events decide what happens to a cluster, and the retries only follow
		return best
	}

	for i, l := range rows {
		canDecide := isFailure(l) || l.Phrase != "" && rows[best].Count == 1
		if l.Key && canDecide && l.Count > rows[best].Count {
			best = i
		}
	}
	return best
}

// keepSymptoms adds symptoms to rows, which are sorted with the strongest first, so that no layout drops them. They
// must not displace the proof, which still outranks them.
func keepSymptoms(rows, symptoms []EvidenceLine) []EvidenceLine {
	if len(symptoms) == 0 {
		return rows
	}

	for i := range rows {
		if i == 0 || rows[i].Weight >= lastToGo || outranks(rows[i], symptoms[0]) {
			rows[i].Weight += lastToGo
		}
	}

	for _, s := range symptoms {
		i := slices.IndexFunc(rows, func(l EvidenceLine) bool { return l.Source == s.Source && l.Line == s.Line })
		if i < 0 && !s.Symptom && generic.Every(rows, EvidenceLine.isLabeled) {
			continue // the proof takes all the room
		}
		if i < 0 {
			i = len(rows)
			rows = append(rows, s)
		}
		rows[i].Weight = max(rows[i].Weight, lastToGo)
	}
	return rows
}

// outranks reports whether l must be quoted wherever a symptom is. No error displaces a labeled key line.
func outranks(l, symptom EvidenceLine) bool {
	if symptom.Symptom { // the rule has chosen both the proof and the errors
		return l.isLabeled()
	}
	return l.Key && l.isLabeled()
}
