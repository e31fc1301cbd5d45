package rules

import (
	"slices"

	"zlog/internal/data/diagnosis"
)

// Retry describes a failure that is retried, so that a brief episode of it is not a problem.
type Retry struct {
	Limit   Span     `yaml:"limit"`   // the longest episode that is not a problem; default 5m
	Subject []string `yaml:"subject"` // captures that identify what failed, such as a router or a service
	Success []string `yaml:"success"` // signatures that end an episode, besides the operation's own
	Once    bool     `yaml:"once"`    // the line may be logged only once per outage, so silence does not end an episode
	Noise   int      `yaml:"noise"`   // lines per hour that occur in a healthy network
}

// retryDefaults holds the defaults for failures that programs or people retry.
type retryDefaults struct {
	Operations []string            `yaml:"operations,attempts"` // the operations whose signatures get these defaults
	Harmless   []HarmlessCondition `yaml:"harmless"`            // the default for harmless
	Retried    *Retry              `yaml:"retried"`             // the default for retried
	// Operations that run only at a client's or user's request.
	OnDemand []string `yaml:"on-demand"`
	Decisive []string `yaml:"decisive"` // ignored; earlier rule files have it
}

// usesRetryDefaults reports whether the retry defaults apply to sig.
func (s *Set) usesRetryDefaults(sig *Signature) bool {
	hasOwnEnding := len(sig.Harmless) > 0 || sig.Retried != nil || sig.Claim != ""
	return !hasOwnEnding && slices.Contains(s.retryDefaults.Operations, sig.Operation)
}

// RetrySettings returns the settings that say when sig's failure counts as a brief, retried episode. They come from sig
// or its operation, and are nil if neither has any.
func (s *Set) RetrySettings(sig *Signature) *Retry {
	switch {
	case !s.usesRetryDefaults(sig):
		return sig.Retried
	case s.needsRecovery(sig):
		return &untilRecovery
	}
	return s.retryDefaults.Retried
}

// untilRecovery is how an error is retried that only a success or a restart ends.
var untilRecovery = Retry{Once: true}

// needsRecovery reports whether sig names a fault that its rule never calls harmless. Such a fault lasts although it
// may be logged only once, as an exhausted address pool is. A request is different, because the next one tries again.
func (s *Set) needsRecovery(sig *Signature) bool {
	isFault := sig.Severity.Rank() >= diagnosis.Error.Rank() && !sig.Symptom && sig.HarmlessNote == ""
	return isFault && !s.IsOnDemand(sig.Operation)
}

// NeedsLogin reports whether sig is a failure to use the controller's API that a line of the client would end. That
// excludes a failure of one subject, such as a service, which a new process may no longer have.
func (s *Set) NeedsLogin(sig *Signature) bool {
	op := s.Operation(sig.Operation)
	isPerSubject := sig.Retried != nil && len(sig.Retried.Subject) > 0
	return op != nil && op.Layer == diagnosis.APILayer && len(op.Success) > 0 && op.Subject == "" && !isPerSubject
}

// IsOnDemand reports whether an operation runs only at a client's or user's request.
func (s *Set) IsOnDemand(operation string) bool {
	return slices.Contains(s.retryDefaults.OnDemand, operation)
}

func (c *checker) checkRetry(sig *Signature, r *Retry) {
	for _, id := range r.Success {
		if c.set.byID[id] == nil {
			c.fail(sig.pos, sig.ID, "retried: success: unknown signature %q%s", id, didYouMean(id, c.set.byID))
		}
	}

	for _, name := range r.Subject {
		// An override may replace the captures of a built-in signature, which then has no subject.
		if len(sig.files) == 1 && !slices.ContainsFunc(sig.Capture, func(of Capture) bool { return of.Name == name }) {
			c.fail(sig.pos, sig.ID, "retried: subject: the signature does not capture %q", name)
		}
	}

	operation := c.set.operations[sig.Operation]
	inheritsSuccess := operation != nil && (len(operation.Success) > 0 || operation.EveryStart)
	if r.Once && len(r.Success) == 0 && !inheritsSuccess {
		c.fail(sig.pos, sig.ID, "retried: once: nothing can end an episode; list the signatures that do in success")
	}
}
