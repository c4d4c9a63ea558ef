package site

import (
	"bytes"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

const (
	indexName = "index" + pageSuffix
	embedName = "embed" + pageSuffix
	notesName = "notes" + pageSuffix

	embedClass = "embed" // the class by which the style sheet recognises embed.html
	embedTitle = "Glassraft, embedded"
	// embedScript answers the page around embed.html. It comes after the other scripts, whose globals it needs.
	embedScript = `<script defer src="embed.js"></script>`

	manifestName = "manifest.json" // what a browser needs to know to install the page
)

var (
	bodyTag  = regexp.MustCompile(`<body([^>]*)>`)
	titleTag = regexp.MustCompile(`<title>[^<]*</title>`)
)

// pages returns the pages and the manifest. The pages have no hash in their names, because people and other sites link to them.
func pages(root string, parts Report) ([]content, error) {
	manifest, err := readSource(manifestName)
	if err != nil {
		return nil, fmt.Errorf("site: %w", err)
	}
	installs := hashed(manifestName, named(manifest, parts))
	parts.Files = append(slices.Clone(parts.Files), File{Name: installs.name, Source: installs.source})
	text, err := readSource(indexName)
	if err != nil {
		return nil, fmt.Errorf("site: %w", err)
	}
	index, err := indexOf(text, parts)
	if err != nil {
		return nil, fmt.Errorf("site: %s: %w", indexName, err)
	}
	if index, err = spoken(index, parts); err != nil {
		return nil, fmt.Errorf("site: %s: %w", indexName, err)
	}
	if index, err = opened(index); err != nil {
		return nil, fmt.Errorf("site: %s: %w", indexName, err)
	}
	embed, err := embedOf(index)
	if err != nil {
		return nil, fmt.Errorf("site: %s: %w", embedName, err)
	}
	embed = named(embed, parts)
	notes, err := readSource(notesName)
	if err != nil {
		return nil, fmt.Errorf("site: %w", err)
	}
	if notes, err = spoken(named(notes, parts), parts); err != nil {
		return nil, fmt.Errorf("site: %s: %w", notesName, err)
	}
	reading, err := reading(root, parts)
	if err != nil {
		return nil, err
	}
	return append(reading, content{indexName, indexName, index}, content{embedName, embedName, embed}, content{notesName, notesName, notes}, installs), nil
}

// indexOf fills in the names of the files that a page refers to, and the programs' sizes, which are 0 in the source.
func indexOf(page []byte, parts Report) ([]byte, error) {
	for _, p := range programs {
		file, found := parts.Of(p.name)
		if !found {
			return nil, fmt.Errorf("no %s", p.name)
		}
		for name, bytes := range map[string]int{p.attribute + "-bytes": file.Raw, p.attribute + "-gzip-bytes": file.Gzip} {
			var err error
			if page, err = replaceOnce(page, name+`="0"`, name+`="`+strconv.Itoa(bytes)+`"`); err != nil {
				return nil, err
			}
		}
	}
	return named(page, parts), nil
}

// spoken fills in the list of translations: each language with the name of its file.
func spoken(page []byte, parts Report) ([]byte, error) {
	var list []string
	for _, part := range parts.Files {
		rest, begins := strings.CutPrefix(part.Source, wordsPrefix)
		if language, ends := strings.CutSuffix(rest, wordsSuffix); begins && ends {
			list = append(list, language, part.Name)
		}
	}
	return replaceOnce(page, `data-languages=""`, `data-languages="`+strings.Join(list, " ")+`"`)
}

// named fills in the names of the files that a page refers to.
func named(page []byte, parts Report) []byte {
	for _, part := range parts.Files {
		page = bytes.ReplaceAll(page, []byte(`"`+part.Source+`"`), []byte(`"`+part.Name+`"`))
	}
	return page
}

// embedOf returns embed.html, which is index.html with a class that makes the style sheet hide parts of the page, and with
// embedScript. So there is no second page to maintain.
func embedOf(index []byte) ([]byte, error) {
	title := titleTag.FindAll(index, -1)
	body := bodyTag.FindAllSubmatch(index, -1)
	if len(title) != 1 || len(body) != 1 {
		return nil, fmt.Errorf("%d titles and %d bodies, want one of each", len(title), len(body))
	}
	if bytes.Contains(body[0][1], []byte("class=")) {
		return nil, fmt.Errorf("%s has a class already: want none, since the build gives it one", body[0][0])
	}
	page, err := replaceOnce(index, string(title[0]), "<title>"+embedTitle+"</title>")
	if err != nil {
		return nil, err
	}
	if page, err = replaceOnce(page, "</body>", embedScript+"</body>"); err != nil {
		return nil, err
	}
	return replaceOnce(page, string(body[0][0]), `<body class="`+embedClass+`"`+string(body[0][1])+`>`)
}

// replaceOnce replaces a text that must occur exactly once.
func replaceOnce(page []byte, old, new string) ([]byte, error) {
	if n := bytes.Count(page, []byte(old)); n != 1 {
		return nil, fmt.Errorf("holds %s %d times, want once", old, n)
	}
	return bytes.Replace(page, []byte(old), []byte(new), 1), nil
}
