package pack

import (
	"regexp"
	"slices"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/rules"
)

var (
	// editsFile matches an instruction that changes a file, a setting, a trust store or a unit.
	editsFile = regexp.MustCompile(`(?:^|[.:,] |\b(?:and|or|then) )(?i:add|append|change|correct|edit|enlarge|install|` +
		`point|put|raise|remove|rename|replace|restore|rewrite|set|update) (?:[^.]|\.\S)*?` +
		`(?:\bconfig(?:uration)?\b|\bfiles?\b|\bbundles?\b|\bsection\b|\bsetting\b|trust store|\bunit\b|\bvariable\b|` +
		`/etc/|\bZITI_\w+|` + "`(?:ctrl|identity|edge|cluster|raft|link|web|db)[.:`])")

	// editsElsewhere matches an instruction whose change is not in the node's own files.
	editsElsewhere = regexp.MustCompile(`(?:host|intercept|service's|service) configs?\b|\b(?:host|intercept|proxy)\.v\d|` +
		`proxy's config|provider|zrok2 config set|your command|\bthe input\b`)

	// onlyRestarts matches a command that leaves the edit itself to the reader.
	onlyRestarts = regexp.MustCompile(`^(?:@(?:re)?start (?:\S+|\{[^}]*\}))?$`)

	// namesContainers matches an instruction that has its own words for them.
	namesContainers = regexp.MustCompile(`Docker|Compose|[Hh]elm|Kubernetes|[Cc]ontainer|chart|release's|\bpod\b|\bmount`)

	// appliesEdit matches the actions whose forms say where a change lasts.
	appliesEdit = regexp.MustCompile(`@(?:change-|set-|recreate |(?:edit|open|correct)-config|(?:edit|add)-values|` +
		`apply-compose|\w+-reconfigured|restart-(?:with-files|at-endpoint))`)
)

// A step that only describes an edit must call an action such as @change-config, or precede a step that applies it.
func TestPackSteps_SayWhereAnEditLastsInContainers(t *testing.T) {
	t.Parallel()
	exempt := []string{
		// These are about a Linux package or a setup script.
		"cli-newer-than-controller", "miniziti-name-not-found", "router-setup-lacks-answer", "service-ended-with-panic",
		"service-settings-file-missing",
		// These change a command, an entity, the input of zlog or a client's device.
		"cli-wrong-number-of-words", "client-certificate-not-renewed", "defect-ziti-2506", "enrol-controller-not-reached",
		"enroll-input-unusable", "login-cert-unknown", "not-tls", "sdk-code-missing-cert-claim",
		"skipped-address-is-variable", "skipped-certificates-missing", "skipped-unused-certificate",
		// A stale socket need not stay removed.
		"socket-file-in-use", "zrok-agent-command-failed",
	}

	for _, list := range packStepLists(zlogtest.Rules(t)) {
		for i, st := range list.steps {
			if !leavesEditToReader(st) || namesContainers.MatchString(st.Do) || slices.Contains(exempt, list.id) {
				continue
			}

			applies := func(later rules.RemediationStep) bool {
				return (later.Case == "" || later.Case == st.Case) && appliesEdit.MatchString(later.Command)
			}
			if !slices.ContainsFunc(list.steps[i:], applies) {
				t.Errorf("%s: %s", list.id, st.Do)
			}
		}
	}
}

func leavesEditToReader(st rules.RemediationStep) bool {
	if st.Purpose.Looks() || st.Recipe != "" || !onlyRestarts.MatchString(st.Command) {
		return false
	}
	if st.If != nil && len(st.If.Platform) > 0 {
		return false
	}
	return editsFile.MatchString(st.Do) && !editsElsewhere.MatchString(st.Do)
}

func TestContainerPlan_SaysOnceWhereAnEditLasts(t *testing.T) {
	t.Parallel()
	for action, phrases := range map[string]map[string]string{
		"@change-config":   {"docker": "on its volume", "kubernetes": "helm upgrade"},
		"@change-file":     {"docker": "mounted from the host", "kubernetes": "Secret"},
		"@change-unit":     {"docker": "Compose file", "kubernetes": "helm upgrade"},
		"@change-resolver": {"docker": "extra_hosts", "kubernetes": "cluster's DNS"},
	} {
		written := []rules.RemediationStep{{Do: "Edit one.", Command: action}, {Do: "Edit another.", Command: action}}
		for _, typ := range []string{"docker", "kubernetes", "package", "windows"} {
			steps := containerPlan(t, typ, written)
			if len(steps) != 2 || steps[0].Command != "" || steps[1].Do != written[1].Do {
				t.Fatalf("%s, %s:\n%s", action, typ, zlogtest.StepsText(steps))
			}

			phrase := phrases[typ]
			isUnchanged := steps[0].Do == written[0].Do
			if isUnchanged != (phrase == "") || !zlogtest.Matches(phrase, steps[0].Do) {
				t.Errorf("%s, %s: %s", action, typ, steps[0].Do)
			}
		}
	}
}
