package rules

import (
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/rules/fill"
)

// DocumentationURL is where readers are sent when a procedure cannot be given.
const DocumentationURL = "https://netfoundry.io/docs/openziti"

// Procedure is a recipe expanded for an operator to follow.
type Procedure struct {
	*Recipe
	Installation string           // the ID of its type; "" if unknown
	Setup        []diagnosis.Step // the steps of the nested recipes that are marked once, and then Prepare
	Steps        []diagnosis.Step
	// The steps that change something, but whose command has no form for the installation. If there are any, the
	// procedure cannot be followed.
	Unavailable []diagnosis.Step

	target Target
	set    *Set
}

// AskForBranch returns the step to show in place of a procedure that has steps for several versions or installations.
func (p *Procedure) AskForBranch() diagnosis.Step {
	st := diagnosis.Step{Do: "The steps depend on your deployment."}
	st.PointTo(p.ID)
	p.set.CompletePointer(&st, p.target)
	return st
}

// Target is what a recipe is applied to. Any part may be unknown.
type Target struct {
	Node         string // fills the recipe's {node}
	Version      string
	Installation DetectedInstallation
}

var plainName = textutil.LazyRegexp(`^\w[\w.-]*$`)

// IsPlainName reports whether a node's name is safe in a command without quotes, as that of a Target must be.
func IsPlainName(name string) bool { return plainName().MatchString(name) }

// Procedure expands a recipe for a target. If its version or installation is unknown, the steps for all of them remain.
func (s *Set) Procedure(r *Recipe, target Target) *Procedure {
	version := target.Version
	installation := target.Installation
	var with Terms
	if target.Node != "" {
		with = Terms{{Name: "node", Value: target.Node}}
	}

	applies := func(versions string) bool {
		parsed, _ := ParseVersionRange(versions)
		return parsed.Contains(version)
	}
	at := LineContext{set: s, Version: version, Installation: installation.ID(), isReference: true}
	finish := func(steps []diagnosis.Step) []diagnosis.Step {
		return slices.DeleteFunc(s.prepareUnfilledSteps(steps),
			func(st diagnosis.Step) bool { return !applies(st.Versions) })
	}
	expand := func(id string, skip map[string]bool) []diagnosis.Step {
		fresh := at
		return finish(fresh.expand([]RemediationStep{{Recipe: id, With: with}}, skip))
	}

	included := map[string]bool{}
	steps := expand(r.ID, included)
	callsCluster := func(st diagnosis.Step) bool { return strings.Contains(st.Script, "@cluster ") }
	installation.Clustered = slices.ContainsFunc(steps, callsCluster) || r.Clustered

	p := &Procedure{Recipe: r, Installation: installation.ID(), target: target, set: s}
	setup := map[string]bool{}
	for _, id := range textutil.SortedKeys(included) {
		if id != r.ID && s.recipes[id].Once {
			p.Setup = append(p.Setup, expand(id, setup)...)
		}
	}
	if len(setup) > 0 {
		included = setup
		steps = expand(r.ID, included) // now without the setup
	}
	steps = s.GuardWithoutLogs(steps, 0)

	prepare := at
	for _, st := range prepare.expand(prepare.applicableSteps(r.Prepare), included) {
		with.substituteInStep(&st)
		p.Setup = append(p.Setup, finish([]diagnosis.Step{st})...)
	}

	installation = installation.WithToolFor(steps, version)
	p.Setup = p.adapt(s, p.Setup, version, installation)
	all := slices.Concat(p.Setup, p.adapt(s, steps, version, installation))
	s.separateRecipeVariables(all)
	for i := range all {
		installation.UseOtherToolInStep(&all[i])
	}
	p.Setup, p.Steps = all[:len(p.Setup)], all[len(p.Setup):]

	for i, st := range p.Steps {
		if s.recipes[st.RefersTo] != nil {
			addFlag(&p.Steps[i], VersionFlag, fill.ShellQuote(version))
			addFlag(&p.Steps[i], InstallationFlag, fill.ShellQuote(installation.Name()))
		}
	}
	return p
}

// IsUnavailable reports whether a step changes something, and lost its command when it was adapted to an installation.
func (s *Set) IsUnavailable(original, adapted diagnosis.Step) bool {
	s.SimplifyReadOnly(&original)
	return original.Command != "" && adapted.Command == "" && !original.ReadOnly
}

// adapt returns the steps that an installation needs, with its commands, and records those that are unavailable.
func (p *Procedure) adapt(s *Set, steps []diagnosis.Step, version string, in DetectedInstallation) []diagnosis.Step {
	var out []diagnosis.Step
	for _, st := range steps {
		if version != "" {
			st.Versions = ""
		}
		adapted, needed := in.AdaptStep(st, version)
		if !needed {
			continue
		}

		if s.IsUnavailable(st, adapted) {
			p.Unavailable = append(p.Unavailable, adapted)
		}
		if aside := in.asideFor(st); aside != "" {
			adapted.Do = textutil.AppendSentence(adapted.Do, aside)
		}
		out = append(out, adapted)
	}
	return out
}
