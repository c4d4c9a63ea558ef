package site

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"regexp"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/extension"
)

// readingTemplate is the page around the text of each reading page.
const readingTemplate = "reading" + pageSuffix

// readingPage is a page made from a file in docs, such as teaching.html from docs/teaching.md.
type readingPage struct{ name, title string }

var readingPages = []readingPage{
	{"teaching", "Teaching with Glassraft"},
	{"lessons", "Writing lessons for Glassraft"},
	{"scripts", "Writing scripts for Glassraft"},
}

// readingNames are the names of these pages in the site.
var readingNames = func() (names []string) {
	for _, p := range readingPages {
		names = append(names, p.name+pageSuffix)
	}
	return names
}()

var (
	lessonFile = regexp.MustCompile(`"\.\./web/lessons/([a-z0-9-]+)\.txt"`)
	docsFile   = regexp.MustCompile(`<a href="[a-z-]+\.md(?:#[^"]*)?">([^<]*)</a>`)
	comment    = regexp.MustCompile(`<!--[^>]*-->\n?`)
)

// reading returns the reading pages.
func reading(root string, parts Report) (pages []content, err error) {
	template, err := readSource(readingTemplate)
	if err != nil {
		return nil, fmt.Errorf("site: %w", err)
	}
	for i, p := range readingPages {
		text, err := os.ReadFile(filepath.Join(root, "docs", p.name+".md"))
		if err != nil {
			return nil, fmt.Errorf("site: %w", err)
		}
		page, err := p.of(template, text)
		if err != nil {
			return nil, fmt.Errorf("site: %s: %w", readingNames[i], err)
		}
		pages = append(pages, content{readingNames[i], readingNames[i], named(page, parts)})
	}
	return pages, nil
}

// of puts the text of a file in docs into the template.
func (p readingPage) of(template, text []byte) ([]byte, error) {
	var html bytes.Buffer
	if err := goldmark.New(goldmark.WithExtensions(extension.Table)).Convert(comment.ReplaceAll(text, nil), &html); err != nil {
		return nil, err
	}
	page, err := replaceOnce(template, "<title></title>", "<title>"+p.title+"</title>")
	if err != nil {
		return nil, err
	}
	return replaceOnce(page, "<!-- text -->", string(linked(html.Bytes())))
}

// linked changes the links of a file in docs so that they work in the site. Links to the source files of lessons lead to the
// lessons, and links to other files in docs to their reading pages. If there is no such page, only the link's text stays.
func linked(html []byte) []byte {
	html = lessonFile.ReplaceAll(html, []byte(`"index.html#lesson.$1"`))
	for _, p := range readingPages {
		html = bytes.ReplaceAll(html, []byte(`<a href="`+p.name+`.md`), []byte(`<a href="`+p.name+pageSuffix))
	}
	return docsFile.ReplaceAll(html, []byte("$1"))
}
