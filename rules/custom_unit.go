package rules

import (
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/rules/fill"
)

// A customUnit is a systemd unit that runs a process in place of the packaged one. The zero value renames nothing.
type customUnit struct{ name, packaged string }

// WithUnit returns i for a process of some kind that a unit runs. Only a process directly on a Linux host is
// controlled through its unit, and the packaged unit of another kind of process is not taken for its own.
func (i DetectedInstallation) WithUnit(unit string, kind diagnosis.Kind) DetectedInstallation {
	if i.ID() == PackageInstallation && i.detector.set.programOfUnit(unit) == "" && !strings.HasPrefix(unit, "-") {
		i.unit = customUnit{name: unit, packaged: i.detector.set.UnitOf(kind, "")}
	}
	return i
}

// CustomUnit returns the unit that commands control in place of the packaged one, or "".
func (i DetectedInstallation) CustomUnit() string { return i.unit.name }

// systemdCall matches a call of systemctl or journalctl with its arguments.
var systemdCall = textutil.LazyRegexp(`\b(?:systemctl|journalctl) [^;|&)]*`)

// rename makes a command control u, where it names the packaged unit or leaves the unit to the reader. Paths and user
// names stay as they are, since the log does not show those of u.
func (u customUnit) rename(command string) string {
	if u.name == "" {
		return command
	}

	command = fill.SetVariables(command, map[string]string{"UNIT": u.name})
	return systemdCall().ReplaceAllStringFunc(command, func(call string) string {
		words := strings.Split(call, " ")
		for i, word := range words {
			if word != "" && word == u.packaged {
				words[i] = u.name
			}
		}
		return strings.Join(words, " ")
	})
}
