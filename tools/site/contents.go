package site

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io/fs"
	"maps"
	"path"
	"slices"

	"github.com/tdewolff/minify/v2"
	"github.com/tdewolff/minify/v2/css"
	"github.com/tdewolff/minify/v2/js"

	"glassraft/tools/internal/words"
	"glassraft/web"
)

const (
	pageSuffix = ".html"

	// The translations into a language, such as de, are in words/de.json.
	wordsPrefix = "words/"
	wordsSuffix = ".json"
)

// content is a file of the site before compression.
type content struct {
	source string // see File
	name   string
	bytes  []byte
}

// hashed returns a file that browsers may cache forever, because its name changes with its bytes.
func hashed(source string, text []byte) content {
	return content{source: source, name: hashedName(source, text), bytes: text}
}

// parts returns all files of the site except those that refer to them: the pages, the manifest and the service worker.
func parts(ctx context.Context, root string) ([]content, error) {
	compiled, err := compile(ctx, root)
	if err != nil {
		return nil, err
	}
	glue, err := WasmExec(ctx, root)
	if err != nil {
		return nil, err
	}
	scripts, err := upstreamScripts(ctx, root)
	if err != nil {
		return nil, err
	}
	words, err := words.Languages(web.Words)
	if err != nil {
		return nil, fmt.Errorf("site: %w", err)
	}
	if err := web.CheckCourse(); err != nil {
		return nil, fmt.Errorf("site: %w", err)
	}
	lessons, err := json.Marshal(web.Lessons())
	if err != nil {
		return nil, fmt.Errorf("site: %w", err)
	}
	licences, err := licencesFile(ctx, root)
	if err != nil {
		return nil, err
	}
	made := append(scripts, licences, content{web.LessonsIndex, web.LessonsIndex, lessons})
	for _, language := range slices.Sorted(maps.Keys(words)) {
		text, err := json.Marshal(words[language]) // sorted
		if err != nil {
			return nil, fmt.Errorf("site: %w", err)
		}
		made = append(made, hashed(wordsPrefix+language+wordsSuffix, text))
	}
	for i, text := range compiled {
		made = append(made, hashed(programs[i].name, text))
	}
	err = fs.WalkDir(web.Files, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() || path.Ext(name) == pageSuffix || name == manifestName || name == offlineSource || name == singleName {
			return err // pages.go, offline.go and single.go use these
		}
		if isNeeded(name) {
			return nil
		}
		text, err := joined(name, glue)
		made = append(made, hashed(name, text))
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("site: %w", err)
	}
	return made, nil
}

// minifiers remove comments and white space. The comments of scripts include their types. Scripts keep their variable
// names, so that people can make sense of an error.
var minifiers = map[string]minify.Minifier{
	".css": &css.Minifier{},
	".js":  &js.Minifier{KeepVarNames: true},
}

// pageFile returns a file of package web in its minified form.
func pageFile(name string) ([]byte, error) {
	text, err := web.Files.ReadFile(name)
	minifier, known := minifiers[path.Ext(name)]
	if err != nil || !known {
		return text, err
	}
	var small bytes.Buffer
	if err := minifier.Minify(minify.New(), &small, bytes.NewReader(text), nil); err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	return small.Bytes(), nil
}
