package site

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"regexp"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/extension"
	"github.com/yuin/goldmark/parser"

	"glassraft/tools/site/internal/dist"
	"glassraft/tools/site/internal/textedit"
)

// docTemplate is the HTML around the text of each page from docs.
const docTemplate = "reading.html"

// docPage is a page that is rendered from a file in docs, such as teaching.html from docs/teaching.md.
type docPage struct{ name, title string }

// docPages must match [dist.DocPageNames].
var docPages = []docPage{
	{"teaching", "Teaching with Glassraft"},
	{"lessons", "Writing lessons for Glassraft"},
	{"scripts", "Writing scripts for Glassraft"},
	{"language", "Glassraft's script language"},
	{"differences", "Where the Raft paper, the library and etcd differ"},
	{"challenges", "Writing challenges for Glassraft"},
	{"library-faults", "Known faults of etcd/raft"},
}

func (p docPage) fileName() string { return p.name + ".html" }

var (
	lessonLink  = regexp.MustCompile(`"\.\./web/lessons/([a-z0-9-]+)\.txt"`)
	docLink     = regexp.MustCompile(`<a href="[a-z-]+\.md(?:#[^"]*)?">((?s).*?)</a>`)
	htmlComment = regexp.MustCompile(`<!--[^>]*-->\n?`)
)

// buildDocPages renders the docPages.
func buildDocPages(root string, assets Report) (pages []dist.Asset, err error) {
	template, err := readSource(docTemplate)
	if err != nil {
		return nil, fmt.Errorf("site: %w", err)
	}
	for _, p := range docPages {
		text, err := os.ReadFile(filepath.Join(root, "docs", p.name+".md"))
		if err != nil {
			return nil, fmt.Errorf("site: %w", err)
		}
		page, err := p.render(template, text)
		if err != nil {
			return nil, fmt.Errorf("site: %s: %w", p.fileName(), err)
		}
		pages = append(pages, dist.Fixed(p.fileName(), fillFileNames(page, assets)))
	}
	return pages, nil
}

// render converts Markdown to HTML and puts it into the template.
func (p docPage) render(template, text []byte) ([]byte, error) {
	var html bytes.Buffer
	markdown := goldmark.New(
		goldmark.WithExtensions(extension.Table),
		goldmark.WithParserOptions(parser.WithAutoHeadingID()),
	)
	if err := markdown.Convert(htmlComment.ReplaceAll(text, nil), &html); err != nil {
		return nil, err
	}
	page, err := textedit.ReplaceOnce(template, "<title></title>", "<title>"+p.title+"</title>")
	if err != nil {
		return nil, err
	}
	return textedit.ReplaceOnce(page, "<!-- text -->", string(rewriteLinks(html.Bytes())))
}

// rewriteLinks changes the links of a file in docs so that they work in the site. Links to the source files of lessons lead to the
// lessons, and links to other files in docs to their rendered pages. If there is no such page, only the link's text stays.
func rewriteLinks(html []byte) []byte {
	html = lessonLink.ReplaceAll(html, []byte(`"index.html#lesson.$1"`))
	for _, p := range docPages {
		html = bytes.ReplaceAll(html, []byte(`<a href="`+p.name+`.md`), []byte(`<a href="`+p.fileName()))
	}
	return docLink.ReplaceAll(html, []byte("$1"))
}
