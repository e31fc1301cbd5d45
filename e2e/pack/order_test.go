package pack

import (
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

// destroys matches a step that discards a controller's data or a router's certificates, or refers to one that does.
var destroys = regexp.MustCompile(`\$ .*(mv ctrl-ha\.db|re-enroll edge-router|(restore|init)-from-db|` +
	`recipe-(rejoin-node|fresh-data|enrol-router))`)

// briefSteps returns the steps of the default answer for a procedure, as instructions and commands.
func briefSteps(steps []diagnosis.Step) (brief []diagnosis.Step) {
	sections, _ := summary.BriefSteps("", diagnosis.HeadRecipes(steps), "")
	for _, section := range sections {
		for _, item := range section.Items {
			brief = append(brief, diagnosis.Step{Do: item.Text, Command: item.Command, Number: item.Position.Label()})
		}
	}
	return brief
}

func TestPackOrder_DefaultAnswerHasTheWholeRepair(t *testing.T) {
	t.Parallel()
	for _, p := range packProcedures(t) {
		brief := briefSteps(p.steps)
		for _, at := range diagnosis.Positions(diagnosis.HeadRecipes(p.steps)) {
			isShown := func(st diagnosis.Step) bool { return st.Number == at.Label() }
			if at.Within == "" && !slices.ContainsFunc(brief, isShown) {
				t.Errorf("%s: the answer lacks step %s", p.id, at.Label())
			}
		}
	}
}

func TestPackOrder_BackupsAndChoicesPrecedeDestruction(t *testing.T) {
	t.Parallel()
	prepares := regexp.MustCompile(`^(Back up|Choose|Export the|Log in .* compare their data)|^(If|To) [^.]*\binstead\b`)
	// These exclude the reset of one of several members, which states that condition itself.
	isForSoleController := regexp.MustCompile(`^If this is (the (cluster's )?only member|a standalone)`)
	seen := 0
	for _, p := range packProcedures(t) {
		if indexStep(p.steps, destroys) < 0 {
			continue
		}
		seen++
		for _, version := range releaseSeries {
			steps := stepsForVersion(p.steps, version)
			first := indexStep(steps, destroys)
			for i := first + 1; first >= 0 && i < len(steps); i++ {
				if do := steps[i].Do; prepares.MatchString(do) && !isForSoleController.MatchString(do) {
					t.Errorf("%s, %s: %q follows %q", p.id, version, do, steps[first].Do)
				}
			}
		}
	}
	if seen < 50 {
		t.Errorf("only %d procedures destroy something", seen)
	}
}

func TestPackOrder_BackupPrecedesRemovalForReset(t *testing.T) {
	t.Parallel()
	removes, backsUp := regexp.MustCompile(`^Remove .* cluster remove`), regexp.MustCompile(`\$ .*snapshot-db`)
	seen := 0
	for _, p := range packProcedures(t) {
		if i := indexStep(p.steps, removes); i >= 0 && indexStep(p.steps[i:], destroys) >= 0 {
			if seen++; indexStep(p.steps[:i], backsUp) < 0 {
				t.Errorf("%s removes and resets a member without a backup", p.id)
			}
		}
	}
	if seen < 5 {
		t.Errorf("only %d procedures remove and reset a member", seen)
	}
}

func TestPackOrder_CheckPrecedesTheStepThatItForbids(t *testing.T) {
	t.Parallel()
	forbids, seen := regexp.MustCompile("(?i)do not [^.]* logged `([^`]+)`"), 0
	for _, p := range packProcedures(t) {
		for i, st := range p.steps {
			if m := forbids.FindStringSubmatch(st.Danger); m != nil {
				if seen++; indexStep(p.steps[:i], regexp.MustCompile(regexp.QuoteMeta(m[1]))) < 0 {
					t.Errorf("%s: no step looks for %q before %q", p.id, m[1], st.Do)
				}
			}
		}
	}
	if seen < 5 {
		t.Errorf("only %d warnings depend on a logged message", seen)
	}
}

func TestPackOrder_InvalidatedRouterIsEnrolled(t *testing.T) {
	t.Parallel()
	invalidates := regexp.MustCompile(`\$ .*re-enroll edge-router`)
	enrolls, seen := regexp.MustCompile(`router enroll|ZITI_ENROLL_TOKEN|enroll with it`), 0
	for _, p := range packProcedures(t) {
		if i := indexStep(p.steps, invalidates); i >= 0 {
			if seen++; indexStep(p.steps[i:], enrolls) < 0 {
				t.Errorf("%s never enrolls the router", p.id)
			}
		}
	}
	if seen < 5 {
		t.Errorf("only %d procedures invalidate a router's certificates", seen)
	}
}

func TestPackOrder_ThreeBootstrappedControllers(t *testing.T) {
	t.Parallel()
	steps := zlogtest.Remediation(t, "testdata/founding/joined-three")
	first := slices.IndexFunc(steps, func(st diagnosis.Step) bool { return st.Impact != "" || strings.Contains(st.Command, "cluster remove") })
	if first < 0 {
		t.Fatal("no controller is removed")
	}
	for _, node := range []string{"ctrl1", "ctrl2", "ctrl3"} {
		if !slices.ContainsFunc(steps[:first], func(st diagnosis.Step) bool {
			return strings.HasPrefix(st.Machine, node) && strings.Contains(st.Command, "snapshot-db")
		}) {
			t.Errorf("%s is not backed up", node)
		}
	}
	zlogtest.CheckText(t, zlogtest.StepsText(steps[:first]), `hostname of ctrl2`, "")
	zlogtest.CheckText(t, zlogtest.StepsText(steps[first:]), `To keep ctrl3's data, reset ctrl2 too.*To keep ctrl1's data`, `is not a voter|Reset ctrl2 too`)
}

// Only the log of the moved member, ctrl3, has the startup that shows the 1.x package.
func TestPackOrder_MoveAsksAnotherMemberAndReachesItsAgent(t *testing.T) {
	t.Parallel()
	steps := zlogtest.Remediation(t, zlogtest.LogsIn(t, filepath.Join("testdata", "raft", "moved"))...)
	zlogtest.CheckText(t, zlogtest.StepsText(steps), `was a mistake.*nsenter.*cluster list.*cluster add`, "")
	for _, st := range steps {
		if strings.HasPrefix(st.Machine, "ctrl3") && strings.Contains(st.Command, "cluster list") {
			t.Errorf("the moved member is asked for the leader: %+v", st)
		}
	}
}

func TestPackOrder_LastResortIsOnlyInTheFullProcedure(t *testing.T) {
	t.Parallel()
	pointer, seen := regexp.MustCompile(`the full procedure`), 0
	for _, p := range packProcedures(t) {
		if !slices.ContainsFunc(p.steps, diagnosis.Step.IsLastResort) {
			continue
		}
		seen++
		next := briefSteps(p.steps)
		if indexStep(p.steps, destroys) < 0 || indexStep(next, destroys) >= 0 || indexStep(next, pointer) < 0 {
			t.Errorf("%s: the answer must refer to the reset without showing it: %v", p.id, next)
		}
	}
	if seen == 0 {
		t.Error("no rule has a last resort")
	}
}
