package tui

import "zlog/internal/diagnosis"

// offer is a command that can be copied.
type offer struct {
	text   string
	paste  string // what is copied: text, and above it where, for which releases and how dangerous
	danger string
	safe   bool // a confirm step: it only reads
}

// choose gives the command that is copied if none was selected: the first whose step is not dangerous, else the first
// that only reads.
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

// offers lists a finding's commands, those to do before those to make sure.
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
