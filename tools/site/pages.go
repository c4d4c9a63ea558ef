package site

import (
	"bytes"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"glassraft/tools/site/internal/dist"
	"glassraft/tools/site/internal/textedit"
)

const (
	embedClass = "embed" // the class by which the style sheet recognises embed.html
	embedTitle = "Glassraft, embedded"
	// embedScript exchanges messages with the parent page. It comes after boot.js, because it uses the page's API.
	embedScript = `<script defer src="embed.js"></script>`
)

var (
	bodyTag  = regexp.MustCompile(`<body([^>]*)>`)
	titleTag = regexp.MustCompile(`<title>[^<]*</title>`)
)

// buildPages returns the pages and the manifest. The pages have no hash in their names, because people and other sites link to them.
func buildPages(root string, assets Report) ([]dist.Asset, error) {
	manifest, err := readSource(dist.ManifestSource)
	if err != nil {
		return nil, fmt.Errorf("site: %w", err)
	}
	manifestAsset := dist.Hashed(dist.ManifestSource, fillFileNames(manifest, assets))
	assets.Files = append(slices.Clone(assets.Files), File{Name: manifestAsset.Name, Source: manifestAsset.Source})
	text, err := readSource(dist.IndexName)
	if err != nil {
		return nil, fmt.Errorf("site: %w", err)
	}
	index, err := fillIndex(text, assets)
	if err != nil {
		return nil, fmt.Errorf("site: %s: %w", dist.IndexName, err)
	}
	if index, err = fillLanguages(index, assets); err != nil {
		return nil, fmt.Errorf("site: %s: %w", dist.IndexName, err)
	}
	if index, err = prerender(index); err != nil {
		return nil, fmt.Errorf("site: %s: %w", dist.IndexName, err)
	}
	embed, err := makeEmbedPage(index)
	if err != nil {
		return nil, fmt.Errorf("site: %s: %w", dist.EmbedName, err)
	}
	embed = fillFileNames(embed, assets)
	notes, err := readSource(dist.NotesName)
	if err != nil {
		return nil, fmt.Errorf("site: %w", err)
	}
	if notes, err = fillLanguages(fillFileNames(notes, assets), assets); err != nil {
		return nil, fmt.Errorf("site: %s: %w", dist.NotesName, err)
	}
	docs, err := buildDocPages(root, assets)
	if err != nil {
		return nil, err
	}
	return append(docs,
		dist.Fixed(dist.IndexName, index),
		dist.Fixed(dist.EmbedName, embed),
		dist.Fixed(dist.NotesName, notes),
		manifestAsset,
	), nil
}

// fillIndex fills in the names of the files that a page refers to, and the programs' sizes, which are 0 in the source.
func fillIndex(page []byte, assets Report) ([]byte, error) {
	for _, p := range programs {
		file, found := assets.Of(p.name)
		if !found {
			return nil, fmt.Errorf("no %s", p.name)
		}
		for name, bytes := range map[string]int{p.attribute + "-bytes": file.Raw, p.attribute + "-gzip-bytes": file.Gzip} {
			var err error
			if page, err = textedit.ReplaceOnce(page, name+`="0"`, name+`="`+strconv.Itoa(bytes)+`"`); err != nil {
				return nil, err
			}
		}
	}
	return fillFileNames(page, assets), nil
}

// fillLanguages fills in the list of translations: each language with the name of its file.
func fillLanguages(page []byte, assets Report) ([]byte, error) {
	var list []string
	for _, asset := range assets.Files {
		rest, hasPrefix := strings.CutPrefix(asset.Source, translationPrefix)
		language, hasSuffix := strings.CutSuffix(rest, translationSuffix)
		if hasPrefix && hasSuffix {
			list = append(list, language, asset.Name)
		}
	}
	return textedit.ReplaceOnce(page, `data-languages=""`, `data-languages="`+strings.Join(list, " ")+`"`)
}

// fillFileNames replaces the names of the sources that a page refers to by the names with hashes.
func fillFileNames(page []byte, assets Report) []byte {
	for _, asset := range assets.Files {
		page = bytes.ReplaceAll(page, []byte(`"`+asset.Source+`"`), []byte(`"`+asset.Name+`"`))
	}
	return page
}

// makeEmbedPage returns embed.html, which is index.html with a class that makes the style sheet hide parts of the page, and with
// embedScript. So there is no second page to maintain.
func makeEmbedPage(index []byte) ([]byte, error) {
	title := titleTag.FindAll(index, -1)
	body := bodyTag.FindAllSubmatch(index, -1)
	if len(title) != 1 || len(body) != 1 {
		return nil, fmt.Errorf("%d titles and %d bodies, want one of each", len(title), len(body))
	}
	if bytes.Contains(body[0][1], []byte("class=")) {
		return nil, fmt.Errorf("%s has a class already: want none, since the build gives it one", body[0][0])
	}
	page, err := textedit.ReplaceOnce(index, string(title[0]), "<title>"+embedTitle+"</title>")
	if err != nil {
		return nil, err
	}
	if page, err = textedit.ReplaceOnce(page, "</body>", embedScript+"</body>"); err != nil {
		return nil, err
	}
	return textedit.ReplaceOnce(page, string(body[0][0]), `<body class="`+embedClass+`"`+string(body[0][1])+`>`)
}
