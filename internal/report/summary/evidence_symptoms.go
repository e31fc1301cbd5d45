package summary

import (
	"slices"

	"zlog/internal/data/diagnosis"
)

// symptomsOf returns the errors by which the operator knows that d is about their problem: those that its rule names,
// or else the first warning or error in rows, which are sorted with the strongest first.
func symptomsOf(r *diagnosis.Result, d *diagnosis.Diagnosis, rows []EvidenceLine) (symptoms []EvidenceLine) {
	ranker := newEvidenceRanker(r, d)
	for i := range d.Evidence {
		if e := &d.Evidence[i]; e.Symptom {
			symptoms = append(symptoms, ranker.rankedLine(e))
		}
	}
	first := slices.IndexFunc(rows, func(l EvidenceLine) bool {
		return l.Phrase != "" || ranker.severity[l.Signature].Rank() >= diagnosis.Warning.Rank()
	})
	if len(symptoms) == 0 && first > 0 { // the strongest row needs no protection
		return []EvidenceLine{rows[first]}
	}
	return symptoms
}

// keepSymptoms adds symptoms to rows, which are sorted with the strongest first, so that no layout drops them. They
// must not displace the proof, which still outranks them.
func keepSymptoms(rows, symptoms []EvidenceLine) []EvidenceLine {
	if len(symptoms) == 0 {
		return rows
	}
	for i := range rows {
		if i == 0 || rows[i].Weight >= lastToGo || symptoms[0].Symptom && isHalfOfProof(rows[i], rows) {
			rows[i].Weight += lastToGo
		}
	}
	for _, s := range symptoms {
		i := slices.IndexFunc(rows, func(l EvidenceLine) bool { return l.Source == s.Source && l.Line == s.Line })
		if i < 0 {
			i, rows = len(rows), append(rows, s)
		}
		rows[i].Weight = max(rows[i].Weight, lastToGo)
	}
	return rows
}

// isHalfOfProof reports whether l proves its note together with another node's line, as in "two different commands".
func isHalfOfProof(l EvidenceLine, rows []EvidenceLine) bool {
	return l.Note != "" &&
		slices.ContainsFunc(rows, func(o EvidenceLine) bool { return o.Note == l.Note && o.Node != l.Node })
}
