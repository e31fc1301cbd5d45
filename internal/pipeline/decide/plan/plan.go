// Package plan gives each described finding its steps. One rule owns a plan (owner.go), and package rules expands its
// steps. The edits in edits.go then fit them to the incident, and also finish steps that belong to no finding
// (alone.go). private.go has the values that a command fills in afterward.
//
// rules/owner.go chooses between a signature and the reason for its inner error, and owner.go between that and a
// settled cause, a schedule, a trigger, a fault or a bug. rules.HandOver keeps the former owner's restore, start and
// confirmation if the new one lacks them, and the recipe that repeats the failed operation.
//
// Each row of edits.go names its uses, so a new edit is one row. The edits add only general steps, such as a restore,
// an upgrade or a missing confirmation (confirm.go). They decide from what a command does (Step.Calls), and about a
// procedure as a whole, and read the words of a step only to avoid a repetition. Only a recipe that is shown alone is
// finished elsewhere, by rules.Set.Procedure. absence.go makes a finding unconfirmed if its steps discard something and
// it rests on a line's absence from a short or filtered log.
//
// Near the end, parts.go puts a procedure's steps below it, as parts of the same flat list. Read a step's hosts from
// Step.RunOn. Redaction does not know collected paths or the names of pods and containers, so private.go adds them
// last, and only to a result that is not shared.
//
// The package also owns how a node is installed: Node.Installation and Node.Tool (detect_installation.go).
package plan

import (
	"zlog/internal/data/diagnosis"
	"zlog/internal/input/evidence"
	"zlog/internal/model/history"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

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

	use use      // for the parts of a step, that of their plan
	all []*draft // the findings that are planned together, including this one

	guarded  diagnosis.CommandKind // for the parts of a step, the hazards that earlier steps have guarded
	actsOn   diagnosis.Kind        // for the parts of a step, the kind of node that their recipe acts on, if any
	bugSince string                // the first version with the OpenZiti bug that the plan fixes, if that is known

	needsFullLogs bool // only they can confirm the finding; see doubtUncoveredAbsence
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
	return p.run(asFinding, found...)
}

// Alone plans a candidate that is not among the findings.
func (p *Planner) Alone(c finding.Described) diagnosis.Diagnosis { return p.run(asCandidate, c)[0] }

// Unedited returns a candidate with the steps that its rules give.
func Unedited(c finding.Described) diagnosis.Diagnosis {
	p := Planner{set: c.Finding.Scope.Rules}
	return p.run(asUnedited, c)[0]
}

// Message adds the steps to a pasted message. It is not even a candidate, so only the edits that need none apply.
// meaning is nil if the text fits several rules.
func Message(
	set *rules.Set, described diagnosis.Diagnosis, meaning *rules.Meaning, given rules.GivenInstallations,
	version string,
) diagnosis.Diagnosis {
	p := &Planner{set: set, adapter: newStepAdapter(set, given), givenVersion: version}
	d := draft{Planner: p, Diagnosis: described, use: asMessage}
	if meaning == nil {
		d.replace([]diagnosis.Step{{Do: "Paste the whole line for an exact answer."}})
		return d.Diagnosis
	}

	d.replace(stepsOrRemedy(meaning.Steps, meaning.Remedy))
	applyEdits(asMessage, &d)
	return d.Diagnosis
}

func (p *Planner) run(as use, found ...finding.Described) []diagnosis.Diagnosis {
	drafts := make([]*draft, len(found))
	for i := range found {
		drafts[i] = &draft{Planner: p, Described: found[i], use: as, all: drafts}
	}
	applyEdits(as, drafts...)

	out := make([]diagnosis.Diagnosis, len(drafts))
	for i, d := range drafts {
		out[i] = d.Diagnosis
	}
	return out
}
