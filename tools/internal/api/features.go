package main

import (
	"fmt"
	"go/types"
	"slices"
	"strings"
)

// features returns a sorted line for each thing that other modules can rely on in the packages.
func features(pkgs []*types.Package) []string {
	var lines []string
	for _, pkg := range pkgs {
		if isInternal(pkg) {
			continue
		}
		l := &lister{pkg: pkg, qualifier: types.RelativeTo(pkg), listed: map[*types.Named]bool{}}
		l.listPackage()
		lines = append(lines, l.lines...)
	}
	slices.Sort(lines)
	return lines
}

func isInternal(pkg *types.Package) bool { return strings.Contains(pkg.Path()+"/", "/internal/") }

// lister collects the features of one package.
type lister struct {
	pkg       *types.Package
	qualifier types.Qualifier
	listed    map[*types.Named]bool
	lines     []string
}

func (l *lister) add(format string, args ...any) {
	l.lines = append(l.lines, "pkg "+l.pkg.Path()+", "+fmt.Sprintf(format, args...))
}

func (l *lister) listPackage() {
	for _, name := range l.pkg.Scope().Names() {
		object := l.pkg.Scope().Lookup(name)
		if !object.Exported() {
			continue
		}
		switch object := object.(type) {
		case *types.Const:
			l.add("const %s %s = %s", name, l.format(object.Type()), object.Val().ExactString())
		case *types.Var:
			l.add("var %s %s", name, l.format(object.Type()))
		case *types.Func:
			l.add("func %s%s", name, l.signature(object.Signature()))
		case *types.TypeName:
			if object.IsAlias() {
				l.add("type %s = %s", name, l.format(object.Type()))
			} else {
				l.listType(object.Type().(*types.Named))
			}
		}
	}
}

func (l *lister) listType(t *types.Named) {
	if l.listed[t] {
		return
	}
	l.listed[t] = true
	name := types.TypeString(t, l.qualifier)
	switch underlying := t.Underlying().(type) {
	case *types.Struct:
		l.add("type %s struct", name)
		if types.Comparable(t) {
			l.add("type %s struct, comparable", name)
		}
		l.listFields(name, t)
	case *types.Interface:
		l.add("type %s interface", name)
		if !isSealed(underlying) { // Others can implement it, so a new method must change this line.
			l.add("type %s %s", name, l.format(underlying))
		}
	default:
		l.add("type %s %s", name, l.format(underlying))
	}
	l.listMethods(name, t)
}

// listFields lists a struct's own fields, which a literal can set, and those that it gets from embedded structs.
func (l *lister) listFields(name string, t *types.Named) {
	for _, field := range fieldsWithin(t, map[types.Type]bool{}) {
		selected, path, _ := types.LookupFieldOrMethod(t, true, nil, field.Name())
		if !field.Exported() || selected != field {
			continue
		}
		if len(path) == 1 {
			l.add("type %s struct, %s %s", name, field.Name(), l.format(field.Type()))
		} else {
			l.add("type %s struct, %s %s (promoted)", name, field.Name(), l.format(field.Type()))
		}
	}
}

// fieldsWithin returns the fields of a struct and of all structs that it embeds.
func fieldsWithin(t types.Type, seen map[types.Type]bool) []*types.Var {
	if pointer, is := t.Underlying().(*types.Pointer); is {
		t = pointer.Elem()
	}
	s, isStruct := t.Underlying().(*types.Struct)
	if !isStruct || seen[s] {
		return nil
	}
	seen[s] = true
	var fields []*types.Var
	for field := range s.Fields() {
		fields = append(fields, field)
		if field.Embedded() {
			fields = append(fields, fieldsWithin(field.Type(), seen)...)
		}
	}
	return fields
}

func (l *lister) listMethods(name string, t *types.Named) {
	ofValue := types.NewMethodSet(t)
	for method := range ofValue.Methods() {
		l.listMethod(name, method)
	}
	for method := range types.NewMethodSet(types.NewPointer(t)).Methods() {
		if ofValue.Lookup(method.Obj().Pkg(), method.Obj().Name()) == nil {
			l.listMethod("*"+name, method)
		}
	}
}

func (l *lister) listMethod(receiver string, method *types.Selection) {
	if method.Obj().Exported() {
		l.add("method (%s) %s%s", receiver, method.Obj().Name(), l.signature(method.Type().(*types.Signature)))
	}
}

// isSealed reports whether an interface has an unexported method, which keeps other packages from implementing it.
func isSealed(t *types.Interface) bool {
	for method := range t.Methods() {
		if !method.Exported() {
			return true
		}
	}
	return false
}
