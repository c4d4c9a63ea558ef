package main

import (
	"errors"
	"fmt"
	"go/ast"
	"go/constant"
	"go/token"
	"go/types"
	"math"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/chai2010/gettext-go/po"
	"golang.org/x/tools/go/packages"
	"golang.org/x/tools/go/types/typeutil"

	"glassraft/tools/internal/translation"
)

const sayPackage = "glassraft/core/say"

// inEnglish matches the packages that the page's translation leaves out.
var inEnglish = regexp.MustCompile(`^glassraft/core/(logs|find)(/|$)`)

// addCode adds the texts in the Go code of the page's programs. It returns an error for each template that can't work.
func (all *texts) addCode(root string) (faults error) {
	// With NeedDeps, everything is checked from source, which is much quicker than compiling it for the browser.
	loaded, err := packages.Load(&packages.Config{
		Mode: packages.LoadAllSyntax, Dir: root, Env: append(os.Environ(), "GOOS=js", "GOARCH=wasm"),
	}, "./core/...", "./wasm/...")
	if err != nil {
		return err
	}
	slices.SortFunc(loaded, func(a, b *packages.Package) int { return strings.Compare(a.PkgPath, b.PkgPath) })
	for _, p := range loaded {
		for _, err := range p.Errors {
			faults = errors.Join(faults, err)
		}
		for _, file := range p.Syntax {
			if !inEnglish.MatchString(p.PkgPath) && len(p.Errors) == 0 {
				name := path.Join(strings.TrimPrefix(p.PkgPath, "glassraft/"), filepath.Base(p.Fset.File(file.Pos()).Name()))
				f := goFile{Info: p.TypesInfo, all: all, positions: p.Fset, name: name}
				f.extract(file)
				faults = errors.Join(faults, f.faults)
			}
		}
	}
	return faults
}

// goFile extracts the texts of one file.
type goFile struct {
	*types.Info
	all       *texts
	positions *token.FileSet
	name      string
	place     string         // the file and the declaration that is being read
	notes     map[int]string // the notes for translators, by the lines that they apply to
	taken     map[ast.Node]bool
	faults    error
}

func (f *goFile) line(n ast.Node) int { return f.positions.Position(n.Pos()).Line }

func (f *goFile) fail(n ast.Node, format string, values ...any) {
	f.faults = errors.Join(f.faults, fmt.Errorf("%s:%d: %s", f.name, f.line(n), fmt.Sprintf(format, values...)))
}

func (f *goFile) extract(file *ast.File) {
	f.notes, f.taken = map[int]string{}, map[ast.Node]bool{}
	content, _ := os.ReadFile(f.positions.File(file.Pos()).Name()) // It has just been parsed.
	for _, group := range file.Comments {
		if _, note, found := strings.Cut(group.Text(), "Translators:"); found {
			start, line := f.positions.Position(group.Pos()), f.positions.Position(group.End()).Line+1
			if before := content[start.Offset-start.Column+1 : start.Offset]; strings.TrimSpace(string(before)) != "" {
				line = start.Line // The comment follows code.
			}
			f.notes[line] = "Translators: " + strings.Join(strings.Fields(note), " ")
		}
	}
	ast.PreorderStack(file, nil, func(n ast.Node, stack []ast.Node) bool {
		switch n := n.(type) {
		case *ast.FuncDecl:
			f.place = f.name + ": " + n.Name.Name
		case *ast.ValueSpec:
			if len(stack) == 2 {
				f.place = f.name + ": " + n.Names[0].Name
			}
			for i, value := range n.Values {
				f.use(value, f.TypeOf(n.Names[i]))
			}
		case *ast.AssignStmt:
			for i, value := range n.Rhs {
				f.use(value, f.TypeOf(n.Lhs[i]))
			}
		case *ast.ReturnStmt:
			for i, value := range n.Results {
				f.use(value, f.enclosingFunction(stack).Results().At(i).Type())
			}
		case *ast.CompositeLit:
			f.literal(n)
		case *ast.CallExpr:
			f.call(n)
		}
		return true
	})
}

func (f *goFile) enclosingFunction(stack []ast.Node) *types.Signature {
	for _, n := range slices.Backward(stack) {
		switch n := n.(type) {
		case *ast.FuncLit:
			return f.TypeOf(n).(*types.Signature)
		case *ast.FuncDecl:
			return f.TypeOf(n.Name).(*types.Signature)
		}
	}
	panic("invariant: a return statement is in a function")
}

func isText(t types.Type) bool {
	alias, is := t.(*types.Alias)
	return is && (alias.String() == sayPackage+".Text" || isText(alias.Rhs()))
}

// constant returns the value of a string constant, or "".
func (f *goFile) constant(e ast.Expr) (text string, is bool) {
	if v := f.Types[e].Value; v != nil && v.Kind() == constant.String {
		return constant.StringVal(v), true
	}
	return "", false
}

// callee returns the package path and the name of the function that an expression calls, if any.
func (f *goFile) callee(e ast.Node) (pkg, name string) {
	if call, is := e.(*ast.CallExpr); is {
		if o := typeutil.Callee(f.Info, call); o != nil && o.Pkg() != nil {
			return o.Pkg().Path(), o.Name()
		} else if o != nil {
			return "", o.Name()
		}
	}
	return "", ""
}

// choices returns the expressions that e chooses from, or e itself.
func (f *goFile) choices(e ast.Expr) (list []ast.Expr) {
	e = ast.Unparen(e)
	switch _, name := f.callee(e); name {
	case "When", "Either", "when", "either", "Choose", "Or":
		args := e.(*ast.CallExpr).Args
		if name != "Or" {
			args = args[1:]
		}
		for _, arg := range args {
			list = append(list, f.choices(arg)...)
		}
		return list
	}
	return []ast.Expr{e}
}

// use takes the constants in e if it is used as a say.Text.
func (f *goFile) use(e ast.Expr, as types.Type) {
	if isText(as) {
		f.take(e)
	}
}

func (f *goFile) take(e ast.Expr) {
	for _, choice := range f.choices(e) {
		if text, is := f.constant(choice); is && !f.taken[choice] {
			f.add(choice, po.Message{MsgId: text})
		}
	}
}

func (f *goFile) add(e ast.Expr, m po.Message) {
	file := page
	if strings.HasPrefix(f.name, "core/") {
		file = engine
	} else if strings.HasPrefix(f.name, "wasm/source/") {
		file = source
	}
	f.taken[e] = true
	f.all.add(file, m, f.place, f.notes[f.line(e)])
}

// pass takes the texts that are given to parameters. Those named one and many are the two templates of say.Count.
func (f *goFile) pass(values []ast.Expr, targets []*types.Var) {
	for i, target := range targets {
		if i+1 < len(targets) && isText(target.Type()) && target.Name() == "one" && targets[i+1].Name() == "many" {
			ones, manys := f.choices(values[i]), f.choices(values[i+1])
			for j := range max(len(ones), len(manys)) {
				first, second := ones[min(j, len(ones)-1)], manys[min(j, len(manys)-1)]
				one, _ := f.constant(first)
				many, _ := f.constant(second)
				switch {
				case one != "" && many != "":
					f.add(first, po.Message{MsgId: one, MsgIdPlural: many})
					f.taken[second] = true
					if !slices.Equal(translation.Names(one+many+"{n}"), translation.Names(many+"{n}")) {
						f.fail(first, "%q has a name that %q lacks", one, many)
					}
				case types.ExprString(second) != "many":
					f.fail(first, "want two constants, or parameters named one and many, got %s", types.ExprString(second))
				}
			}
		}
		f.use(values[i], target.Type())
	}
}

// attributes takes the values of readable attributes from a list of names and values.
func (f *goFile) attributes(pairs []ast.Expr) {
	for i := 0; i+1 < len(pairs); i += 2 {
		if name, _ := f.constant(pairs[i]); slices.Contains(readableAttributes, name) {
			f.take(pairs[i+1])
		}
	}
}

func (f *goFile) literal(literal *ast.CompositeLit) {
	t := f.TypeOf(literal).Underlying()
	if pointer, is := t.(*types.Pointer); is {
		t = pointer.Elem().Underlying()
	}
	var values []ast.Expr
	var fields []*types.Var
	for i, value := range literal.Elts {
		var key ast.Expr
		if pair, is := value.(*ast.KeyValueExpr); is {
			key, value = pair.Key, pair.Value
		}
		values = append(values, value)
		switch t := t.(type) {
		case *types.Struct:
			if key != nil { // It may name a field of an embedded struct.
				fields = append(fields, f.Uses[key.(*ast.Ident)].(*types.Var))
			} else {
				fields = append(fields, t.Field(i))
			}
			f.use(value, fields[i].Type())
		case *types.Map:
			f.use(key, t.Key())
			f.use(value, t.Elem())
		case interface{ Elem() types.Type }:
			f.use(value, t.Elem())
		}
	}
	if _, isSlice := t.(*types.Slice); isSlice || len(fields) == 2 && fields[0].Name() == "Name" {
		f.attributes(values)
	}
}

func (f *goFile) call(call *ast.CallExpr) {
	if f.Types[call.Fun].IsType() {
		f.use(call.Args[0], f.TypeOf(call.Fun))
		return
	}
	if pkg, name := f.callee(call); pkg == sayPackage && name == "ShownAs" {
		meaning, _ := f.constant(call.Args[0])
		word, _ := f.constant(call.Args[1])
		if meaning == "" || word == "" {
			f.fail(call, "want two constants")
		}
		f.add(call.Args[1], po.Message{MsgContext: meaning, MsgId: word})
	}
	signature, is := f.TypeOf(call.Fun).Underlying().(*types.Signature)
	if !is {
		return
	}
	params := slices.Collect(signature.Params().Variables())
	var rest types.Type // the type of the variadic arguments
	if last := len(params) - 1; signature.Variadic() {
		if slice, is := params[last].Type().Underlying().(*types.Slice); is {
			rest = slice.Elem()
		}
		params = params[:last]
	}
	if len(call.Args) < len(params) {
		return // The arguments are the results of another call.
	}
	f.pass(call.Args, params)
	values := call.Args[len(params):]
	for _, value := range values {
		f.use(value, rest)
	}
	f.attributes(values)
	switch pkg, name := f.callee(call); {
	case pkg == sayPackage && name == "Join":
		f.checkTemplate(call.Args[0], 2, 2, false)
	case rest != nil && types.IsInterface(rest) && len(params) > 0 && isText(params[len(params)-1].Type()): // Fill and all like it
		least, most := len(values), len(values)
		if call.Ellipsis.IsValid() {
			least, most = 0, math.MaxInt
		} else if pkg != sayPackage {
			most++ // A wrapper may add a value of its own, such as its node.
		}
		f.checkTemplate(call.Args[len(params)-1], least, most, params[len(params)-1].Name() == "many")
	}
}

// checkTemplate fails unless a template can be in the catalogue, and has as many names as it can get values.
func (f *goFile) checkTemplate(template ast.Expr, least, most int, counts bool) {
	for _, e := range f.choices(template) {
		text, isConstant := f.constant(e)
		_, isJoined := e.(*ast.BinaryExpr)
		names := slices.DeleteFunc(translation.Names(text), func(name string) bool { return name == "{n}" })
		switch {
		case !isConstant && (isJoined || !isText(f.TypeOf(e))):
			f.fail(e, "the template %s is neither a constant nor a say.Text", types.ExprString(e))
		case !counts && strings.Contains(text, "{n}"):
			f.fail(e, "%q has {n}, which only say.Count fills in", text)
		case text != "" && (len(names) < least || len(names) > most):
			f.fail(e, "%q has %d names and gets %d values", text, len(names), least)
		}
	}
}
