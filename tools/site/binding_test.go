package site_test

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/site/sitetest"
)

// The DOM binding has one function that distinguishes 72 types of elements. If the program can reach it, it contains code
// for all of them, 50 kB when compressed. wasm/elements.go looks up elements without it.
const elementTypes = "wrapHTMLElement"

// elementLookup matches the calls of the binding that usually lead to that function.
var elementLookup = regexp.MustCompile(`\.((?:QuerySelector|GetElement|GetElements|CreateElement|Wrap\w*Element)\w*|Closest|Target|RelatedTarget|ActiveElement|ParentElement|FirstElementChild|LastElementChild|NextElementSibling|PreviousElementSibling|Body|DocumentElement|Labels|Form)\(`)

// elementLookups lists the calls in a file that may have brought that function into the program.
func elementLookups(name, text string) []string {
	var found []string
	for i, line := range strings.Split(text, "\n") {
		for _, call := range elementLookup.FindAllStringSubmatch(line, -1) {
			found = append(found, fmt.Sprintf("%s:%d: %s", name, i+1, call[1]))
		}
	}
	return found
}

func TestProgramHoldsNoElementTypes(t *testing.T) {
	t.Parallel()
	const binding = "honnef.co/go/js/dom/v2."
	b := sitetest.Shared(t)
	program := b.Read(t, "glassraft.wasm")
	require.True(t, bytes.Contains(program, []byte(binding+"GetWindow")), "the program holds the names of its functions")
	require.False(t, bytes.Contains(program, []byte(binding+"wrapEvent")), "add listeners with page.on: those of the binding bring all types of event")
	if !bytes.Contains(program, []byte(binding+elementTypes)) {
		return
	}
	files, err := filepath.Glob("../../wasm/*.go")
	require.NoError(t, err)
	var list []string
	for _, file := range files {
		text, err := os.ReadFile(file)
		require.NoError(t, err)
		list = append(list, elementLookups(filepath.Base(file), string(text))...)
	}
	require.Fail(t, elementTypes+" is in the program: use querySelector and closest of wasm/elements.go", "one of these calls brings it in:\n%s", strings.Join(list, "\n"))
}

func TestElementLookupsAreFound(t *testing.T) {
	t.Parallel()
	const text = "func f(p *page) {\n\tp.document.QuerySelector(\"main\")\n\tp.find(\"main\").Closest(\"a\")\n\tp.document.NodeType()\n}\n"
	require.Equal(t, []string{"main.go:2: QuerySelector", "main.go:3: Closest"}, elementLookups("main.go", text))
}
