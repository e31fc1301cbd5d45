package pack

import (
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/data/diagnosis"
	"zlog/rules"
	"zlog/rules/fill"
)

const plainValue = "zvaluez"

func plainValues(string) string { return plainValue }

// noneSet is a lookup function in which no variable has a value.
func noneSet(string) string { return "" }

// packCommand is a command from the pack, with the step that it belongs to.
type packCommand struct {
	ruleID        string
	readOnly      bool // it must not change anything
	fromSignature bool // it belongs to a signature or reason, not to a diagnosis
	command       string
	step          diagnosis.Step
}

// stepList is the steps of one rule, reason or recipe, as written.
type stepList struct {
	id            string
	steps         []rules.RemediationStep
	fromSignature bool // it belongs to a signature or reason, not to a diagnosis or recipe
	recipe        bool
}

// packStepLists returns every list of steps in the pack.
func packStepLists(pack *rules.Set) []stepList {
	var out []stepList
	for _, d := range pack.Diagnoses {
		out = append(out, stepList{id: d.ID, steps: d.Remedy.Get()}, stepList{id: d.ID, steps: d.AfterRecovery.Get()})
	}
	for _, s := range pack.Signatures {
		out = append(out, stepList{id: s.ID, steps: s.Steps.Get(), fromSignature: true})
	}
	for _, r := range pack.Reasons() {
		out = append(out, stepList{id: r.ID, steps: r.Steps.Get(), fromSignature: true})
	}
	for _, f := range pack.FaultTexts() {
		out = append(out, stepList{id: f.ID, steps: f.Steps.Get(), fromSignature: true})
		if steps := f.ResolvedSteps.Get(); len(steps) > 0 {
			out = append(out, stepList{id: f.ID, steps: steps, fromSignature: true})
		}
	}
	for _, r := range pack.Recipes() {
		out = append(out, stepList{id: r.ID, steps: r.Steps.Get(), recipe: true})
	}
	return out
}

// expand returns the steps with their recipes expanded. A recipe gets no arguments, as in "zlog rules show".
func (l stepList) expand(pack *rules.Set, value fill.ValueFunc) []diagnosis.Step {
	if l.recipe {
		return pack.Steps([]rules.RemediationStep{{Recipe: l.id}}, value, rules.LineContext{})
	}
	return pack.Steps(l.steps, value, rules.LineContext{})
}

// packCommands returns every command in the pack, with placeholders filled in by value.
func packCommands(t *testing.T, pack *rules.Set, value fill.ValueFunc) []packCommand {
	t.Helper()
	var out []packCommand
	for _, l := range packStepLists(pack) {
		for _, st := range l.expand(pack, value) {
			out = append(out, packCommand{ruleID: l.id, command: st.Command, step: st, fromSignature: l.fromSignature})
		}
	}
	for _, d := range pack.Diagnoses {
		for _, c := range d.Confirm.Get() {
			command := fill.Command(c.Command, value)
			out = append(out, packCommand{ruleID: d.ID + ": confirm", readOnly: true, command: pack.DefaultCommand(command), step: diagnosis.Step{Script: command}})
		}
	}
	if len(out) < 200 {
		t.Fatalf("only %d steps", len(out))
	}
	return out
}

var (
	plainCommandsOnce, unsetCommandsOnce     sync.Once
	cachedPlainCommands, cachedUnsetCommands []packCommand
)

// plainCommands returns the commands of the built-in pack with plainValues. Callers must not modify them.
func plainCommands(t *testing.T) []packCommand {
	t.Helper()
	plainCommandsOnce.Do(func() { cachedPlainCommands = packCommands(t, zlogtest.Rules(t), plainValues) })
	return cachedPlainCommands
}

// unsetCommands is like plainCommands, with no value for any placeholder.
func unsetCommands(t *testing.T) []packCommand {
	t.Helper()
	unsetCommandsOnce.Do(func() { cachedUnsetCommands = packCommands(t, zlogtest.Rules(t), noneSet) })
	return cachedUnsetCommands
}

// A command whose required variable is unset must fail without doing anything.
func TestPackCommands_UnsetVariableRunsNothing(t *testing.T) {
	t.Parallel()
	for _, c := range unsetCommands(t) {
		if !strings.Contains(c.command, ":?") {
			continue
		}
		for _, call := range zlogtest.ShellCalls(t, c.command, noneSet) {
			// the other stages of a pipeline may run, but get no input
			if isMutating(call) || !strings.Contains(c.command, "|") {
				t.Errorf("%s: %s calls %q", c.ruleID, c.command, call)
			}
		}
		if !fill.VariableCheck().MatchString(c.command) || strings.Contains(c.command, "zlog ") {
			continue
		}
		if shown := rules.LayOutCommand(c.command); slices.ContainsFunc(zlogtest.ShellCalls(t, shown, noneSet), isMutating) {
			t.Errorf("%s: %s changes something", c.ruleID, shown)
		}
	}
}

// literalCapitals matches uppercase words that are not placeholders.
var literalCapitals = regexp.MustCompile(`DB_DIR/save-RAFT_INDEX\.db|\b(ADVERTISED|DEBUG|DER|DNS|INPUT|KUBECONFIG|MIGRATED|NET_ADMIN|NF-INTERCEPT|OFF|POST|PRIVATE KEY|ZITI_[A-Z_]+)\b`)

var barePlaceholder = regexp.MustCompile(`<[^>"]*>|\b[A-Z][A-Z_]{2,}\b`)

func TestPackCommands_HaveNoBarePlaceholders(t *testing.T) {
	t.Parallel()
	for _, c := range plainCommands(t) {
		for _, call := range zlogtest.ShellCalls(t, c.command, zlogtest.AllSet) {
			for _, arg := range call {
				if b := barePlaceholder.FindString(literalCapitals.ReplaceAllString(arg, "")); b != "" {
					t.Errorf("%s: %s: %q would be passed literally; write \"${%s:?}\"", c.ruleID, c.command, b, strings.Trim(b, "<>"))
				}
			}
		}
	}
}

// A step that changes something locally must name its host. A step that can lose data or cause an outage must have a warning.
func TestPackCommands_HaveHostAndWarning(t *testing.T) {
	t.Parallel()
	for _, c := range plainCommands(t) {
		for _, call := range zlogtest.ShellCalls(t, c.command, zlogtest.AllSet) {
			if c.readOnly && isMutating(call) {
				t.Errorf("%s: %s is a verification step, but changes something", c.ruleID, c.command)
			}
			if isMutating(call) && !hasCommandPrefix(call, clientPrefixes) && c.step.Machine == "" {
				t.Errorf("%s: %s changes something, but the step names no host", c.ruleID, c.command)
			}
			if isDestructive(call) && c.step.Danger == "" {
				t.Errorf("%s: %s is destructive, but the step has no warning", c.ruleID, c.command)
			}
		}
	}
}

// clientPrefixes are the prefixes of commands that work on any host, because they only use a remote API.
var clientPrefixes = []string{
	"curl", "helm", "kubectl", "ziti edge", "ziti fabric", "ziti ops cluster", "ziti ops verify",
	"ziti " + plainValue, // the user's own command, run again
}

// Prefixes of commands that only read, and of commands that can lose data or cause an outage.
// "zlog set" is zlog on a path from allSet.
var (
	readOnlyPrefixes = []string{"base64", "bbolt check", "curl -sSk -m 10 https", "curl -sSki", "cut", "df", "diff", "dmesg", "findmnt", "fuser", "getent", "grep", "head", "iostat", "journalctl", "jq", "id", "last", "ldd", "ls", "namei", "nc -vz",
		"openssl", "pgrep", "printf", "python3 -c import sys,yaml; yaml.safe_load", "sh -c", "sleep", "ss", "systemctl cat", "systemctl is-active", "timeout 10 openssl", "systemctl show", "systemctl status", "tail", "timedatectl", "tr",
		"route print", "ziti-edge-tunnel dump", "ziti-edge-tunnel tunnel_status", "ziti agent cluster list", "ziti agent stack", "ziti edge list", "ziti edge login", "ziti edge policy-advisor",
		"ziti edge show", "ziti fabric db check-integrity-status", "ziti fabric inspect", "ziti fabric list", "ziti fabric stream", "ziti fabric validate", "ziti --version", "ziti version", "zlog --after", "zlog -o", "zlog --verbose", "zlog compare", "zlog logs/", "zlog new-logs/", "zlog dial", "zlog search", "zlog timeline", "zlog explain", "zlog rules show", "zlog set", ":", "true"}
	destructivePrefixes = []string{"docker volume rm", "kubectl delete", "mv", "rm", "systemctl disable", "systemctl restart", "systemctl stop", "timedatectl set-ntp", "truncate", "ziti agent cluster init",
		"ziti agent cluster remove", "ziti agent cluster restore-from-db", "ziti agent cluster transfer-leadership", "ziti agent controller init",
		"ziti edge delete", "ziti edge re-enroll", "ziti fabric delete", "ziti ops cluster recover", "ziti router enroll"}
)

func isMutating(call []string) bool {
	return !hasCommandPrefix(call, readOnlyPrefixes) || hasCommandPrefix(call, destructivePrefixes)
}

func isDestructive(call []string) bool { return hasCommandPrefix(call, destructivePrefixes) }

// hasCommandPrefix reports whether a call, without any leading sudo, starts with one of the prefixes.
func hasCommandPrefix(call, prefixes []string) bool {
	if call[0] == "sudo" {
		call = call[1:]
		if len(call) > 1 && call[0] == "-u" {
			call = call[2:]
		}
	}
	text := strings.Join(call, " ") + " "
	return slices.ContainsFunc(prefixes, func(w string) bool {
		return strings.HasPrefix(text, w+" ") || strings.HasPrefix(text, w) && strings.HasSuffix(w, "load")
	})
}

// When a controller is down or unreachable, ziti commands do not work, so a remedy must not start with one.
func TestPackCommands_FirstStepNeedsNoController(t *testing.T) {
	t.Parallel()
	down := []string{"asymmetric-network-partition", "database-corrupt", "database-locked", "database-too-new", "disk-full", "join-unreachable",
		"network-partition", "quorum-loss", "storage-unwritable",
		"advertise-address-unresolvable", "config-file-missing", "config-malformed", "config-missing-advertise-address",
		"config-wrong-section", "controller-panic", "identity-file-missing", "identity-key-mismatch", "killed-without-trace",
		"port-in-use", "process-aborted", "restart-loop", "start-certificate-not-valid"}
	pack := zlogtest.Rules(t)
	for _, id := range down {
		d := pack.Diagnosis(id)
		if d == nil {
			t.Fatalf("no diagnosis %s", id)
		}
		steps := pack.Steps(d.Remedy.Get(), plainValues, rules.LineContext{})
		first := slices.IndexFunc(steps, func(s diagnosis.Step) bool { return s.Command != "" })
		if first >= 0 && zlogtest.Matches(`^(sudo )?ziti `, steps[first].Command) {
			t.Errorf("%s begins with %s", id, steps[first].Command)
		}
	}
}

// TestShellCalls checks that the helpers in this file detect dangerous commands.
func TestShellCalls(t *testing.T) {
	t.Parallel()
	for command, want := range map[string][]string{
		`sudo mkdir old && sudo mv "${DATADIR:?the folder}" old/`: {"sudo mkdir old"}, // mkdir would still run
		`sudo mv "${DATADIR:?the folder}" old/; sudo rm -r old`:   nil,
		`sudo -u ziti sh -c 'rm "$1"' sh file`:                    {"rm file", "sudo -u ziti sh -c rm \"$1\" sh file"},
		`echo $(reboot) > /etc/passwd`:                            {"echo", "reboot"},
	} {
		var got []string
		for _, call := range zlogtest.ShellCalls(t, command, noneSet) {
			got = append(got, strings.Join(call, " "))
			if !isMutating(call) && call[0] != "sudo" {
				t.Errorf("%q is not classified as mutating", call)
			}
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s calls %q", command, got)
		}
	}
	for _, call := range []string{"sudo mv a b", "rm a", "ziti agent cluster remove ctrl2", "ziti edge re-enroll edge-router r", "sudo systemctl disable --now ziti-controller"} {
		if !isDestructive(strings.Fields(call)) {
			t.Errorf("%s is not classified as destructive", call)
		}
	}
	for _, call := range []string{"sudo ls -l", "ziti agent cluster list", "timedatectl", "systemctl status ziti-controller"} {
		if isMutating(strings.Fields(call)) {
			t.Errorf("%s is not classified as read-only", call)
		}
	}
}
