package evidence

import (
	"maps"
	"slices"

	"zlog/internal/data/diagnosis"
)

// Reason says why a file or a check was skipped. It is the ID of the recipe in pack/evidence that has the wording.
type Reason = diagnosis.SkipReason

// The reasons.
const (
	NotRecognized       Reason = "skipped-file-not-recognized"
	EmptyFile           Reason = "skipped-file-empty"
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
	CommandMissing      Reason = "skipped-output-lacks-command"
	ToolOutputUnread    Reason = "skipped-output-of-other-tool"
	StatusOnly          Reason = "skipped-status-only"
	ListedNotHealthy    Reason = "skipped-listed-not-healthy"
	NotListed           Reason = "skipped-program-not-listed"
	ListingUnread       Reason = "skipped-listing-not-read"
	PlainJSON           Reason = "skipped-json-of-any-program"
	ListWithoutVoters   Reason = "skipped-member-list-without-voters"
	IdentityMayBeUnused Reason = "skipped-identity-may-be-unused"
	NotValidated        Reason = "skipped-terminator-not-validated"
	NothingChecked      Reason = "skipped-nothing-to-check"
)

// MayHideProblem reports whether a file that was provided could show a problem that the checks did not find. The other
// reasons concern files that are not in use or were not provided.
func MayHideProblem(r Reason) bool {
	return slices.Contains([]Reason{
		NotRecognized, LeftOut, UnknownForm, InsideLog, ListOriginUnknown, ListIncomplete, NoIdentities, SessionUnknown,
		NoTerminators, LinkDown, NotValidated, NothingChecked, ListedNotHealthy, NotListed, ListingUnread, PlainJSON,
		ListWithoutVoters, ToolOutputUnread, EmptyFile,
	}, r)
}

// Skip is a file that was not used, or for which a check could not run.
type Skip struct {
	Source string
	Reason Reason
}

func (r *Report) skip(source string, reason Reason, subjects ...string) {
	skip := Skip{source, reason}
	r.Skipped = append(r.Skipped, skip)
	if r.Subjects == nil {
		r.Subjects = map[Skip][]string{}
	}
	r.Subjects[skip] = append(r.Subjects[skip], subjects...)
}

// SkipUnproven notes the output that does not show whose rows it has, or that it has them all. That matters only if a
// cause stays open.
func (r *Report) SkipUnproven() {
	sources := map[string]bool{}
	for _, l := range r.set.listings.Rows {
		sources[l.Source] = sources[l.Source] || l.Scope == scopeUnstated
	}
	for _, c := range r.set.serviceConfigs {
		sources[c.Source] = sources[c.Source] || c.Service == ""
	}
	for _, row := range r.set.advice.Rows {
		sources[row.Source] = sources[row.Source] || !row.Asked && !r.State.HasAllAdvice(row.Service)
	}
	for _, source := range slices.Sorted(maps.Keys(sources)) {
		if sources[source] {
			r.skip(source, CommandMissing)
		}
	}
}
