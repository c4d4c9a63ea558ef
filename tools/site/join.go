package site

import (
	"bytes"
	"fmt"
	"slices"

	"github.com/tdewolff/minify/v2"
	"github.com/tdewolff/minify/v2/js"
)

// glueName is Go's own script that runs its programs in a browser.
const glueName = "wasm_exec.js"

// needs lists the scripts that the build puts in front of a script, in the same file. Each request would cost the page's start
// about 5 ms even without a network, and the workers of the single-file page can load no other script.
var needs = map[string][]string{
	"opening.js":     {"download.js"},
	"boot.js":        {glueName, "words.js", "patch.js", "picture.js", "export.js", "workers.js"},
	"notes.js":       {"words.js"},
	"worker/task.js": {glueName},
}

// isNeeded reports whether a script is part of another one, and so not a file of the site.
func isNeeded(name string) bool {
	for _, list := range needs {
		if slices.Contains(list, name) {
			return true
		}
	}
	return false
}

// joined returns a file of package web in its minified form, after the scripts that it needs. In that case, each script begins
// with a line that names it. glue is the text of wasm_exec.js.
func joined(name string, glue []byte) ([]byte, error) {
	if len(needs[name]) == 0 {
		return pageFile(name)
	}
	var all []byte
	for _, part := range slices.Concat(needs[name], []string{name}) {
		text, err := minified(part, glue)
		if err != nil {
			return nil, err
		}
		all = fmt.Appendf(all, "//: %s\n%s;\n", part, text)
	}
	return all, nil
}

// minified is like pageFile, but also knows wasm_exec.js. It keeps that file's copyright notice. Its variables get short names, since
// its errors are for those who work on Go.
func minified(name string, glue []byte) ([]byte, error) {
	if name != glueName {
		return pageFile(name)
	}
	notice, _, _ := bytes.Cut(glue, []byte("\n\n"))
	small := bytes.NewBuffer(slices.Concat(notice, []byte("\n")))
	err := new(js.Minifier).Minify(minify.New(), small, bytes.NewReader(glue), nil)
	return small.Bytes(), err
}
