package tui

import "zlog/internal/data/diagnosis"

// shellCommand is a command from a finding that the user can copy.
type shellCommand struct {
	text     string
	paste    string // text, preceded by comments about the host, versions and risk
	danger   string
	readOnly bool // a confirmation command, which changes nothing
}

// defaultCommandIndex returns the command to copy if none is selected: the first remediation without a warning, or else
// the first read-only command.
func defaultCommandIndex(all []shellCommand) int {
	for i, o := range all {
		if o.danger == "" && !o.readOnly {
			return i
		}
	}
	for i, o := range all {
		if o.readOnly {
			return i
		}
	}
	return 0
}

// shellCommands returns the remediation commands of d, followed by its confirmation commands.
func shellCommands(d *diagnosis.Diagnosis) []shellCommand {
	var out []shellCommand
	if d == nil {
		return nil
	}
	for _, s := range d.Remediation {
		if s.Command != "" {
			out = append(out, shellCommand{text: s.Command, paste: s.Paste(), danger: s.Danger})
		}
	}
	for _, c := range d.Confirm {
		out = append(out, shellCommand{text: c.Command, paste: c.Command, readOnly: true})
	}
	return out
}
