package authoring

import (
	"slices"
	"sort"

	"zlog/internal/base/textutil"
	"zlog/internal/data/event/effect"
	"zlog/rules"
)

// Coverage describes how well each rule is tested and where it is used.
type Coverage struct {
	Signatures []SignatureCoverage `json:"signatures"`
	Diagnoses  []DiagnosisCoverage `json:"diagnoses"`
}

// SignatureCoverage counts the samples of a signature and lists the diagnoses that use it.
type SignatureCoverage struct {
	ID              string        `json:"id"`
	Match           int           `json:"match"` // samples that must match
	NoMatch         int           `json:"other"` // samples that must not match
	UsedBy          []string      `json:"used_by"`
	References      int           `json:"references"`
	Effect          effect.Effect `json:"effect"`
	HasHarmlessNote bool          `json:"normal"`
	Remedy          bool          `json:"remedy"`
}

// DiagnosisCoverage lists the labeled cases that test a diagnosis.
type DiagnosisCoverage struct {
	ID         string   `json:"id"`
	Variants   int      `json:"ways"`
	Cases      []string `json:"cases"`     // cases that expect it
	Forbidden  int      `json:"forbidden"` // cases that must not report it
	Confirm    int      `json:"confirm"`
	References int      `json:"references"`
}

// A LabeledCase lists the diagnoses expected from a set of logs. Any that is neither wanted nor allowed is forbidden.
type LabeledCase struct {
	Name    string
	Want    []string
	Allowed []string
}

// MeasureCoverage measures s against the labeled cases and its own tests.
func MeasureCoverage(s *rules.Set, cases []LabeledCase) Coverage {
	for _, t := range s.Tests {
		cases = append(cases, LabeledCase{Name: t.File + ": " + t.Name, Want: t.Want, Allowed: []string{"*"}})
	}

	used := usersBySignature(s)
	out := Coverage{Signatures: []SignatureCoverage{}, Diagnoses: []DiagnosisCoverage{}}
	for _, sig := range s.Signatures {
		samples := sig.Samples.Get()
		out.Signatures = append(out.Signatures, SignatureCoverage{
			ID: sig.ID, Match: len(samples.Match), NoMatch: len(samples.NoMatch),
			UsedBy: textutil.SortedKeys(used[sig.ID]), References: len(sig.References), Effect: sig.Effect,
			HasHarmlessNote: sig.HarmlessNote != "", Remedy: sig.Remedy.Get() != "",
		})
	}

	for _, dg := range s.Diagnoses {
		c := DiagnosisCoverage{
			ID:         dg.ID,
			Variants:   len(dg.When),
			Cases:      []string{},
			Confirm:    len(dg.Confirm.Get()),
			References: len(dg.References),
		}
		for _, labeled := range cases {
			switch {
			case slices.Contains(labeled.Want, dg.ID):
				c.Cases = append(c.Cases, labeled.Name)
			case !slices.Contains(labeled.Allowed, dg.ID) && !slices.Contains(labeled.Allowed, "*"):
				c.Forbidden++
			}
		}

		sort.Strings(c.Cases)
		out.Diagnoses = append(out.Diagnoses, c)
	}
	return out
}

// usersBySignature returns, for each signature, the diagnoses whose clauses or evidence name it.
func usersBySignature(s *rules.Set) map[string]map[string]bool {
	used := map[string]map[string]bool{}
	use := func(ids []string, dg string) {
		for _, id := range ids {
			if used[id] == nil {
				used[id] = map[string]bool{}
			}
			used[id][dg] = true
		}
	}

	for _, dg := range s.Diagnoses {
		use(dg.Evidence, dg.ID)
		for i := range dg.When {
			for j := range dg.When[i].Clauses {
				clause := &dg.When[i].Clauses[j]
				use(clause.See, dg.ID)
				use(clause.Maybe, dg.ID)
				use(clause.Absent, dg.ID)
			}
		}
	}
	return used
}

// UsedBy returns the diagnoses that use a signature, or a fact such as "fact:killed".
func UsedBy(s *rules.Set, id string) []string { return textutil.SortedKeys(usersBySignature(s)[id]) }
