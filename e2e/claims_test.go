package e2e

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
)

func TestClaims_OnlyWhatTheLinesShow(t *testing.T) {
	t.Parallel()
	for dir, unproven := range map[string]string{
		"early-partition":   "lost quorum",
		"moved-before-logs": "partition",
		"host-times-out":    "API session",
	} {
		d := diagnoseJSON(t, "", filepath.Join("testdata", "claims", dir)).Diagnoses[0]
		text := strings.Join([]string{d.Title, d.Headline, d.Summary}, "\n")
		if strings.Contains(text, unproven) {
			t.Errorf("%s: the answer claims %q:\n%s", dir, unproven, text)
		}
	}
}

func TestClaims_FaultSuppliesTitleConfidenceAndCauses(t *testing.T) {
	t.Parallel()
	d := diagnoseJSON(t, "", "testdata/networks/router-machine-dead").Diagnoses[0]
	if d.Title != "Node is down or unreachable" || d.Confidence != diagnosis.Likely {
		t.Errorf("title %q, confidence %s", d.Title, d.Confidence)
	}
	if d.EstablishedCause() != "" || len(d.Alternatives) == 0 {
		t.Errorf("cause %q, alternatives %v", d.Cause, d.Alternatives)
	}
}

func TestClaims_FaultsGuessOnlyInTheirCauses(t *testing.T) {
	t.Parallel()
	for _, f := range builtInPack(t).FaultTexts() {
		text := f.Headline + f.ResolvedHeadline + f.Summary + f.ResolvedSummary
		for _, guess := range []string{"probably", "points to", "suggests"} {
			if strings.Contains(text, guess) {
				t.Errorf("%s says %q", f.ID, guess)
			}
		}
		for _, c := range f.Causes.Get() {
			if c.Check == "" {
				t.Errorf("%s: %q has no check", f.ID, c.Cause)
			}
		}
	}
}

func TestClaims_PathBlamesNoHostForAMissingInstance(t *testing.T) {
	t.Parallel()
	path := diagnoseJSON(t, "", "testdata/released/logs/instance-not-hosted").Diagnoses[0].Dial.Path
	if last := path[len(path)-1]; last.Role != "host" || last.Node != "" {
		t.Errorf("the path ends with %+v, want a host without a name", last)
	}
}

func TestClaims_CauseThatALineOnlyAllowsIsPossible(t *testing.T) {
	t.Parallel()
	pack := builtInPack(t)
	for id, msg := range map[string]string{
		"go-no-edge-router":                     "no edge routers connected in time: context deadline exceeded",
		"oidc-certificate-does-not-fit-session": "no client certificate presented",
	} {
		m := describeLine(pack, pack.Signature(id), msg)
		if cause := confirmedCause(m); cause != "" {
			t.Errorf("%s: %q does not prove %q", id, msg, cause)
		}
		if !slices.ContainsFunc(m.Steps, func(st diagnosis.Step) bool { return st.Purpose == diagnosis.ToRepair }) {
			t.Errorf("%s: no repair in %v", id, m.Steps)
		}
	}
}
