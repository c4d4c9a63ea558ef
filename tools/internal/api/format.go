package main

import (
	"fmt"
	"go/types"
	"strings"
)

// format returns a type without aliases and parameter names, which may change freely.
// It also lists the unexported and internal types in it, because programs can use their fields and methods.
func (l *lister) format(t types.Type) string {
	switch t := types.Unalias(t).(type) {
	case *types.Basic:
		return types.Typ[t.Kind()].Name() // uint8 for byte, and int32 for rune
	case *types.Pointer:
		return "*" + l.format(t.Elem())
	case *types.Slice:
		return "[]" + l.format(t.Elem())
	case *types.Array:
		return fmt.Sprintf("[%d]%s", t.Len(), l.format(t.Elem()))
	case *types.Map:
		return fmt.Sprintf("map[%s]%s", l.format(t.Key()), l.format(t.Elem()))
	case *types.Chan:
		keywords := map[types.ChanDir]string{types.SendRecv: "chan ", types.SendOnly: "chan<- ", types.RecvOnly: "<-chan "}
		return keywords[t.Dir()] + l.format(t.Elem())
	case *types.Signature:
		return "func" + l.signature(t)
	case *types.Interface:
		return l.formatInterface(t)
	case *types.Named:
		return l.formatNamed(t)
	default:
		return types.TypeString(t, l.qualifier)
	}
}

func (l *lister) formatInterface(t *types.Interface) string {
	if !t.IsMethodSet() {
		return types.TypeString(t, l.qualifier)
	}
	var methods []string
	for method := range t.Methods() {
		methods = append(methods, method.Name()+l.signature(method.Signature()))
	}
	return "interface{" + strings.Join(methods, "; ") + "}"
}

func (l *lister) formatNamed(t *types.Named) string {
	name, pkg := t.Obj().Name(), t.Obj().Pkg()
	if pkg == nil {
		return name
	}
	if !t.Obj().Exported() || isInternal(pkg) {
		l.listType(t.Origin())
	}
	if qualifier := l.qualifier(pkg); qualifier != "" {
		name = qualifier + "." + name
	}
	var arguments []string
	for argument := range t.TypeArgs().Types() {
		arguments = append(arguments, l.format(argument))
	}
	return name + inBrackets(arguments)
}

func (l *lister) signature(s *types.Signature) string {
	var typeParams []string
	for param := range s.TypeParams().TypeParams() {
		typeParams = append(typeParams, param.Obj().Name()+" "+l.format(param.Constraint()))
	}
	params, results := l.formatEach(s.Params()), l.formatEach(s.Results())
	if s.Variadic() {
		last := len(params) - 1
		params[last] = "..." + strings.TrimPrefix(params[last], "[]")
	}
	text := inBrackets(typeParams) + "(" + strings.Join(params, ", ") + ")"
	switch len(results) {
	case 0:
		return text
	case 1:
		return text + " " + results[0]
	}
	return text + " (" + strings.Join(results, ", ") + ")"
}

func (l *lister) formatEach(tuple *types.Tuple) []string {
	var list []string
	for variable := range tuple.Variables() {
		list = append(list, l.format(variable.Type()))
	}
	return list
}

func inBrackets(list []string) string {
	if len(list) == 0 {
		return ""
	}
	return "[" + strings.Join(list, ", ") + "]"
}
