package tui

import "zlog/internal/diagnosis"

// shellCommand is a command from a finding that the user can copy.
type offer struct {
	text   string
	paste  string // text, preceded by comments about the host, versions and risk
	danger string
	safe   bool // a confirmation command, which changes nothing
}

// defaultCommandIndex returns the command to copy if none is selected: the first remediation without a warning, or else
// the first read-only command.
func choose(all []offer) int {
	for i, o := range all {
		if o.danger == "" && !o.safe {
			return i
		}
	}
	for i, o := range all {
		if o.safe {
			return i
		}
	}
	return 0
}

// shellCommands returns the remediation commands of d, followed by its confirmation commands.
func offers(d *diagnosis.Diagnosis) []offer {
	var out []offer
	if d == nil {
		return nil
	}
	for _, s := range d.Remediation {
		if s.Command != "" {
			out = append(out, offer{text: s.Command, paste: s.Paste(), danger: s.Danger})
		}
	}
	for _, c := range d.Confirm {
		out = append(out, offer{text: c.Command, paste: c.Command, safe: true})
	}
	return out
}
