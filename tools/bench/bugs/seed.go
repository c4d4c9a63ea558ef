package main

import (
	"cmp"
	"errors"
	"fmt"
	"go/ast"
	"go/parser"
	"go/scanner"
	"go/token"
	"io/fs"
	"maps"
	"path"
	"slices"
	"strings"
)

// bugVariable is the environment variable that holds the id of the bug that is switched on.
const bugVariable = "GLASSRAFT_BUG"

// switchSource is the file that each package with a bug gets.
const switchSource = "package %s\n\nimport \"os\"\n\nvar seededBug = os.Getenv(\"" + bugVariable + "\")\n"

// seed returns the files that must be written into a copy of the library to give it the bugs, by name. It returns an error if a
// bug doesn't fit the library.
//
// A function gets one changed copy of its body for each of its bugs, behind that bug's switch. So an edit can be any code, and
// several bugs can change the same expression.
func seed(library fs.FS, bugs []bug) (map[string]string, error) {
	sources := map[string]*source{}
	for _, b := range bugs {
		for _, at := range b.sites {
			var err error
			if sources[at.file] == nil {
				sources[at.file], err = readSource(library, at.file)
			}
			if err == nil {
				err = sources[at.file].add(b.id(), at)
			}
			if err != nil {
				return nil, fmt.Errorf("%s doesn't fit %s, %s: %w", b.id(), at.file, at.function, err)
			}
		}
	}
	files := map[string]string{}
	for name, s := range sources {
		files[name] = s.seeded()
		files[path.Join(path.Dir(name), "seeded_bug.go")] = fmt.Sprintf(switchSource, s.syntax.Name.Name)
	}
	return files, nil
}

// source is a file of the library.
type source struct {
	text     string
	syntax   *ast.File
	file     *token.File
	variants map[token.Pos][]variant // by the opening brace of the function's body
}

// variant is the body that a function has with a bug, as a statement that calls it and returns.
type variant struct{ id, code string }

func readSource(library fs.FS, name string) (*source, error) {
	text, err := fs.ReadFile(library, name)
	if err != nil {
		return nil, err
	}
	files := token.NewFileSet()
	syntax, err := parser.ParseFile(files, name, text, parser.SkipObjectResolution)
	if err != nil {
		return nil, err
	}
	file := files.File(syntax.Pos())
	return &source{text: string(text), syntax: syntax, file: file, variants: map[token.Pos][]variant{}}, nil
}

// add gives a function the variant for a bug.
func (s *source) add(id string, at site) error {
	f, err := s.function(at.function)
	if err != nil {
		return err
	}
	brace := f.Body.Lbrace
	if slices.ContainsFunc(s.variants[brace], func(v variant) bool { return v.id == id }) {
		return errors.New("the bug names the function twice: put all its edits below one in")
	}
	body := s.textOf(f.Body)
	for _, e := range at.edits {
		if body, err = e.apply(body); err != nil {
			return err
		}
	}
	code := "func() " + body + "(); return"
	if f.Type.Results != nil {
		code = "return func() " + s.textOf(f.Type.Results) + " " + body + "()"
	}
	s.variants[brace] = append(s.variants[brace], variant{id, code})
	return nil
}

// function returns the only function with a name, which may have the form Type.method.
func (s *source) function(name string) (*ast.FuncDecl, error) {
	var found []*ast.FuncDecl
	for _, declaration := range s.syntax.Decls {
		f, is := declaration.(*ast.FuncDecl)
		if !is || f.Body == nil {
			continue
		}
		fullName := f.Name.Name
		if f.Recv != nil {
			fullName = strings.TrimPrefix(s.textOf(f.Recv.List[0].Type), "*") + "." + f.Name.Name
		}
		if name == f.Name.Name || name == fullName {
			found = append(found, f)
		}
	}
	if len(found) != 1 {
		return nil, fmt.Errorf("the file has %d functions of that name, want 1", len(found))
	}
	return found[0], nil
}

func (s *source) textOf(n ast.Node) string {
	return s.text[s.file.Offset(n.Pos()):s.file.Offset(n.End())]
}

// seeded returns the file's text with all variants. Line directives make the compiler name the bug whose code is wrong, and keep
// the library's line numbers.
func (s *source) seeded() string {
	var b strings.Builder
	done := 0
	for _, brace := range slices.Sorted(maps.Keys(s.variants)) {
		start, line := s.file.Offset(brace)+1, s.file.Line(brace)
		b.WriteString(s.text[done:start])
		for _, v := range s.variants[brace] {
			fmt.Fprintf(&b, "/*line %s:%d*/ if seededBug == %q { %s };", v.id, line, v.id, v.code)
		}
		fmt.Fprintf(&b, "/*line %s:%d*/", path.Base(s.file.Name()), line)
		done = start
	}
	return b.String() + s.text[done:]
}

// apply returns the code after the edit. It compares tokens, so spaces, line breaks and comments don't matter.
func (e edit) apply(code string) (string, error) {
	have, want := tokenize(code), tokenize(e.find)
	if len(want) == 0 {
		return "", fmt.Errorf("%q has no tokens", e.find)
	}
	var matches [][]lexeme
	sameText := func(a, b lexeme) bool { return a.text == b.text }
	for i := 0; i+len(want) <= len(have); i++ {
		if here := have[i : i+len(want)]; slices.EqualFunc(here, want, sameText) {
			matches = append(matches, here)
		}
	}
	if len(matches) != 1 {
		return "", fmt.Errorf("%q occurs %d times, want 1", e.find, len(matches))
	}
	first, last := matches[0][0], matches[0][len(want)-1]
	return code[:first.offset] + e.put + code[last.offset+len(last.text):], nil
}

// lexeme is a token of Go code.
type lexeme struct {
	text   string
	offset int
}

// tokenize returns the tokens of some code, without comments and the semicolons that line breaks imply.
func tokenize(code string) []lexeme {
	var s scanner.Scanner
	file := token.NewFileSet().AddFile("", -1, len(code))
	s.Init(file, []byte(code), nil, 0)
	var list []lexeme
	for position, kind, literal := s.Scan(); kind != token.EOF; position, kind, literal = s.Scan() {
		if literal != "\n" {
			list = append(list, lexeme{cmp.Or(literal, kind.String()), file.Offset(position)})
		}
	}
	return list
}
