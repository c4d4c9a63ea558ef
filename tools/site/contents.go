package site

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"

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
	for _, name := range entryPoints {
		text, err := bundle(name, glue, nil)
		if err != nil {
			return nil, err
		}
		made = append(made, hashed(name, text))
	}
	for _, name := range icons {
		text, err := readSource(name)
		if err != nil {
			return nil, fmt.Errorf("site: %w", err)
		}
		made = append(made, hashed(name, text))
	}
	return made, nil
}

// icons are the sources that the build copies unchanged.
var icons = []string{"icon.svg", "icon-512.png"}
