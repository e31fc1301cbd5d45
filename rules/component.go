package rules

import (
	"cmp"

	"zlog/internal/base/fastre"
	"zlog/internal/data/diagnosis"
)

// componentNouns maps programs and node kinds to the noun that names them.
var componentNouns = map[string]string{
	"controller": "controller", "router": "router", "tunneler": "tunneler", "tunnel": "tunneler",
	"edge-tunnel": "tunneler", "desktop-win": "tunneler", "zrok": "zrok process", "sdk": "SDK application",
	"sdk-c": "SDK client", "client": "client", "cli": "ziti command",
}

// ComponentNoun returns the noun for whatever logged a line, or "" if that is unknown. It goes by the node's kind, the
// line's text and the line's program.
func (s *Set) ComponentNoun(kind diagnosis.Kind, program, text string) string {
	noun := componentNouns[string(kind)]
	if noun != "" && kind != diagnosis.Client { // the program is more specific than this kind
		return noun
	}
	return cmp.Or(componentNouns[s.ProgramIn(text)], componentNouns[program], noun)
}

// ProgramIn returns the program that a stack trace or a message names, or "" if there is none.
func (s *Set) ProgramIn(text string) string {
	for _, clue := range s.clues.Programs {
		if fastre.Cached(clue.Pattern).Matches(text) {
			return clue.Program
		}
	}
	return ""
}
