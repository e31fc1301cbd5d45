package summary

import (
	"cmp"
	"testing"

	"zlog/internal/data/diagnosis"
)

func TestWithoutRestatements(t *testing.T) {
	shown := []string{"Router cannot connect to ctrl1", "certificate has expired"}
	for text, want := range map[string]string{
		"The router failed to connect to ctrl1. Dials fail.": "Dials fail.",
		"Dials fail. The certificate has expired.":           "Dials fail.",
		"Dials fail. The certificate has not expired.":       "",
		"The router cannot connect to ctrl2. Dials fail.":    "",
		"The certificate has expired. It is self-signed.":    "",
		"The certificate has expired.":                       "",
	} {
		if got := withoutRestatements(text, shown); got != cmp.Or(want, text) {
			t.Errorf("%q became %q", text, got)
		}
	}
}

func TestTitle_LabelsResolvedFindingOnce(t *testing.T) {
	for want, d := range map[string]diagnosis.Diagnosis{
		"Resolved: Disk was full":       {Title: "Disk is full"},
		"Resolved: Disk was full (er1)": {Headline: "Disk was full (er1)", HeadlineLacksStatus: true},
		"Disk was full for 2m":          {Headline: "Disk was full for 2m"},
		"Resolved: Disk was full (er2)": {Headline: "Resolved: Disk was full (er2)"}, // as earlier builds saved it
	} {
		d.Status = diagnosis.Resolved
		if got := Title(&d); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestWithoutRestatements_KeepsAQuotationWhole(t *testing.T) {
	const logged = "use a duration, e.g. 1m"
	for _, text := range []string{"ctrl1 did not start (" + logged + "). Fix it.", `ctrl1 logged "` + logged + `". Fix it.`} {
		if got := withoutRestatements(text, []string{logged}); got != text {
			t.Errorf("got %q, want %q", got, text)
		}
	}
}
