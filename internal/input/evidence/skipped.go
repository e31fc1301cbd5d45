package evidence

import (
	"slices"

	"zlog/internal/data/diagnosis"
)

// Reason says why a file or a check was skipped. It is the ID of the recipe in pack/evidence that has the wording.
type Reason = diagnosis.SkipReason

// The reasons.
const (
	NotRecognized       Reason = "skipped-file-not-recognized"
	LeftOut             Reason = "skipped-files-left-out"
	UnknownForm         Reason = "skipped-file-in-unknown-form"
	InsideLog           Reason = "skipped-evidence-inside-log"
	ConfigCopy          Reason = "skipped-configuration-copy"
	UnusedCertificate   Reason = "skipped-unused-certificate"
	CertificatesMissing Reason = "skipped-certificates-missing"
	AddressIsVariable   Reason = "skipped-address-is-variable"
	ListOriginUnknown   Reason = "skipped-member-list-origin-unknown"
	ListFromFollower    Reason = "skipped-member-list-from-follower"
	ListIncomplete      Reason = "skipped-list-incomplete"
	OutputUnused        Reason = "skipped-output-not-used"
	NoTerminators       Reason = "skipped-terminator-list-empty"
	LinkDown            Reason = "skipped-link-down"
	ConfigNeedsLogs     Reason = "skipped-service-config-without-logs"
	RoutersMissing      Reason = "skipped-router-list-missing"
	TerminatorsMissing  Reason = "skipped-terminator-list-missing"
	NoIdentities        Reason = "skipped-status-without-identities"
	SessionUnknown      Reason = "skipped-status-lacks-session"
	PostureUnknown      Reason = "skipped-posture-flags"
)

// MayHideProblem reports whether a file that was provided could show a problem that the checks did not find. The other
// reasons concern files that are not in use or were not provided.
func MayHideProblem(r Reason) bool {
	return slices.Contains([]Reason{
		NotRecognized, LeftOut, UnknownForm, InsideLog, ListOriginUnknown, ListIncomplete, NoIdentities, SessionUnknown,
		NoTerminators, LinkDown,
	}, r)
}

// Skip is a file that was not used, or for which a check could not run.
type Skip struct {
	Source string
	Reason Reason
}

func (r *Report) skip(source string, reason Reason) {
	r.Skipped = append(r.Skipped, Skip{source, reason})
}
