package rules

import (
	"slices"

	"zlog/internal/base/generic"
	"zlog/internal/base/logic"
	"zlog/internal/data/diagnosis"
)

// InnerError is the value of `recipe` with which a rule places the steps for the error that its line wraps. The step's
// own instruction, if any, is for an error that no reason explains.
const InnerError = "inner-error"

// PlacesInnerError reports whether a rule says where the steps for its inner error go.
func PlacesInnerError(steps []RemediationStep) bool {
	return slices.ContainsFunc(steps, func(st RemediationStep) bool { return st.Recipe == InnerError })
}

// An adviser is the rule that supplies the steps for a line.
type adviser int

const (
	bySignature    adviser = iota
	byReason               // of the inner error
	byUnknownError         // the signature, without the repairs that presume one of its usual causes
)

// A claim is what a signature and the reason of its inner error each know about a line.
type claim struct {
	sig                 *Signature
	steps               []RemediationStep // of sig, as far as the logs do not rule them out
	confirmed, possible []Cause           // of sig
	inner               innerError

	isLocalError           bool // the reason is in the host itself, such as a full disk
	reasonHasSteps         bool
	reasonOnlyInvestigates bool
	reasonNamesCause       bool // it says what is wrong, and not only that a connection failed
}

// chooseAdviser returns the one rule whose steps the reader gets.
func (l *LineContext) chooseAdviser(c claim) adviser {
	if l.set.HasUserSteps(c.sig.ID) || PlacesInnerError(c.steps) {
		return bySignature
	}

	canRepair := slices.ContainsFunc(c.steps, isRepair)
	if canRepair && (l.hasStepForLine(c.steps) || slices.ContainsFunc(c.confirmed, explainsError)) {
		return bySignature
	}

	presumesCause := len(c.possible) > 0 // the steps of a rule without causes presume none
	if c.inner == unknownCause && presumesCause {
		return byUnknownError
	}

	switch {
	case !c.reasonHasSteps:
		return bySignature
	case c.sig.Severity == diagnosis.Info && len(c.confirmed) > 0:
		return bySignature // it expects this error, so the reason has nothing to repair
	case c.sig.Claim == diagnosis.LockedOut && canRepair:
		return bySignature // ending the error does not give the router a valid certificate
	case c.isLocalError && l.set.RetrySettings(c.sig) == nil && slices.ContainsFunc(c.steps, repairsDamage):
		return bySignature // a failed write leaves damage that no retry undoes
	case !canRepair && len(c.steps) > 0 && c.reasonOnlyInvestigates:
		return bySignature // it knows better where to look
	case !canRepair, c.inner == decidingCause, c.inner == knownCause && presumesCause:
		return byReason
	case c.reasonNamesCause && c.sig.Operation != "":
		return byReason
	}
	return bySignature
}

// explainsError reports whether a confirmed cause says more than a reason. For a TLS failure, the reason knows what is
// wrong with the certificate, and the signature does not.
func explainsError(c Cause) bool { return !c.Requires("tls" + stageSuffix) }

// isRepair reports whether a step may end a fault.
func isRepair(st RemediationStep) bool {
	return !st.Purpose.Looks() && st.Purpose != diagnosis.ToPrevent
}

// repairsDamage reports whether a step replaces what a failure has left, such as an enrollment or a data directory.
func repairsDamage(st RemediationStep) bool { return st.Risky && (st.Recipe != "" || st.Impact != "") }

// advise gives m, which has the causes and the steps of its reason, those that the reader gets.
func (l *LineContext) advise(m *Meaning, c claim) {
	var forConfirmed int
	c.steps, forConfirmed = l.selectSteps(l.withOwnUnit(l.offered(c.sig.Steps.Get())), lineAdvice)
	c.reasonHasSteps = len(m.Steps) > 0
	c.isLocalError = m.Reason != nil && m.Reason.Owner == "self"
	c.reasonOnlyInvestigates = generic.Every(m.Steps,
		func(st diagnosis.Step) bool { return st.Purpose == diagnosis.ToInvestigate })
	if len(c.confirmed) == 0 {
		c.inner = l.judgeInnerError(c.sig, m.Reason)
	}

	m.Causes = slices.Concat(c.confirmed, m.Causes, l.causesLeft(c))
	switch l.chooseAdviser(c) {
	case byReason:
		m.Steps = HandOver(l.fillFromLine(c.steps, l.value), m.Steps)
	case byUnknownError:
		m.Steps = l.adviseOnUnknownError(c.steps)
	default:
		m.RepairsConfirmedCause = len(c.confirmed) > 0 && slices.ContainsFunc(c.steps, isRepair)
		own, others := c.steps[:forConfirmed], c.steps[forConfirmed:]
		if len(c.confirmed) > 0 && slices.ContainsFunc(own, l.set.acts) {
			c.steps = slices.Concat(own, generic.Filter(others, l.outlivesOtherCauses))
		}
		if len(l.InnerSteps) == 0 { // the rule of a wrapped failure knows more than its reason
			l.InnerSteps = m.Steps
		}
		m.Steps = l.fillFromLine(c.steps, l.value)
	}
}

// outlivesOtherCauses reports whether a step is still needed once a confirmed cause has its repair.
func (l *LineContext) outlivesOtherCauses(st RemediationStep) bool {
	truth, _ := l.judgeAll(st.For, &st)
	return truth == logic.Yes || st.isFor(AnyCause) || st.Purpose == diagnosis.ToConfirm
}

// causesLeft returns the unconfirmed causes of the signature that the inner error leaves possible.
func (l *LineContext) causesLeft(c claim) []Cause {
	switch hasStep := l.hasStepForLine(c.steps); {
	case hasStep && c.inner == unknownCause:
		return l.suggestedCauses(c.sig)
	case hasStep, c.inner == foreseen, c.inner == knownCause && !c.reasonHasSteps:
		return c.possible
	}
	return nil
}

// HandOver returns the steps of the rule that takes a plan over. If they lack one, it keeps the former restore, the
// start that applies any repair, the recipe that repeats the failed operation, and the confirmation.
func HandOver(former, steps []diagnosis.Step) []diagnosis.Step {
	lacking := func(serves func(diagnosis.Step) bool) []diagnosis.Step {
		if slices.ContainsFunc(steps, serves) {
			return nil
		}
		return generic.Filter(former, func(st diagnosis.Step) bool { return serves(st) && st.Case == "" })
	}

	restores := func(st diagnosis.Step) bool { return st.Purpose == diagnosis.ToRestore }
	confirms := func(st diagnosis.Step) bool { return st.Purpose == diagnosis.ToConfirm }
	applies := func(st diagnosis.Step) bool { return st.AppliesRepair }
	resumes := func(st diagnosis.Step) bool { return st.Resumes && st.Recipe != nil && !confirms(st) }
	return slices.Concat(lacking(restores), steps, lacking(applies), lacking(resumes), lacking(confirms))
}

// placeInnerSteps puts the steps for the inner error where the rule asks for them. The rule confirms the whole repair.
func (l *LineContext) placeInnerSteps(steps []diagnosis.Step) (out []diagnosis.Step) {
	inner := generic.Filter(l.InnerSteps, func(st diagnosis.Step) bool { return st.Purpose != diagnosis.ToConfirm })
	for _, st := range steps {
		switch {
		case st.ForInnerError && len(inner) > 0:
			out = append(out, inner...)
		case st.Do != "":
			out = append(out, st)
		}
	}
	return out
}
