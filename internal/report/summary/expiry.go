package summary

import (
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
)

// expiryNotes names the certificates that are due for renewal, in one note for each way to renew them.
func expiryNotes(r *diagnosis.Result) (notes []string) {
	const maxNamed = 3
	var renewals []string
	files := map[string][]string{}
	dir := CommonDir(r)
	for _, c := range r.Certificates {
		if c.Renewal == "" {
			continue
		}
		if files[c.Renewal] == nil {
			renewals = append(renewals, c.Renewal)
		}
		name := sourceName(&diagnosis.Source{Name: c.Source}, dir)
		files[c.Renewal] = append(files[c.Renewal], name+" on "+r.Zone.Labeled(c.Expires.Time))
	}

	for _, renewal := range renewals {
		notes = append(notes, "Expiring soon: "+textutil.AndAtMost(files[renewal], maxNamed, "others")+". "+renewal)
	}
	return notes
}
