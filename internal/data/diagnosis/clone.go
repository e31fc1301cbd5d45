package diagnosis

import (
	"encoding/json"
	"slices"
)

// Clone returns a deep copy of the serialized fields of r, and of the others on which its rendering depends. Names that
// are not serialized, such as Source.Host, are left out, so that a copy for sharing cannot carry them.
func (r *Result) Clone() *Result {
	data, err := json.Marshal(r)
	if err != nil {
		panic(err) // every Result can be serialized
	}
	clone := &Result{}
	if err := json.Unmarshal(data, clone); err != nil {
		panic(err)
	}

	for i, s := range r.Sources {
		to := &clone.Sources[i]
		to.ReversedLines = s.ReversedLines
		to.Zoned = s.Zoned
		to.HasOffset = s.HasOffset
		to.Copy = s.Copy
		to.Lost = slices.Clone(s.Lost)
		to.Uptime = s.Uptime
		to.UnitRunning = s.UnitRunning
	}

	for i := range r.Nodes {
		clone.Nodes[i].Nameless = r.Nodes[i].Nameless
	}
	for i := range r.Signatures {
		clone.Signatures[i].UnprovenBug = r.Signatures[i].UnprovenBug
		clone.Signatures[i].FromScript = r.Signatures[i].FromScript
	}
	if r.Excerpt != nil {
		clone.Excerpt.Routine = r.Excerpt.Routine
	}

	for i := range r.Diagnoses {
		r.Diagnoses[i].copyUnserialized(&clone.Diagnoses[i])
	}
	for i := range r.Inconclusive {
		r.Inconclusive[i].copyUnserialized(&clone.Inconclusive[i])
	}
	return clone
}

// copyUnserialized gives a copy of d that was made through JSON the other fields on which its rendering depends.
func (d *Diagnosis) copyUnserialized(cloned *Diagnosis) {
	cloned.Permanent = d.Permanent
	cloned.Interpreted = d.Interpreted
	cloned.SharedTitle = d.SharedTitle
	cloned.PlacesDiffer = d.PlacesDiffer
	cloned.SummaryAt = d.SummaryAt
	cloned.HeadlineLacksStatus = d.HeadlineLacksStatus
	cloned.HeadlineHasTime = d.HeadlineHasTime
	cloned.Quotation = d.Quotation
	cloned.QuoteWhole = d.QuoteWhole
	cloned.Unquoted = d.Unquoted
	cloned.Aside = d.Aside
	if d.Dial != nil {
		copy(cloned.Dial.Path, d.Dial.Path)
	}
	if d.Members != nil {
		for k, m := range d.Members.Members {
			cloned.Members.Members[k].MayBeLogged = m.MayBeLogged
		}
	}

	for k, e := range d.Evidence {
		cloned.Evidence[k].Message = e.Message
		cloned.Evidence[k].Total = e.Total
		cloned.Evidence[k].Recovery = e.Recovery
	}
	for k, e := range d.Clues {
		cloned.Clues[k].Total = e.Total
		cloned.Clues[k].Incidental = e.Incidental
	}
	for k, check := range d.Confirm {
		cloned.Confirm[k].Hidden = check.Hidden
	}

	for k, st := range d.Remediation {
		to := &cloned.Remediation[k]
		to.ReadOnly = st.ReadOnly
		to.Summary = st.Summary
		to.Risk = st.Risk
		to.Introduces = st.Introduces
		to.Does = st.Does
		to.Shell = st.Shell
		to.RefersTo = st.RefersTo
		to.Safety = st.Safety
		to.Outline = st.Outline
		to.PartsCommand = ""
		to.RunOn.Place = st.RunOn.Place // a part of Machine
		to.Retry = st.Retry             // a part of Do
	}
}
