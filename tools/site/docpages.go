package site

import (
	"bytes"
	"encoding/json"
	"fmt"
	"html"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/yuin/goldmark/v2/extension"
	"github.com/yuin/goldmark/v2/parser"
	render "github.com/yuin/goldmark/v2/renderer/html"

	"glassraft/tools/site/internal/dist"
	"glassraft/tools/site/internal/textedit"
)

// docTemplate is the HTML around the text of each page of the manual.
const docTemplate = "reading.html"

// docPage is a page of the manual, such as teaching.html from docs/teaching.md.
type docPage struct {
	dist.DocPage
	title    string
	body     string // in HTML
	sections []docSection
}

// docSection is a heading with its text, as the manual's search finds it.
type docSection struct {
	Address string `json:"address"`
	Page    string `json:"page"`
	Heading string `json:"heading"`
	Text    string `json:"text"`
	level   string
}

var (
	htmlComment = regexp.MustCompile(`<!--[^>]*-->\n?`)
	htmlTag     = regexp.MustCompile(`<[^>]*>`)
	headingTag  = regexp.MustCompile(`<h([1-3]) id="([^"]*)">(.*?)</h[1-3]>`)
)

// buildDocPages returns the pages of the manual, with the index for their search.
func buildDocPages(root string, assets Report) ([]dist.Asset, error) {
	template, err := readSource(docTemplate)
	if err != nil {
		return nil, fmt.Errorf("site: %w", err)
	}
	var pages []docPage
	var sections []docSection
	for _, listed := range dist.DocPages {
		p, err := readDocPage(root, listed)
		if err != nil {
			return nil, fmt.Errorf("site: %s: %w", listed.FileName(), err)
		}
		pages, sections = append(pages, p), append(sections, p.sections...)
	}
	index, err := json.Marshal(sections)
	if err != nil {
		return nil, fmt.Errorf("site: %w", err)
	}
	files := []dist.Asset{dist.Hashed(dist.DocIndexSource, index)}
	assets.Files = append(slices.Clone(assets.Files), File{Name: files[0].Name, Source: files[0].Source})
	for _, p := range pages {
		page, err := p.fill(template, pages)
		if err != nil {
			return nil, fmt.Errorf("site: %s: %w", p.FileName(), err)
		}
		files = append(files, dist.Fixed(p.FileName(), fillFileNames(page, assets)))
	}
	return files, nil
}

// readDocPage converts a page from Markdown.
func readDocPage(root string, listed dist.DocPage) (docPage, error) {
	text, err := readMarkdown(filepath.Join(root, "docs"), listed.Name)
	if err != nil {
		return docPage{}, err
	}
	text = htmlComment.ReplaceAll(text, nil)
	tree := parser.New(parser.WithExtensions(extension.NewTableParser()), parser.WithAutoHeadingID(), parser.WithAttribute()).Parse(text)
	var converted bytes.Buffer
	if err := render.New(render.WithExtensions(extension.NewTableHTMLRenderer())).Render(&converted, text, tree); err != nil {
		return docPage{}, err
	}
	p := docPage{DocPage: listed}
	if p.body, err = rewriteLinks(converted.String()); err != nil {
		return docPage{}, err
	}
	p.findSections()
	// A table may be wider than a phone, and the keyboard must be able to scroll it.
	p.body = strings.NewReplacer("<table>", `<div class="table" tabindex="0"><table>`, "</table>", "</table></div>").Replace(p.body)
	return p, nil
}

// readMarkdown returns the text of a page. Those of the questions, the example driver's source and the recipes are made from their files.
func readMarkdown(folder, name string) ([]byte, error) {
	switch name {
	case dist.QuestionsPage:
		return questionsMarkdown()
	case dist.DriverSourcePage:
		return listingMarkdown("# The example driver's source\n\n[Writing a driver](driver.md) explains these files.\n", filepath.Join(folder, "driver", "*.go"))
	case dist.RecipesPage:
		return listingMarkdown("# Recipes\n\n[Hosting](hosting.md) and [Finding a run](find.md) explain these files.\n", filepath.Join(folder, "recipes", "*.*"))
	}
	return os.ReadFile(filepath.Join(folder, name+".md"))
}

// listingMarkdown returns a page that shows the files that match pattern, apart from tests.
func listingMarkdown(introduction, pattern string) ([]byte, error) {
	files, err := filepath.Glob(pattern)
	if err != nil {
		return nil, err
	}
	text := []byte(introduction)
	for _, file := range files {
		if strings.HasSuffix(file, "_test.go") {
			continue
		}
		source, err := os.ReadFile(file)
		if err != nil {
			return nil, err
		}
		text = fmt.Appendf(text, "\n## %s\n\n```%s\n%s```\n", filepath.Base(file), filepath.Ext(file)[1:], source)
	}
	return text, nil
}

func plainText(markup string) string {
	return strings.Join(strings.Fields(html.UnescapeString(htmlTag.ReplaceAllString(markup, ""))), " ")
}

func (p *docPage) findSections() {
	texts := headingTag.Split(p.body, -1)[1:]
	for i, match := range headingTag.FindAllStringSubmatch(p.body, -1) {
		s := docSection{Address: p.FileName() + "#" + match[2], Heading: plainText(match[3]), Text: plainText(texts[i]), level: match[1]}
		if i == 0 {
			p.title = s.Heading
		}
		s.Page = p.title
		p.sections = append(p.sections, s)
	}
}

// fill puts the page into the template.
func (p docPage) fill(template []byte, all []docPage) (page []byte, err error) {
	page = template
	head := "<title>" + html.EscapeString(p.title) + " · Glassraft</title>"
	if p.Name == dist.QuestionsPage {
		head += questionsDescription
	}
	for _, part := range [][2]string{
		{"<title></title>", head},
		{"<!-- navigation -->", p.navigation(all)},
		{"<!-- text -->", p.body},
	} {
		if page, err = textedit.ReplaceOnce(page, part[0], part[1]); err != nil {
			return nil, err
		}
	}
	return page, nil
}

// navigation returns the list of all pages in their groups, with the sections of this one.
func (p docPage) navigation(all []docPage) string {
	var b strings.Builder
	group := ""
	for _, other := range all {
		if other.Group == "" {
			continue
		}
		if other.Group != group {
			group = other.Group
			fmt.Fprintf(&b, "<h2>%s</h2>\n", group)
		}
		if other.Name != p.Name {
			fmt.Fprintf(&b, "<a href=%q>%s</a>\n", other.FileName(), html.EscapeString(other.title))
			continue
		}
		fmt.Fprintf(&b, "<a href=%q aria-current=\"page\">%s</a>\n", other.FileName(), html.EscapeString(other.title))
		for _, s := range p.sections {
			if s.level == "2" {
				fmt.Fprintf(&b, "<a class=\"section\" href=%q>%s</a>\n", s.Address, html.EscapeString(s.Heading))
			}
		}
	}
	return b.String()
}
