package rules

import (
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"strings"
)

// The built-in pack is YAML, which takes a tenth of a second to read. So it is also kept as data that loads in a few milliseconds:
//
//	rules.yaml, pack/*/*.yaml ─► Load ─► Set.Compile ─► pack/compiled ─► LoadOnto ─► Set
//
// The data carries the sum of the files that it was made from. Where that is no longer theirs, who loads it reads the files.

// compiled is the pack as data. Of rules it has the exported fields; where a rule stands is beside it.
type compiled struct {
	Files      []string
	Effects    []string
	Shared     Captures
	Signatures []placed[Signature]
	Diagnoses  []placed[Diagnosis]
	Recipes    []placed[Recipe]
	Programs   Terms
	Repeated   repeated
	Told       toldValues
	Installed  installed
	Clues      clues
	Attempts   []*Attempt
	Reasons    []*Reason
}

type placed[T any] struct {
	Rule      T
	Files     string // that have it; its place is in the last
	Line, Col int
}

// ErrStale says that data was made of other rule files than those at hand.
var ErrStale = errors.New("the compiled pack is not of these rule files")

// Compile gives a set as data for LoadOnto. sum stands for the files that it was loaded from.
func (s *Set) Compile(sum string) []byte {
	s.markTexts()
	c := compiled{Files: s.Files, Effects: sortedKeys(s.effects)}
	for _, name := range sortedKeys(s.shared) {
		c.Shared = append(c.Shared, Capture{name, s.shared[name]})
	}
	for _, id := range sortedKeys(s.byID) {
		sig := s.byID[id]
		c.Signatures = append(c.Signatures, placed[Signature]{*sig, strings.Join(sig.files, " "), sig.pos.line, sig.pos.col})
	}
	for _, id := range sortedKeys(s.diagByID) {
		dg := s.diagByID[id]
		c.Diagnoses = append(c.Diagnoses, placed[Diagnosis]{*dg, strings.Join(dg.files, " "), dg.pos.line, dg.pos.col})
	}
	for _, id := range sortedKeys(s.recipes) {
		r := s.recipes[id]
		c.Recipes = append(c.Recipes, placed[Recipe]{*r, r.pos.file, r.pos.line, r.pos.col})
	}
	c.Repeated, c.Told, c.Installed, c.Clues = s.repeated, s.told, s.installed, s.clues
	for _, name := range sortedKeys(s.programs) {
		c.Programs = append(c.Programs, Term{name, strings.Join(s.programs[name], " ")})
	}
	for _, id := range sortedKeys(s.attempts) {
		c.Attempts = append(c.Attempts, s.attempts[id])
	}
	for _, id := range sortedKeys(s.reasonByID) {
		c.Reasons = append(c.Reasons, s.reasonByID[id])
	}
	types := newCodecs(reflect.TypeFor[compiled]())
	var p packer
	p.number(types.sum())
	p.texts(sum)
	types.make(reflect.TypeFor[compiled]()).write(&p, reflect.ValueOf(&c).Elem())
	return p.b
}

// LoadOnto is Load of a compiled pack and of further files after it. It gives ErrStale if the data is not of the files that sum stands for.
func LoadOnto(data, sum string, files []File, facts []string) (*Set, error) {
	types, u := newCodecs(reflect.TypeFor[compiled]()), unpacker{data}
	if u.s == "" || u.number() != types.sum() || u.text() != sum {
		return nil, ErrStale
	}
	var c compiled
	types.make(reflect.TypeFor[compiled]()).read(&u, reflect.ValueOf(&c).Elem())
	s := newSet()
	s.Files, s.precompiled = c.Files, true
	for _, f := range c.Files {
		s.builtin[f] = true
	}
	for _, e := range c.Effects {
		s.effects[e] = true
	}
	for _, shared := range c.Shared {
		s.shared[shared.Name] = shared.From
	}
	lists := map[string][]string{} // most rules are in one of some files
	at := func(files string, line, col int) ([]string, position) {
		if lists[files] == nil {
			lists[files] = strings.Fields(files)
		}
		list := lists[files]
		return list, position{list[len(list)-1], line, col}
	}
	s.byID = make(map[string]*Signature, len(c.Signatures))
	for i := range c.Signatures {
		p := &c.Signatures[i]
		p.Rule.files, p.Rule.pos = at(p.Files, p.Line, p.Col)
		s.byID[p.Rule.ID] = &p.Rule
	}
	for i := range c.Diagnoses {
		p := &c.Diagnoses[i]
		p.Rule.files, p.Rule.pos = at(p.Files, p.Line, p.Col)
		for w := range p.Rule.When {
			p.Rule.When[w].pos = p.Rule.pos
			for st := range p.Rule.When[w].Steps {
				p.Rule.When[w].Steps[st].pos = p.Rule.pos
			}
		}
		s.diagByID[p.Rule.ID] = &p.Rule
	}
	for i := range c.Recipes {
		p := &c.Recipes[i]
		_, p.Rule.pos = at(p.Files, p.Line, p.Col)
		s.recipes[p.Rule.ID] = &p.Rule
	}
	for _, p := range c.Programs {
		s.programs[p.Name] = strings.Fields(p.Of)
	}
	s.repeated, s.told, s.installed, s.clues = c.Repeated, c.Told, c.Installed, c.Clues
	for _, a := range c.Attempts {
		s.attempts[a.Attempt] = a
	}
	for _, r := range c.Reasons {
		s.reasonByID[r.ID] = r
	}
	return s.load(files, facts)
}

// Later is a part of a rule that only those look at who are told of that rule: samples, what a line means, what to do. They are three
// quarters of the pack, so they are kept as JSON and read when they are asked for.
type Later[T any] struct {
	_    [0]T
	data string // "" for none
}

// Get gives the part.
func (l *Later[T]) Get() (out T) {
	if l.data == "" {
		return out
	}
	if err := json.Unmarshal([]byte(l.data), &out); err != nil {
		panic(fmt.Sprintf("the compiled pack is damaged: %v", err)) // it was written by set, and the pack's sum is right
	}
	return out
}

func (l *Later[T]) set(value T) {
	data, err := json.Marshal(value)
	if err != nil {
		panic(err) // it was read from YAML: texts, numbers and lists of them
	}
	l.data = string(data)
}

func (l *Later[T]) pack(p *packer) { p.texts(l.data) }

func (l *Later[T]) unpack(u *unpacker) { l.data = u.text() }

func (t *Text) pack(p *packer) {
	p.texts(t.Text, t.File, t.Level)
	p.number(strings.Index(t.Text, t.mark))
	p.number(len(t.mark))
	p.flag(t.End)
	p.flag(t.Weak)
}

func (t *Text) unpack(u *unpacker) {
	t.Text, t.File, t.Level = u.text(), u.text(), u.text()
	at := u.number()
	t.mark = t.Text[at : at+u.number()]
	t.End, t.Weak = u.flag(), u.flag()
}

func (t *Test) pack(p *packer) {
	p.texts(t.hint)
	p.number(len(t.Fields))
	for i := range t.Fields {
		t.Fields[i].pack(p)
	}
}

func (t *Test) unpack(u *unpacker) {
	t.hint = u.text()
	t.Fields = make([]FieldTest, u.number())
	for i := range t.Fields {
		t.Fields[i].unpack(u)
		t.Fields[i].prepare()
	}
}

func (f *FieldTest) pack(p *packer) {
	p.texts(f.Field, f.Text)
	p.number(int(f.Op))
	p.number(len(f.Texts))
	p.texts(f.Texts...)
	if f.Op == OpNot {
		f.Not.pack(p)
	}
}

func (f *FieldTest) unpack(u *unpacker) {
	f.Field, f.Text, f.Op = u.text(), u.text(), Op(u.number())
	for range u.number() {
		f.Texts = append(f.Texts, u.text())
	}
	switch f.Op {
	case OpRegex:
		f.re = &expr{text: f.Text}
	case OpNot:
		f.Not = new(FieldTest)
		f.Not.unpack(u)
	}
}

func (cs *Captures) pack(p *packer) {
	p.number(len(*cs))
	for _, c := range *cs {
		p.texts(c.Name)
		p.number(len(c.From))
		for _, x := range c.From {
			pattern := ""
			if x.re != nil {
				pattern = x.re.text
			}
			p.texts(x.Field, pattern, x.Text)
		}
	}
}

func (cs *Captures) unpack(u *unpacker) {
	*cs = make(Captures, u.number())
	for i := range *cs {
		c := &(*cs)[i]
		c.Name, c.From = u.text(), make([]Extract, u.number())
		for j := range c.From {
			x := &c.From[j]
			x.Field = u.text()
			if pattern := u.text(); pattern != "" {
				x.re = &expr{text: pattern}
			}
			x.Text = u.text()
		}
	}
}

func (r *Range) pack(p *packer) { p.texts(r.String()) }

func (r *Range) unpack(u *unpacker) { *r, _ = ParseRange(u.text()) }
