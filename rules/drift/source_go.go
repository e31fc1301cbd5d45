package drift

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path"
	"strconv"

	"zlog/internal/base/textutil"
	"zlog/internal/data/event"
)

// goLogMethod matches the methods of logrus, slog and hclog that log a warning or worse.
var goLogMethod = textutil.LazyRegexp(`^(Warn|Error|Fatal|Panic)(?:ing)?(?:f|ln|Context)?$`)

// goStringTest matches the functions of package strings that only test their arguments.
var goStringTest = textutil.LazyRegexp(`^(Contains|HasPrefix|HasSuffix|EqualFold|Index)$`)

var goLevels = map[string]event.Level{
	"Warn": event.LevelWarning, "Error": event.LevelError, "Fatal": event.LevelFatal, "Panic": event.LevelPanic,
}

// A goReader adds one Go file to a Tree.
type goReader struct {
	*Tree
	fset     *token.FileSet
	name     string
	file     string            // name with the module path
	function string            // the function being read
	values   map[string]string // the string that was last assigned to each identifier
}

// addGo adds as much of a Go file as can be parsed, and returns any syntax error.
func (t *Tree) addGo(module, name, src string) error {
	r := goReader{Tree: t, fset: token.NewFileSet(), name: name, file: path.Join(module, name)}
	r.values = map[string]string{}
	f, err := parser.ParseFile(r.fset, name, src, parser.SkipObjectResolution)
	t.symbols = append(t.symbols, sourceString{r.file, Location{name, 1}})

	for _, decl := range f.Decls {
		if d, ok := decl.(*ast.GenDecl); ok && d.Tok == token.IMPORT {
			continue
		}
		r.function = path.Dir(r.file)
		if fn, ok := decl.(*ast.FuncDecl); ok {
			r.function += "." + functionName(fn)
			t.symbols = append(t.symbols, sourceString{r.function, r.locate(fn)})
		}
		ast.Inspect(decl, r.visit)
	}
	return err
}

// functionName returns a function's name as the runtime prints it, such as "(*Router).Start".
func functionName(fn *ast.FuncDecl) string {
	if fn.Recv.NumFields() == 0 {
		return fn.Name.Name
	}
	return receiverName(fn.Recv.List[0].Type) + "." + fn.Name.Name
}

// receiverName returns the type of a receiver as the runtime prints it, such as "(*List[...])", or "" if it is invalid.
func receiverName(receiver ast.Expr) string {
	switch r := ast.Unparen(receiver).(type) {
	case *ast.Ident:
		return r.Name
	case *ast.StarExpr:
		return "(*" + receiverName(r.X) + ")"
	case *ast.IndexExpr:
		return receiverName(r.X) + "[...]"
	case *ast.IndexListExpr:
		return receiverName(r.X) + "[...]"
	}
	return ""
}

func (r *goReader) locate(n ast.Node) Location {
	return Location{r.name, r.fset.PositionFor(n.Pos(), false).Line}
}

func (r *goReader) visit(n ast.Node) bool {
	switch n := n.(type) {
	case *ast.BasicLit, *ast.BinaryExpr:
		if text := r.evaluate(n.(ast.Expr)); text != wildcard {
			r.strings = append(r.strings, sourceString{text, r.locate(n)})
		}
	case *ast.CallExpr: // strings.Contains(err.Error(), "connection refused") looks for another program's text
		return !isPackageCall(n, "strings") || !goStringTest().MatchString(n.Fun.(*ast.SelectorExpr).Sel.Name)
	case *ast.ValueSpec:
		if len(n.Names) == len(n.Values) {
			for i, name := range n.Names {
				r.values[name.Name] = r.evaluate(n.Values[i])
			}
		}
	case *ast.AssignStmt:
		for i, left := range n.Lhs {
			if name, ok := left.(*ast.Ident); ok && len(n.Lhs) == len(n.Rhs) && n.Tok != token.ADD_ASSIGN {
				r.values[name.Name] = r.evaluate(n.Rhs[i])
			} else if ok {
				delete(r.values, name.Name)
			}
		}
	case *ast.Field: // a parameter hides an earlier variable
		for _, name := range n.Names {
			delete(r.values, name.Name)
		}
	case *ast.ExprStmt: // a call whose result is used, such as fmt.Errorf, does not log
		if call, ok := n.X.(*ast.CallExpr); ok {
			r.addLogCall(call)
		}
	}
	return true
}

// evaluate returns the string that e produces, with a wildcard for each part that is not constant.
func (r *goReader) evaluate(e ast.Expr) string {
	switch e := ast.Unparen(e).(type) {
	case *ast.BasicLit:
		if s, err := strconv.Unquote(e.Value); err == nil && e.Kind == token.STRING {
			return replaceVerbs(s, goVerb())
		}
	case *ast.Ident:
		if s, ok := r.values[e.Name]; ok {
			return s
		}
	case *ast.BinaryExpr:
		if e.Op == token.ADD {
			if s := r.evaluate(e.X) + r.evaluate(e.Y); s != wildcard+wildcard && len(s) <= maxConcatenation {
				return s
			}
		}
	case *ast.CallExpr:
		if len(e.Args) > 0 && isPackageCall(e, "fmt") && e.Fun.(*ast.SelectorExpr).Sel.Name == "Sprintf" {
			return r.evaluate(e.Args[0])
		}
	}
	return wildcard
}

// maxConcatenation bounds the length of a computed string, which repeated assignments such as s = s + s would double.
const maxConcatenation = 4096

// isPackageCall reports whether call is to a function of the named package.
func isPackageCall(call *ast.CallExpr, pkg string) bool {
	if selector, ok := call.Fun.(*ast.SelectorExpr); ok {
		name, ok := selector.X.(*ast.Ident)
		return ok && name.Name == pkg
	}
	return false
}

// addLogCall adds the message of call, if it logs a warning or worse.
func (r *goReader) addLogCall(call *ast.CallExpr) {
	selector, ok := call.Fun.(*ast.SelectorExpr)
	if !ok || isPackageCall(call, "http") { // http.Error writes a response
		return
	}
	method := goLogMethod().FindStringSubmatch(selector.Sel.Name)
	if method == nil {
		return
	}
	for _, arg := range call.Args { // a context may precede the message
		if text := r.evaluate(arg); text != wildcard {
			r.messages = append(r.messages, message{
				sourceString: sourceString{text, r.locate(arg)},
				level:        goLevels[method[1]], file: r.file, function: r.function,
			})
			return
		}
	}
}
