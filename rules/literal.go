package rules

import (
	"regexp/syntax"
	"strings"

	"github.com/tidwall/gjson"
)

// A Literal is text that a line must contain to satisfy a signature's condition.
type Literal struct {
	Signature string `json:"signature"`
	Field     string `json:"field"` // the field that must contain it
	Text      string `json:"text"`
	// Module is the Go module that logs it, such as "github.com/hashicorp/raft", or "" if the samples do not show that.
	Module string `json:"module"`
	Quoted bool   `json:"-"` // another signature spells it out
}

// Literals returns the literals of every signature's conditions, in rule order. For a pattern, these are the parts that
// every match contains.
func (s *Set) Literals() []Literal {
	var out []Literal
	for _, sig := range s.Signatures {
		module := sig.sourceModule()
		seen := map[string]bool{}
		for i := range sig.When {
			for _, l := range sig.When[i].literals() {
				if !seen[l.Field+"\x00"+l.Text] {
					seen[l.Field+"\x00"+l.Text] = true
					l.Signature = sig.ID
					l.Module = module
					out = append(out, l)
				}
			}
		}
	}
	return out
}

// Parts returns the constant parts of the text, which a line must contain in order. The first and the last may be
// empty.
func (t *Text) Parts() []string { return t.literalParts() }

// literals returns the literals of one condition. Levels, negations and numbers have none.
func (c *Condition) literals() []Literal {
	var out []Literal
	for i := range c.Fields {
		f := &c.Fields[i]
		if f.Field == "level" {
			continue
		}

		switch f.Op {
		case OpContains, OpIs, OpPrefix, OpSuffix:
			out = append(out, Literal{Field: f.Field, Text: f.Text, Quoted: i < c.quote.fields})
		case OpIn:
			for _, x := range f.Texts {
				out = append(out, Literal{Field: f.Field, Text: x})
			}
		case OpRegex:
			for _, x := range RequiredLiterals(f.Text) {
				out = append(out, Literal{Field: f.Field, Text: x})
			}
		}
	}
	return out
}

// RequiredLiterals returns the literals of at least eight characters that every match of pattern contains.
func RequiredLiterals(pattern string) []string {
	re, err := syntax.Parse(pattern, syntax.Perl)
	if err != nil {
		return nil
	}

	var out []string
	var walk func(re *syntax.Regexp)
	walk = func(re *syntax.Regexp) {
		switch re.Op {
		case syntax.OpLiteral:
			if len(re.Rune) >= 8 && re.Flags&syntax.FoldCase == 0 {
				out = append(out, string(re.Rune))
			}
		case syntax.OpConcat, syntax.OpCapture, syntax.OpPlus:
			for _, sub := range re.Sub {
				walk(sub)
			}
		}
	}

	walk(re)
	return out
}

// sourceModule returns the Go module that logs the message, from a file name in the samples such as
// "github.com/openziti/ziti/controller/…" or "github.com/hashicorp/raft@v1.7.1/raft.go".
func (sig *Signature) sourceModule() string {
	for _, sample := range sig.Samples.Get().Match {
		file := gjson.Get(sample, "file").String()
		if file == "" {
			if _, rest, ok := strings.Cut(sample, "file="); ok {
				file, _, _ = strings.Cut(rest, " ")
			}
		}

		parts := strings.Split(file, "/")
		if len(parts) < 4 || !strings.Contains(parts[0], ".") {
			continue
		}
		module := strings.Join(parts[:3], "/")
		module, _, _ = strings.Cut(module, "@")
		return module
	}
	return ""
}
