package rules

import (
	"cmp"
	"slices"

	"go.yaml.in/yaml/v3"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

// A Move records that a released version reported some lines of a rule under another ID. What users wrote for that ID
// still applies to those lines, and only to them.
type Move struct {
	From  string `yaml:"from"`
	To    string `yaml:"to"`
	Texts []Text `yaml:"texts"` // the lines contain one of these; if there are none, all lines of To have moved
	// Was is set if To now quotes the lines of the signature From as evidence. It is the role that From had: "cause"
	// or "symptom". Filters for a cause select and hide a finding that quotes it; those for a symptom only select it.
	// Texts then apply to the error of the finding.
	Was string `yaml:"was"`
	// Quotes goes with Was. It is the signature that the finding must quote, if From is a diagnosis.
	Quotes string `yaml:"quotes"`
	// Unless goes with Was. A finding that also quotes one of these signatures was not reported as From.
	Unless []string `yaml:"unless"`
	// Members goes with Was. It is what the finding's member table must show, in place of a quote of From.
	Members string `yaml:"members"`
}

// memberTests has a test of the member table for each value of Move.Members.
var memberTests = map[string]func([]diagnosis.Member) bool{
	"away":        anyMember(func(m diagnosis.Member) bool { return m.State.IsAway() }),
	"crashed":     anyMember(func(m diagnosis.Member) bool { return m.State == diagnosis.MemberCrashed }),
	"unreachable": anyMember(func(m diagnosis.Member) bool { return m.State == diagnosis.MemberSilent }),
	"cut-off":     anyMember(isCutOff),
	"all-connected": func(all []diagnosis.Member) bool {
		return generic.Every(all,
			func(m diagnosis.Member) bool { return m.State == diagnosis.MemberRunning && !isCutOff(m) })
	},
}

func isCutOff(m diagnosis.Member) bool { return len(m.UnreachableFrom) > 0 }

func anyMember(test func(diagnosis.Member) bool) func([]diagnosis.Member) bool {
	return func(all []diagnosis.Member) bool { return slices.ContainsFunc(all, test) }
}

// The values of Move.Was.
const (
	wasCause   = "cause"
	wasSymptom = "symptom"
)

// readNode implements nodeReader.
func (mv *Move) readNode(d *decoder, n *yaml.Node) {
	type plain Move
	d.read(n, (*plain)(mv))

	hasConditions := mv.Quotes != "" || mv.Members != "" || len(mv.Unless) > 0
	switch {
	case mv.Was != "" && mv.Was != wasCause && mv.Was != wasSymptom:
		d.fail(n, "move to %q: was must be %s or %s, not %q", mv.To, wasCause, wasSymptom, mv.Was)
	case mv.Was == "" && hasConditions:
		d.fail(n, "move to %q: quotes, members and unless need was", mv.To)
	case mv.Members != "" && memberTests[mv.Members] == nil:
		d.fail(n, "move to %q: members must be %s", mv.To, textutil.Or(textutil.SortedKeys(memberTests)))
	}
}

func (mv *Move) covers(text string) bool {
	return len(mv.Texts) == 0 ||
		slices.ContainsFunc(mv.Texts, func(t Text) bool { return containsParts(text, t.literalParts(), false) })
}

// LineIDs returns each distinct list of the IDs, current and former, under which the lines of a finding have been
// reported. It returns nil if no lines were ever moved to its rule.
func (s *Set) LineIDs(id string, lines []*event.Match) [][]string {
	moves := s.movesTo(id)
	if len(moves) == 0 {
		return nil
	}
	if len(lines) == 0 { // a diagnosis may rest on facts alone
		lines = []*event.Match{{}}
	}

	var lists [][]string
	for _, m := range lines {
		ids := s.AllIDs(id)
		for _, mv := range moves {
			if mv.covers(m.Text) {
				ids = append(ids, mv.From)
			}
		}
		if !slices.ContainsFunc(lists, func(known []string) bool { return slices.Equal(known, ids) }) {
			lists = append(lists, ids)
		}
	}
	return lists
}

// AddQuotedIDs adds to d.LineIDs the signatures that d quotes as evidence, and that a released version reported in its
// place. The evidence shows a line under only one of its signatures, so those of rows that d explains count too.
// So do the rules that d has absorbed, each of which selects d even without a move.
func (s *Set) AddQuotedIDs(d *diagnosis.Diagnosis, rows []diagnosis.Signature) {
	quotes := func(id string) bool {
		return slices.Contains(d.Absorbed, id) ||
			slices.ContainsFunc(d.Evidence, func(e diagnosis.Evidence) bool { return e.Signature == id }) ||
			slices.ContainsFunc(rows, func(r diagnosis.Signature) bool { return r.ID == id && r.ExplainedBy == d.ID })
	}

	former := map[string][]string{} // by Was
	for _, id := range d.Absorbed {
		former[wasSymptom] = append(former[wasSymptom], s.AllIDs(id)...)
	}
	for i := range s.moves {
		mv := &s.moves[i]
		if mv.Was == "" || mv.To != d.ID {
			continue
		}

		holds := quotes(cmp.Or(mv.Quotes, mv.From))
		if test := memberTests[mv.Members]; test != nil {
			// A test of the members needs no quotation, unless the move asks for one.
			hasRequiredQuote := holds || mv.Quotes == ""
			holds = hasRequiredQuote && d.Members != nil && test(d.Members.Members)
		}
		if holds && mv.covers(d.Error) && !slices.ContainsFunc(mv.Unless, quotes) {
			former[mv.Was] = append(former[mv.Was], s.AllIDs(mv.From)...)
		}
	}
	if len(former) == 0 {
		return
	}

	var lists [][]string
	for _, ids := range d.IDLists(s.AllIDs) {
		lists = append(lists, slices.Concat(ids, former[wasCause]))
	}
	if symptoms := former[wasSymptom]; symptoms != nil { // in a list of their own, so that they cannot hide the others
		lists = append(lists, slices.Concat(lists[0], symptoms))
	}
	d.LineIDs = lists
}

// movesTo returns the moves of lines to a rule.
func (s *Set) movesTo(id string) []*Move {
	var moves []*Move
	for i := range s.moves {
		if s.moves[i].To == id && s.moves[i].Was == "" {
			moves = append(moves, &s.moves[i])
		}
	}
	return moves
}

// successorsOf returns the indexes of the signatures to which a text has moved, if a user's copy of an older pack still
// lists it under sig. Only one text wins a line, so the copy would otherwise keep it from them and their diagnoses.
func (s *Set) successorsOf(sig *Signature, text *Text) (indexes []int) {
	if !slices.Contains(s.overridden[sig.ID], "texts") {
		return nil
	}

	isSame := func(t Text) bool { return t.Text == text.Text && t.File == text.File }
	for _, mv := range s.moves {
		if mv.From != sig.ID || mv.Was != "" {
			continue
		}
		i := slices.IndexFunc(s.Signatures, func(to *Signature) bool { return to.ID == mv.To })
		if i >= 0 && slices.ContainsFunc(s.Signatures[i].Texts, isSame) {
			indexes = append(indexes, i)
		}
	}
	return indexes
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
		from := s.Signature(mv.From)
		if len(keys) == 0 || from == nil { // an overridden diagnosis keeps its findings; see applyDiagnosisMoves
			continue
		}
		if slices.ContainsFunc(lines, func(m *event.Match) bool { return !mv.covers(m.Text) }) {
			continue
		}

		sig = copyOf(sig)
		for _, key := range keys {
			if !slices.Contains(s.overridden[id], key) {
				sig.inherit(key, from)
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
		sig.ResolvedMeaning = from.ResolvedMeaning
	case "causes":
		sig.Causes = from.Causes
	case "remedy", "steps":
		sig.Remedy = from.Remedy
		sig.Steps = from.Steps
	case "references":
		sig.References = from.References
	}
}

// recordOverride notes the keys that a user's file sets for a rule.
func (s *Set) recordOverride(id string, n *yaml.Node) {
	for i := 0; i < len(n.Content); i += 2 {
		s.overridden[id] = append(s.overridden[id], n.Content[i].Value)
	}
}

// applyMoves extends to the moved lines what users wrote about matching: disabled signatures, exceptions, harmless
// conditions, and the clauses of their diagnoses.
func (s *Set) applyMoves() {
	for i := range s.moves {
		mv := &s.moves[i]
		if mv.Was != "" {
			continue
		}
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
				mv.extendClauses(dg.ResolvedBy)
				for k := range dg.When {
					mv.extendClauses(dg.When[k].Clauses)
				}
			}
		}
	}
}

// applyDiagnosisMoves extends to each diagnosis that was split from another rule whether users disabled that rule, and
// the severity that they gave it. A diagnosis that users have overridden yields to no signature, unless they say so:
// their changes would otherwise be lost.
func (s *Set) applyDiagnosisMoves() {
	for id, keys := range s.overridden {
		if dg := s.diagByID[id]; dg != nil && !slices.Contains(keys, "yields-to") {
			dg.YieldsTo = nil
		}
	}

	for _, mv := range s.moves {
		keys := s.overridden[mv.From]
		from, to := s.diagByID[mv.From], s.diagByID[mv.To]
		if len(keys) == 0 {
			continue
		}

		if sig := s.Signature(mv.From); from == nil && sig != nil {
			from = &Diagnosis{Enabled: sig.Enabled, Severity: sig.Severity}
		}
		if from == nil || to == nil || len(mv.Texts) > 0 || mv.Was != "" {
			continue
		}

		inherits := func(key string) bool {
			return slices.Contains(keys, key) && !slices.Contains(s.overridden[mv.To], key)
		}
		if inherits("enabled") {
			to.Enabled = from.Enabled
		}
		if inherits("severity") {
			to.Severity = from.Severity
		}
	}
}

// undoSplitsOf drops the built-in reasons that were split from one that a user replaces, since their more specific
// texts would take its lines.
func (s *Set) undoSplitsOf(r *Reason) {
	for _, mv := range s.moves {
		to := s.reasonByID[mv.To]
		if mv.From != r.ID || to == nil {
			continue
		}
		// Only the compiled pack has no positions for reasons.
		if isBuiltin := to.pos.file == "" || s.builtin[to.pos.file]; isBuiltin {
			delete(s.reasonByID, mv.To)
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

// extendClauses makes the clauses that look for the former ID find the moved lines too.
func (mv *Move) extendClauses(clauses []Clause) {
	for i := range clauses {
		clause := &clauses[i]
		for _, ids := range []*[]string{&clause.See, &clause.Maybe, &clause.Absent} {
			if slices.Contains(*ids, mv.From) && !slices.Contains(*ids, mv.To) {
				*ids = append(slices.Clip(*ids), mv.To)
				clause.moves = append(clause.moves, mv)
			}
		}
	}
}

// Admits reports whether a match of one of the clause's signatures counts. Of a signature that the clause lists only
// because lines have moved to it, only those lines do.
func (clause *Clause) Admits(m *event.Match) bool {
	return !slices.ContainsFunc(clause.moves, func(mv *Move) bool { return mv.To == m.Signature && !mv.covers(m.Text) })
}
