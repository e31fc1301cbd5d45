package plan

// A use is what a list of steps is shown as. It selects the edits that the steps go through.
type use uint

const (
	asFinding   use = 1 << iota // the complete plan, fitted to the incident and the cluster
	asCandidate                 // the plan of a candidate that is no finding
	asMessage                   // the plan of a pasted message, which is not even a candidate
	asUnedited                  // the steps of a candidate as its rules give them

	// asParts is the procedure below a step of a plan. The plan has decided about it as a whole, and completes it once
	// it is included, so only its commands and hosts are written.
	asParts

	// These have no plan around them, so none is reordered, and a reference to a procedure stays a pointer.
	asExplanation   // the steps of "zlog explain"
	asPreflight     // the steps of a check of "zlog preflight"
	asRule          // a rule's page, which shows the commands as written, but expanded and guarded by package rules
	asInstalledRule // a rule's page for one installation
)

// These are the groups of uses that edits share.
const (
	analyzed = asFinding | asCandidate
	plans    = analyzed | asMessage
	alone    = asExplanation | asPreflight | asInstalledRule
	adapted  = plans | asParts | alone // all whose commands are written for an installation
	pages    = asRule | asInstalledRule
)

// An edit is one pass over a list of steps.
type edit struct {
	apply func(*draft)
	uses  use
}

// edits returns all passes in their order. Only a recipe that is shown alone is finished elsewhere: package rules needs
// it too, so rules.Set.Procedure guards and adapts it.
//
// It is not a variable, because includeProcedures applies the edits to the parts of a step.
func edits() []edit {
	return []edit{
		{(*draft).takeStepsOfOwner, analyzed | asUnedited},

		// Choose and order the steps.
		{(*draft).leaveToOperator, analyzed},
		{(*draft).rerunExitedCommand, asFinding},
		{(*draft).startAfterBug, asFinding},
		{(*draft).notePrevention, asFinding},
		{(*draft).selectForResolved, asFinding},
		{(*draft).startExitedRouter, asFinding},
		{(*draft).orderForOngoing, asFinding},
		{(*draft).offerRollback, asFinding},
		{(*draft).continueRepair, asFinding},
		{(*draft).referToBranches, plans | pages},
		{(*draft).fitMembers, asFinding},
		{(*draft).fitUpgrades, adapted &^ asPreflight}, // it reads the nodes' versions from a finding
		{(*draft).leaveRetiredStopped, asFinding},
		{(*draft).warnOfRetired, asFinding},
		{(*draft).doubtUncoveredAbsence, analyzed},
		{(*draft).guardHazards, adapted},
		{(*draft).checkUnknownStatus, asFinding},
		{(*draft).inspectMissingPod, asFinding},
		{(*draft).searchSuppliedLogs, asFinding},
		{(*draft).summarizeRemedy, asFinding},

		// Write their commands and hosts. Adapting needs the roles that nameHosts replaces.
		{(*draft).adaptToInstallations, adapted},
		{(*draft).separateHostVariables, adapted},
		{(*draft).simplifyCommands, adapted &^ alone},
		{(*draft).simplifyZlogCalls, alone},
		{(*draft).fillPastedPod, analyzed},
		{(*draft).nameUnknownTarget, asParts},
		{(*draft).nameHosts, adapted &^ alone},

		// Finish the plan. Only now do equal steps look the same.
		{(*draft).restoreConsequences, asFinding},
		{(*draft).restoreOnce, asFinding},
		{(*draft).resumeOperations, asFinding},
		{(*draft).restoreLeaderFirst, asFinding},
		{(*draft).putConfirmationFirst, asFinding},
		{(*draft).deferDestructiveSteps, analyzed},
		{(*draft).useUnitStates, asFinding},
		{(*draft).citeListedFiles, asFinding},
		{(*draft).confirmLikelyRepair, analyzed},
		{(*draft).settleChoices, adapted},
		{(*draft).warnInShortRecipes, plans}, // a long recipe has the warning in its heading
		{(*draft).warnInAllRecipes, pages},   // a page gives no recipe a heading
		{(*draft).includeProcedures, plans},
		{(*draft).completePointers, adapted &^ asParts},
		{(*draft).markPackaged, asRule},
		{(*draft).passGivenInstallation, pages},
		{(*draft).hideNeedlessChecks, analyzed},
		{(*draft).useOtherTools, adapted &^ asParts},
		{(*draft).useHostTimes, analyzed},
		{(*draft).addLookups, plans},
		{(*draft).includeLiteralReading, analyzed}, // that plan is complete already
		{(*draft).referToRepeatedScripts, plans},
	}
}

// applyEdits applies the edits of a use. Each is applied to all drafts before the next.
func applyEdits(selected use, drafts ...*draft) {
	for _, edit := range edits() {
		if edit.uses&selected == 0 {
			continue
		}
		for _, d := range drafts {
			edit.apply(d)
		}
	}
}
