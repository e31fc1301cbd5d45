// Package plan gives each described finding its steps. One rule owns a plan (owner.go), and package rules expands its
// steps. The edits listed in this file then fit them to the incident. private.go has the values that a
// command fills in afterward.
package plan

import (
	"zlog/internal/data/diagnosis"
	"zlog/internal/input/evidence"
	"zlog/internal/model/history"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// A depth says which of the edits a plan goes through. Each depth includes the earlier ones.
type depth int

const (
	gathered depth = iota // the steps as the rules give them
	pasted                // fit to be shown for a message that is not even a candidate
	readable              // fit to be shown for a candidate that is no finding
	complete              // fitted to the incident and the cluster
)

// An edit is one pass over a plan.
type edit struct {
	apply func(*draft)
	from  depth
}

// edits make a plan. Each is applied to all findings before the next.
var edits = []edit{
	{(*draft).takeStepsOfOwner, gathered},

	// Choose and order the steps.
	{(*draft).startAfterBug, complete},
	{(*draft).notePrevention, complete},
	{(*draft).selectForResolved, complete},
	{(*draft).startExitedRouter, complete},
	{(*draft).orderForOngoing, complete},
	{(*draft).offerRollback, complete},
	{(*draft).continueRepair, complete},
	{(*draft).referToBranches, pasted},
	{(*draft).fitMembers, complete},
	{(*draft).fitUpgrades, pasted},
	{(*draft).leaveRetiredStopped, complete},
	{(*draft).warnOfRetired, complete},
	{(*draft).guardHazards, pasted},
	{(*draft).checkUnknownStatus, complete},
	{(*draft).summarizeRemedy, complete},

	// Write their commands and hosts. Adapting needs the roles that nameHosts replaces.
	{(*draft).adaptToInstallations, pasted},
	{(*draft).separateHostVariables, pasted},
	{(*draft).simplifyCommands, pasted},
	{(*draft).fillPastedPod, readable},
	{(*draft).nameHosts, pasted},

	// Finish the plan. Only now do equal steps look the same.
	{(*draft).restoreConsequences, complete},
	{(*draft).restoreOnce, complete},
	{(*draft).resumeOperations, complete},
	{(*draft).restoreLeaderFirst, complete},
	{(*draft).putConfirmationFirst, complete},
	{(*draft).deferDestructiveSteps, readable},
	{(*draft).useUnitStates, complete},
	{(*draft).settleChoices, pasted},
	{(*draft).warnInShortRecipes, pasted},
	{(*draft).includeProcedures, pasted},
	{(*draft).completePointers, pasted},
	{(*draft).hideNeedlessChecks, readable},
	{(*draft).useOtherTools, pasted},
}

// editsOfParts are the edits that write the commands of a procedure which a step refers to.
var editsOfParts = []func(*draft){
	(*draft).fitUpgrades, (*draft).guardHazards, (*draft).adaptToInstallations, (*draft).separateHostVariables,
	(*draft).simplifyCommands, (*draft).settleChoices,
}

// A Planner holds what the plans of one result have in common.
type Planner struct {
	set     *rules.Set
	nodes   []diagnosis.Node // of all clusters
	adapter *stepAdapter

	givenVersion string // of the controllers and routers, if the user has said

	// Only complete plans need these.
	history  *history.History
	evidence *evidence.Report         // may be nil
	wasReset map[*finding.Linked]bool // the findings that the reset of a member has resolved
}

// A draft is a finding whose plan is being made.
type draft struct {
	*Planner
	finding.Described

	depth depth
	all   []*draft // the findings that are planned together, including this one

	guarded  diagnosis.CommandKind // for the parts of a step, the hazards that earlier steps have guarded
	bugSince string                // the first version with the OpenZiti bug that the plan fixes, if that is known
}

// New returns the Planner for some ranked findings. It adds to the nodes of r how each is installed, which package
// describe needs too. whole holds the logs of all clusters, and files may be nil.
func New(r *diagnosis.Result, whole *finding.Scope, found []*finding.Linked, files *evidence.Report) *Planner {
	return &Planner{
		set: whole.Rules, nodes: r.Nodes, adapter: detectInstallations(found, r, whole, files),
		givenVersion: whole.GivenVersion, history: whole.History, evidence: files, wasReset: map[*finding.Linked]bool{},
	}
}

// Findings returns the findings with their complete plans.
func (p *Planner) Findings(found []finding.Described) []diagnosis.Diagnosis {
	return p.run(complete, found...)
}

// Alone plans a candidate that is not among the findings.
func (p *Planner) Alone(c finding.Described) diagnosis.Diagnosis { return p.run(readable, c)[0] }

// Unedited returns a candidate with the steps that its rules give.
func Unedited(c finding.Described) diagnosis.Diagnosis {
	p := Planner{set: c.Finding.Scope.Rules}
	return p.run(gathered, c)[0]
}

// Message adds the steps to a pasted message. It is not even a candidate, so only the edits that need none apply.
// meaning is nil if the text fits several rules.
func Message(
	set *rules.Set, described diagnosis.Diagnosis, meaning *rules.Meaning, given rules.GivenInstallations,
	version string,
) diagnosis.Diagnosis {
	p := &Planner{set: set, adapter: newStepAdapter(set, given), givenVersion: version}
	d := draft{Planner: p, Described: finding.Described{Diagnosis: described}, depth: pasted}
	if meaning == nil {
		d.replace([]diagnosis.Step{{Do: "Paste the whole line for an exact answer."}})
		return d.Diagnosis
	}

	d.replace(stepsOrRemedy(meaning.Steps, meaning.Remedy))
	applyEdits([]*draft{&d}, pasted, pasted)
	return d.Diagnosis
}

func (p *Planner) run(to depth, found ...finding.Described) []diagnosis.Diagnosis {
	drafts := make([]*draft, len(found))
	for i := range found {
		drafts[i] = &draft{Planner: p, Described: found[i], depth: to, all: drafts}
	}
	applyEdits(drafts, gathered, to)

	out := make([]diagnosis.Diagnosis, len(drafts))
	for i, d := range drafts {
		out[i] = d.Diagnosis
	}
	return out
}

// applyEdits applies the edits whose depth lies between two others.
func applyEdits(drafts []*draft, from, to depth) {
	for _, edit := range edits {
		if edit.from < from || edit.from > to {
			continue
		}
		for _, d := range drafts {
			edit.apply(d)
		}
	}
}
