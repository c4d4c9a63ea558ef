package traced

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"slices"
	"strings"

	"golang.org/x/tools/go/packages"

	"glassraft/wasm/source/probe"
)

// The library's source of random numbers has this type and name. Its numbers are not recorded: no run uses them, and they would be
// different each time that an event is shown.
const (
	randomType     = "lockedRand"
	randomVariable = "globalRand"
)

// rewrite returns the text of a file with calls of package probe, and adds their sites to the table. The file must be the next
// one that is added to the table.
func rewrite(pkg *packages.Package, file *ast.File, text string, table *probe.Table) string {
	r := &rewriter{pkg: pkg, table: table, text: text}
	for _, d := range file.Decls {
		if f, is := d.(*ast.FuncDecl); is && f.Body != nil && !onlyPrints(f) && receiverType(f) != randomType {
			r.declaration(f)
		}
	}
	if len(r.insertions) == 0 {
		return text
	}
	r.insert(file.Name.End(), "; import %q", probePath)
	// At the same offset, the order of the calls of insert counts: an outer opening comes first, and an outer closing last.
	slices.SortStableFunc(r.insertions, func(a, b insertion) int { return cmp.Compare(a.offset, b.offset) })
	var b strings.Builder
	from := 0
	for _, in := range r.insertions {
		b.WriteString(text[from:in.offset] + in.text)
		from = in.offset
	}
	return b.String() + text[from:]
}

// onlyPrints reports whether a function does nothing but format or log something.
func onlyPrints(f *ast.FuncDecl) bool {
	name := strings.ToLower(f.Name.Name)
	return name == "string" || strings.HasPrefix(name, "describe") || receiverType(f) == "DefaultLogger"
}

// receiverType returns the name of a method's type, or "" for a function.
func receiverType(f *ast.FuncDecl) string {
	if f.Recv == nil {
		return ""
	}
	return strings.TrimPrefix(types.ExprString(f.Recv.List[0].Type), "*")
}

// firstName returns the name of a receiver or of the first parameter, or "" if it has none that can be read.
func firstName(fields *ast.FieldList) string {
	if len(fields.List) == 0 || len(fields.List[0].Names) == 0 || fields.List[0].Names[0].Name == "_" {
		return ""
	}
	return fields.List[0].Names[0].Name
}

// rewriter collects the insertions for one file. Its methods take the ID of the site that becomes the parent of the new ones.
type rewriter struct {
	pkg        *packages.Package
	table      *probe.Table
	text       string
	insertions []insertion
}

type insertion struct {
	offset int
	text   string
}

func (r *rewriter) declaration(f *ast.FuncDecl) {
	name, node := f.Name.Name, "" // node is an expression for the ID of the node that the program calls
	switch receiver := receiverType(f); {
	case receiver != "":
		name = receiver + "." + name
		if variable := firstName(f.Recv); receiver == "RawNode" && variable != "" {
			node = variable + ".raft.id"
		}
	case name == "NewRawNode" && firstName(f.Type.Params) != "":
		node = firstName(f.Type.Params) + ".ID"
	}
	id := r.site(probe.Function, 0, f.Pos(), f.End(), name)
	if f.Doc != nil {
		r.table.Sites[id].From = r.position(f.Doc.Pos()).Offset
	}
	r.function(id, f.Type, f.Body, node)
}

// function records the start of a function with its arguments, and its end with its results.
func (r *rewriter) function(id int, signature *ast.FuncType, body *ast.BlockStmt, node string) {
	calls := ""
	if node != "" {
		calls = "probe.Values(probe.OnNode, " + node + "); "
	}
	var parameters []ast.Expr
	for _, field := range signature.Params.List {
		for _, name := range field.Names {
			parameters = append(parameters, name)
		}
	}
	calls += r.values(probe.Argument, id, parameters)
	r.insert(body.Lbrace+1, " probe.At(%d); if probe.Recording { %sdefer func() { probe.Leave(recover(), %s) }() };", id, calls, r.results(id, signature))
	r.statements(id, body.List)
}

// results gives the results of a function names, if they have none. It returns the arguments for probe.Leave.
func (r *rewriter) results(function int, signature *ast.FuncType) string {
	arguments := fmt.Sprint(len(r.table.Sites))
	results := signature.Results
	if results == nil {
		return arguments
	}
	if !results.Opening.IsValid() {
		r.insert(results.Pos(), "(")
		r.insert(results.End(), ")")
	}
	for i, field := range results.List {
		shown := isShown(r.pkg.TypesInfo.TypeOf(field.Type))
		if len(field.Names) == 0 {
			r.insert(field.Pos(), "probeResult%d ", i)
			if shown {
				r.site(probe.Result, function, field.Pos(), field.End(), "")
				arguments += fmt.Sprintf(", probeResult%d", i)
			}
		}
		for _, name := range field.Names {
			if shown && name.Name != "_" {
				r.site(probe.Result, function, name.Pos(), name.End(), name.Name)
				arguments += ", " + name.Name
			}
		}
	}
	return arguments
}

func (r *rewriter) statements(function int, list []ast.Stmt) {
	for _, s := range list {
		r.statement(function, s)
	}
}

func (r *rewriter) statement(function int, s ast.Stmt) {
	start := s.Pos()
	if labelled, is := s.(*ast.LabeledStmt); is {
		s = labelled.Stmt
	}
	line := func(kind probe.Kind, end token.Pos) int {
		id := r.site(kind, function, s.Pos(), end, "")
		r.insert(start, "probe.At(%d); ", id)
		return id
	}
	switch s := s.(type) {
	case *ast.BlockStmt:
		r.statements(function, s.List)
	case *ast.IfStmt:
		id := line(probe.Statement, s.Body.Lbrace)
		r.expressions(id, s.Init)
		r.condition(id, s.Cond)
		r.statements(function, s.Body.List)
		if s.Else != nil { // Braces make room for a call in front of an "else if".
			r.insert(s.Else.Pos(), "{ ")
			r.statement(function, s.Else)
			r.insert(s.Else.End(), " }")
		}
	case *ast.ForStmt:
		id := line(probe.Loop, s.Body.Lbrace)
		r.expressions(id, s.Init)
		r.tested(id, s.Cond)
		r.statements(function, s.Body.List)
	case *ast.RangeStmt:
		r.rangeLoop(function, line(probe.Loop, s.Body.Lbrace), s)
	case *ast.SwitchStmt:
		id := line(probe.Statement, s.Body.Lbrace)
		r.expressions(id, s.Init)
		if s.Tag != nil && isShown(r.pkg.TypesInfo.TypeOf(s.Tag)) {
			r.value(r.site(probe.Variable, id, s.Tag.Pos(), s.Tag.End(), r.textOf(s.Tag)), id, s.Tag)
		}
		r.cases(function, s.Body, s.Tag == nil)
	case *ast.TypeSwitchStmt:
		line(probe.Statement, s.Body.Lbrace)
		r.cases(function, s.Body, false)
	case *ast.SelectStmt:
		line(probe.Statement, s.Body.Lbrace)
		r.cases(function, s.Body, false)
	case *ast.ReturnStmt:
		r.expressions(line(probe.Return, s.End()), s)
	default:
		id := line(probe.Statement, s.End())
		r.expressions(id, s)
		if strings.Contains(r.textOf(s), randomVariable) {
			return
		}
		if call := r.values(probe.Variable, id, assigned(s)); call != "" {
			r.insert(s.End(), "; if probe.Recording { %s}", call)
		}
	}
}

// assigned returns what a simple statement assigns to.
func assigned(s ast.Stmt) []ast.Expr {
	switch s := s.(type) {
	case *ast.AssignStmt:
		return s.Lhs
	case *ast.IncDecStmt:
		return []ast.Expr{s.X}
	}
	return nil
}

// rangeLoop records the line again at the start of each round, with the loop's variables.
func (r *rewriter) rangeLoop(function, line int, s *ast.RangeStmt) {
	if _, isMap := r.pkg.TypesInfo.TypeOf(s.X).Underlying().(*types.Map); isMap {
		r.insert(s.X.Pos(), "probe.Sorted(")
		r.insert(s.X.End(), ")")
	}
	r.insert(s.Body.Lbrace+1, " probe.At(%d);", line)
	if call := r.values(probe.Variable, line, []ast.Expr{s.Key, s.Value}); call != "" {
		r.insert(s.Body.Lbrace+1, " if probe.Recording { %s};", call)
	}
	r.statements(function, s.Body.List)
}

// cases records the case that is taken or, if the cases are conditions, each one that is tested.
func (r *rewriter) cases(function int, body *ast.BlockStmt, areConditions bool) {
	for _, clause := range body.List {
		switch c := clause.(type) {
		case *ast.CaseClause:
			id := r.site(probe.Case, function, c.Pos(), c.Colon+1, "")
			if areConditions && len(c.List) == 1 {
				r.tested(id, c.List[0])
			} else {
				r.insert(c.Colon+1, " probe.At(%d);", id)
			}
			r.statements(function, c.Body)
		case *ast.CommClause:
			r.insert(c.Colon+1, " probe.At(%d);", r.site(probe.Case, function, c.Pos(), c.Colon+1, ""))
			r.statements(function, c.Body)
		}
	}
}

// site adds a site to the table, and returns its ID.
func (r *rewriter) site(kind probe.Kind, parent int, from, to token.Pos, name string) int {
	start, end := r.position(from), r.position(to)
	r.table.Sites = append(r.table.Sites, &probe.Site{
		Kind: kind, Name: name, ParentID: parent, FileIndex: len(r.table.Files),
		From: start.Offset, To: end.Offset, Line: start.Line, EndLine: end.Line,
	})
	return len(r.table.Sites) - 1
}

func (r *rewriter) insert(at token.Pos, format string, args ...any) {
	r.insertions = append(r.insertions, insertion{r.position(at).Offset, fmt.Sprintf(format, args...)})
}

func (r *rewriter) position(at token.Pos) token.Position { return r.pkg.Fset.Position(at) }

func (r *rewriter) textOf(n ast.Node) string {
	return r.text[r.position(n.Pos()).Offset:r.position(n.End()).Offset]
}
