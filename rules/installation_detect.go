package rules

import (
	"slices"

	"zlog/internal/data/diagnosis"
)

// usual returns an installation of a type, with the type's usual tool.
func (d *InstallationDetector) usual(typ *InstallationType) DetectedInstallation {
	return DetectedInstallation{detector: d, typ: typ, tool: typ.Tool}
}

// ByWrapper detects an installation from a log's wrapper and the name that the wrapper uses for the program.
func (d *InstallationDetector) ByWrapper(wrapper, label string) DetectedInstallation {
	for i := range d.config.Types {
		in := &d.config.Types[i]
		for _, w := range in.Wrappers {
			if w.Name == wrapper && (label != "" || !slices.Contains(in.Labeled, wrapper)) {
				return DetectedInstallation{detector: d, typ: in, tool: w.Value, label: label}
			}
		}
	}
	return DetectedInstallation{}
}

// ByEnvelope returns the installations whose logs can have an envelope, the likeliest first.
func (d *InstallationDetector) ByEnvelope(envelope diagnosis.Envelope) []DetectedInstallation {
	var possible []DetectedInstallation
	for i := range d.config.Types {
		if in := &d.config.Types[i]; slices.Contains(in.Envelopes, envelope) {
			possible = append(possible, d.usual(in))
		}
	}
	return possible
}

// ByText detects an installation from the lines of one node. The first sign decides, unless a later one is of a type
// that explains both: a pod runs Docker's image, whose entrypoint prints hints about the package.
func (d *InstallationDetector) ByText(texts ...string) DetectedInstallation {
	var found DetectedInstallation
	for _, text := range texts {
		for i := range d.config.Types {
			in := d.usual(&d.config.Types[i])
			mayDecide := found.typ == nil || in.borrowsFrom(found)
			if mayDecide && d.matches(in.typ.Pattern, text) {
				found = in
			}
		}
	}
	return found
}

// ByLookup detects an installation from the first DNS lookup in some lines that no other node may have made.
func (d *InstallationDetector) ByLookup(texts ...string) DetectedInstallation {
	return d.firstMatch(texts, func(in *InstallationType, text string) bool {
		return d.matches(in.Lookups, text) && !d.matches(d.config.Relayed, text)
	})
}

// ByCertificate detects the installation of the controllers from the names in a certificate that some line quotes.
func (d *InstallationDetector) ByCertificate(texts ...string) DetectedInstallation {
	return d.firstMatch(texts, func(in *InstallationType, text string) bool { return d.matches(in.Certificates, text) })
}

// ByHostname detects the installation of a node from the name at which others dial it.
func (d *InstallationDetector) ByHostname(name string) DetectedInstallation {
	isNamedSo := func(in *InstallationType, text string) bool { return d.matches(in.Hostnames, text) }
	return d.firstMatch([]string{name}, isNamedSo)
}

func (d *InstallationDetector) firstMatch(
	texts []string, shows func(*InstallationType, string) bool,
) DetectedInstallation {
	for _, text := range texts {
		for i := range d.config.Types {
			if in := &d.config.Types[i]; shows(in, text) {
				return d.usual(in)
			}
		}
	}
	return DetectedInstallation{}
}

// CanLookLike reports whether the logs of i can have the wrapper from which other was detected, as with Docker's
// journald driver. An orchestrator prints only the logs of its own containers.
func (i DetectedInstallation) CanLookLike(other DetectedInstallation) bool {
	if !i.borrowsFrom(other) {
		return false
	}
	orchestrator := other.typ.Orchestrator.Tool
	return orchestrator == "" || other.tool != orchestrator
}

func (i DetectedInstallation) borrowsFrom(other DetectedInstallation) bool {
	return i.typ != nil && other.typ != nil && i.typ.Borrows == other.typ.ID
}
