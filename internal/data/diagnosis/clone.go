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
		c := &clone.Sources[i]
		c.ReversedLines, c.Zoned, c.Copy, c.Lost = s.ReversedLines, s.Zoned, s.Copy, slices.Clone(s.Lost)
		c.Uptime, c.UnitRunning = s.Uptime, s.UnitRunning
	}
	for i := range r.Nodes {
		clone.Nodes[i].Nameless = r.Nodes[i].Nameless
	}
	for i := range r.Signatures {
		clone.Signatures[i].UnprovenBug = r.Signatures[i].UnprovenBug
	}
	for i := range r.Diagnoses {
		d, c := &r.Diagnoses[i], &clone.Diagnoses[i]
		c.Permanent, c.SharedTitle, c.PlacesDiffer = d.Permanent, d.SharedTitle, d.PlacesDiffer
		c.SummaryAt, c.HeadlineLacksStatus = d.SummaryAt, d.HeadlineLacksStatus
		c.HeadlineHasTime = d.HeadlineHasTime
		c.Quotation, c.QuoteWhole, c.Unquoted, c.Aside = d.Quotation, d.QuoteWhole, d.Unquoted, d.Aside
		if d.Dial != nil {
			copy(c.Dial.Path, d.Dial.Path)
		}
		for k, e := range d.Evidence {
			c.Evidence[k].Message, c.Evidence[k].Total, c.Evidence[k].Recovery = e.Message, e.Total, e.Recovery
		}
		for k, e := range d.Clues {
			c.Clues[k].Total = e.Total
		}
		for k, check := range d.Confirm {
			c.Confirm[k].Hidden = check.Hidden
		}
		for k, st := range d.Remediation {
			to := &c.Remediation[k]
			to.ReadOnly, to.Summary, to.Risk, to.Introduces = st.ReadOnly, st.Summary, st.Risk, st.Introduces
			to.Actions, to.Shell, to.RefersTo = st.Actions, st.Shell, st.RefersTo
			to.Outline = st.Outline
			to.PartsCommand = ""
			to.RunOn.Place, to.Retry = st.RunOn.Place, st.Retry // these are parts of Machine and Do
		}
	}
	return clone
}
