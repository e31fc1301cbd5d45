package authoring

import (
	"go/ast"
	"go/parser"
	"go/token"
	"sort"
	"strconv"
	"strings"

	"zlog/internal/multimatch"
	"zlog/internal/textutil"
	"zlog/rules"
)

// Drift searches Go source for the literals of signatures, to find messages that upstream has changed or removed.
//
// A literal is found if a string constant contains it. It is found as a format if it contains the longest constant part
// of a format string such as "dialing peer %s: %w".
type Drift struct {
	found   []DriftResult
	finder  *multimatch.RecordFinder // of the literals in found
	modules map[string]bool
}

// A DriftResult is a literal and where it was found.
type DriftResult struct {
	rules.Literal
	State     DriftState       `json:"state"`
	Locations []SourceLocation `json:"places"`
}

// A SourceLocation is a line of a Go source file.
type SourceLocation struct {
	File string `json:"file"`
	Line int    `json:"line"`
}

// DriftState says whether and how a literal occurs in the source.
type DriftState string

// Values of DriftState.
const (
	DriftFound   DriftState = "found"
	DriftFormat  DriftState = "form"    // a format string can produce it
	DriftOutside DriftState = "outside" // not found, but it may come from a dependency or from Go itself
	DriftGone    DriftState = "gone"
)

const (
	maxLocations  = 5
	minFormatPart = 8 // a shorter constant part of a format string is too unspecific
)

// NewDrift starts a search for the literals of s.
func NewDrift(s *rules.Set) *Drift {
	d := &Drift{modules: map[string]bool{}}
	for _, l := range s.Literals() {
		d.found = append(d.found, DriftResult{Literal: l, State: DriftGone, Locations: []SourceLocation{}})
	}
	var ls []multimatch.Literal
	for i := range d.found {
		if text := d.found[i].Text; len(text) >= multimatch.MinLiteral {
			ls = append(ls, multimatch.Literal{Text: text, Owner: i})
		}
	}
	d.finder = multimatch.NewRecordFinder(ls)
	return d
}

// AddModule records that the searched source includes the Go module with the given path.
func (d *Drift) AddModule(path string) { d.modules[path] = true }

// Add searches one Go file, as far as it can be parsed, and returns any syntax error.
func (d *Drift) Add(name string, src []byte) error {
	fset := token.NewFileSet()
	f, err := parser.ParseFile(fset, name, src, parser.SkipObjectResolution)
	if err != nil && f == nil {
		return err
	}
	inside := map[ast.Node]bool{}
	ast.Inspect(f, func(n ast.Node) bool {
		e, ok := n.(ast.Expr)
		if !ok || inside[n] {
			return true
		}
		text, ok := stringConstant(e, inside)
		if ok && len(text) >= multimatch.MinLiteral {
			d.searchString(text, SourceLocation{name, fset.Position(e.Pos()).Line})
		}
		return true
	})
	return err
}

// stringConstant returns the value of a string literal or a concatenation of literals. It adds the operands to inside,
// so that they are not searched again.
func stringConstant(e ast.Expr, inside map[ast.Node]bool) (string, bool) {
	switch x := e.(type) {
	case *ast.BasicLit:
		if x.Kind != token.STRING {
			return "", false
		}
		s, err := strconv.Unquote(x.Value)
		return s, err == nil
	case *ast.BinaryExpr:
		if x.Op != token.ADD {
			return "", false
		}
		a, ok1 := stringConstant(x.X, inside)
		b, ok2 := stringConstant(x.Y, inside)
		if ok1 && ok2 {
			inside[x.X], inside[x.Y] = true, true
			return a + b, true
		}
	}
	return "", false
}

// formatVerb matches a verb of package fmt.
var formatVerb = textutil.LazyRegexp(`%[-+# 0]*(?:\d+|\*)?(?:\.(?:\d+|\*)?)?(?:\[\d+\])?[a-zA-Z]`)

func (d *Drift) searchString(text string, at SourceLocation) {
	for _, h := range d.finder.Find(text, nil) {
		t := &d.found[h.Owner]
		if t.State == DriftFormat {
			t.Locations = t.Locations[:0]
		}
		t.State = DriftFound
		if n := len(t.Locations); n < maxLocations && (n == 0 || t.Locations[n-1] != at) {
			t.Locations = append(t.Locations, at)
		}
	}
	parts := formatVerb().Split(text, -1)
	if len(parts) < 2 {
		return
	}
	long := "" // the longest constant part
	for _, p := range parts {
		if p = strings.TrimSpace(p); len(p) > len(long) {
			long = p
		}
	}
	if len(long) < minFormatPart {
		return
	}
	for i := range d.found {
		t := &d.found[i]
		if t.State != DriftFound && len(t.Locations) < maxLocations && strings.Contains(t.Text, long) {
			t.State = DriftFormat
			t.Locations = append(t.Locations, at)
		}
	}
}

// Results returns the result for each literal, in signature order. A missing literal counts as gone only if it is a
// message of a searched module. An error may come from any dependency or from Go itself.
func (d *Drift) Results() []DriftResult {
	out := append([]DriftResult{}, d.found...)
	for i := range out {
		t := &out[i]
		if t.State == DriftGone &&
			(t.Field != "msg" || t.Module == "" || !d.modules[t.Module] || strings.HasPrefix(t.Text, "panic: ")) {
			t.State = DriftOutside
		}
		sort.SliceStable(t.Locations, func(a, b int) bool { return t.Locations[a].File < t.Locations[b].File })
	}
	return out
}
