package acceptance

import (
	"slices"
	"testing"

	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report/compare"
)

func TestFollowUp_EveryFailedCheck(t *testing.T) {
	var routers []string
	for _, name := range []string{"pier", "dock"} {
		routers = append(routers, edgeRouter(name, true))
	}
	routers = append(routers, `{"id": "Rk4pW9", "name": "gate", "isOnline": true, "fingerprint": "`+routerClient.fingerprint()+`"}`)
	sound := analyze(t, controller("east").with(controller("west"), router(), dated, files{
		"valid.txt":  allValid,
		"t.txt":      cli("terminators.txt"),
		"advice.txt": cli("advisor.txt"), "m.txt": members("east leader", "west", "north"), "r.json": entityList(3, routers...)}).write(t))
	unrelated := analyze(t, dated.write(t))
	for _, test := range testscope.Sample(t, allCases(), 20) {
		if test.want == "" {
			continue
		}
		faulty := analyze(t, test.files.write(t))
		for want, findings := range map[diagnosis.FollowUpStatus][]diagnosis.FollowUpFinding{
			diagnosis.StillPresent: compare.FollowUp(faulty.Rules, faulty.Result, faulty).Findings,
			diagnosis.Fixed:        compare.FollowUp(faulty.Rules, faulty.Result, sound).Findings,
			diagnosis.TooEarly:     compare.FollowUp(faulty.Rules, faulty.Result, unrelated).Findings,
			diagnosis.NewFinding:   compare.FollowUp(faulty.Rules, sound.Result, faulty).New,
		} {
			if !slices.ContainsFunc(findings, func(f diagnosis.FollowUpFinding) bool {
				return f.ID == string(test.want) && f.Status == want
			}) {
				t.Errorf("%s: got %+v, want %s", test.name, findings, want)
			}
		}
	}
}
