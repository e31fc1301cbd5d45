package rules

import (
	"slices"

	"go.yaml.in/yaml/v3"

	"zlog/internal/data/event"
)

// A Move records that a released version reported some lines of a rule under another ID. What users wrote for that ID
// still applies to those lines, and only to them.
type Move struct {
	From  string `yaml:"from"`
	To    string `yaml:"to"`
	Texts []Text `yaml:"texts"` // the lines contain one of these; if there are none, all lines of To have moved
}

func (mv *Move) covers(m *event.Match) bool {
	return len(mv.Texts) == 0 ||
		slices.ContainsFunc(mv.Texts, func(t Text) bool { return containsParts(m.Text, t.literalParts(), false) })
}

// LineIDs returns each distinct list of the IDs, current and former, under which the lines of a finding have been
// reported. It returns nil if no lines were ever moved to its rule.
func (s *Set) LineIDs(id string, lines []*event.Match) [][]string {
	moves := s.movesTo(id)
	if len(moves) == 0 {
		return nil
	}
	var lists [][]string
	for _, m := range lines {
		ids := s.AllIDs(id)
		for _, mv := range moves {
			if mv.covers(m) {
				ids = append(ids, mv.From)
			}
		}
		if !slices.ContainsFunc(lists, func(known []string) bool { return slices.Equal(known, ids) }) {
			lists = append(lists, ids)
		}
	}
	return lists
}

func (s *Set) movesTo(id string) []*Move {
	var moves []*Move
	for i := range s.moves {
		if s.moves[i].To == id {
			moves = append(moves, &s.moves[i])
		}
	}
	return moves
}

// SignatureFor returns a signature with the user's overrides for any ID from which all of the lines have moved. Its own
// overrides take precedence. It returns nil if there is no such signature.
func (s *Set) SignatureFor(id string, lines []*event.Match) *Signature {
	sig := s.Signature(id)
	if sig == nil || len(s.overridden) == 0 {
		return sig
	}
	for _, mv := range s.movesTo(id) {
		keys := s.overridden[mv.From]
		if len(keys) == 0 || slices.ContainsFunc(lines, func(m *event.Match) bool { return !mv.covers(m) }) {
			continue
		}
		sig = copyOf(sig)
		for _, key := range keys {
			if !slices.Contains(s.overridden[id], key) {
				sig.inherit(key, s.Signature(mv.From))
			}
		}
	}
	return sig
}

// inherit copies one key from another signature, if it is about how lines are judged or described.
func (sig *Signature) inherit(key string, from *Signature) {
	switch key {
	case "severity":
		sig.Severity = from.Severity
	case "finding":
		sig.Finding = from.Finding
	case "retried":
		sig.Retried = from.Retried
	case "harmless-note", "normal":
		sig.HarmlessNote = from.HarmlessNote
	case "title":
		sig.Title = from.Title
	case "meaning":
		sig.Meaning = from.Meaning
	case "causes":
		sig.Causes = from.Causes
	case "remedy", "steps":
		sig.Remedy, sig.Steps = from.Remedy, from.Steps
	case "references":
		sig.References = from.References
	}
}

// recordOverride notes the keys that a user's file sets for a signature.
func (s *Set) recordOverride(id string, n *yaml.Node) {
	for i := 0; i < len(n.Content); i += 2 {
		s.overridden[id] = append(s.overridden[id], n.Content[i].Value)
	}
}

// applyMoves extends to the moved lines what users wrote about matching: disabled signatures, exceptions, harmless
// conditions, and the steps of their diagnoses.
func (s *Set) applyMoves() {
	for i := range s.moves {
		mv := &s.moves[i]
		from, to := s.Signature(mv.From), s.byID[mv.To]
		if from == nil || to == nil {
			continue
		}
		keys := s.overridden[mv.From]
		disabled := slices.Contains(keys, "enabled") && from.Enabled != nil && !*from.Enabled
		if disabled && !slices.Contains(s.overridden[mv.To], "enabled") {
			to.Unless = slices.Concat(to.Unless, mv.restrict(&Condition{}))
		}
		for _, exception := range from.userUnless {
			to.Unless = slices.Concat(to.Unless, mv.restrict(&exception))
		}
		if slices.Contains(keys, "harmless") && !slices.Contains(s.overridden[mv.To], "harmless") {
			for _, harmless := range from.Harmless {
				for _, when := range mv.restrict(copyOf(harmless.When)) {
					harmless.When = &when
					to.Harmless = append(slices.Clip(to.Harmless), harmless)
				}
			}
		}
		for _, dg := range s.diagByID {
			if !s.builtin[dg.files[0]] {
				mv.extendSteps(dg.ResolvedBy)
				for k := range dg.When {
					mv.extendSteps(dg.When[k].Steps)
				}
			}
		}
	}
}

// restrict returns conditions of which one holds for a line if c does and the line has moved.
func (mv *Move) restrict(c *Condition) []Condition {
	if len(mv.Texts) == 0 {
		return []Condition{*c}
	}
	var all []Condition
	for i := range mv.Texts {
		fields := mv.Texts[i].condition().Fields
		for k := range fields {
			fields[k].Field = "text"
		}
		all = append(all, Condition{Fields: append(fields, c.Fields...)})
	}
	return all
}

// extendSteps makes the steps that look for the former ID find the moved lines too.
func (mv *Move) extendSteps(steps []Step) {
	for i := range steps {
		st := &steps[i]
		for _, ids := range []*[]string{&st.See, &st.Maybe, &st.Absent} {
			if slices.Contains(*ids, mv.From) && !slices.Contains(*ids, mv.To) {
				*ids = append(slices.Clip(*ids), mv.To)
				st.moves = append(st.moves, mv)
			}
		}
	}
}

// Admits reports whether a match of one of the step's signatures counts. Of a signature that the step lists only
// because lines have moved to it, only those lines do.
func (st *Step) Admits(m *event.Match) bool {
	return !slices.ContainsFunc(st.moves, func(mv *Move) bool { return mv.To == m.Signature && !mv.covers(m) })
}
