package site

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"fmt"
	"io/fs"
	"regexp"
	"slices"
	"strings"
)

const (
	// singleMark shows that a build wrote the file, so that the next one may replace it.
	singleMark = `<meta name="generator" content="glassraft build -single">`

	// singlePolicy is the Content-Security-Policy of the single-file page: nothing leaves the page, and only the scripts and
	// the style with these hashes work.
	singlePolicy = "default-src 'none'; script-src 'wasm-unsafe-eval'%s; style-src%s; img-src data: blob:; worker-src blob:; " +
		"base-uri 'none'; form-action 'none'; require-trusted-types-for 'script'; trusted-types glassraft"
)

var (
	policyText = regexp.MustCompile(`(http-equiv="Content-Security-Policy" content=)"[^"]*"`)
	linkTag    = regexp.MustCompile(` *<link rel="(stylesheet|icon)" href="([^"]*)"[^>]*>\n`)
	scriptTag  = regexp.MustCompile(` *<script (defer )?src="([^"]*)"([^>]*)></script>\n`)
)

// Single writes the page with everything in it into one HTML file, which works without a server. It returns the size of the
// file in bytes. It replaces only a file that an earlier build wrote.
func Single(ctx context.Context, file, root string) (size int, err error) {
	if err := canBeSingle(file); err != nil { // Check this first: compiling can take a minute.
		return 0, err
	}
	report := Report{Brotli: BrotliQuick + 1} // The single file uses only gzip: this is the fastest quality with the best gzip.
	files, err := report.make(ctx, root, folder{})
	if err != nil {
		return 0, err
	}
	return writeSingle(file, files)
}

// Single writes the archived site into one HTML file, as the function [Single] does.
func (a *Archive) Single(file string) (size int, err error) {
	if err := canBeSingle(file); err != nil {
		return 0, err
	}
	texts, err := a.files()
	if err != nil {
		return 0, err
	}
	var files []packed
	for _, f := range a.report.Files {
		if f.Source != offlineName {
			files = append(files, packed{f, map[string][]byte{"": texts[f.Name], gzipSuffix: texts[f.Name+gzipSuffix]}})
		}
	}
	return writeSingle(file, files)
}

// canBeSingle returns an error if a file that no build wrote is in the way.
func canBeSingle(file string) error {
	old, err := readRegular(file)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err == nil && !bytes.Contains(old, []byte(singleMark)) {
		err = notOurs(file)
	}
	if err != nil {
		return fmt.Errorf("site: %w", err)
	}
	return nil
}

func writeSingle(file string, files []packed) (size int, err error) {
	slices.SortFunc(files, func(a, b packed) int { return byName(a.File, b.File) })
	page, err := singlePage(files)
	if err == nil {
		err = writeFile(file, page)
	}
	if err != nil {
		return 0, fmt.Errorf("site: %s: %w", file, err)
	}
	return len(page), nil
}

// single is a page while its files move into it.
type single struct {
	files    []packed
	scripts  strings.Builder // those at the end of the page
	inside   []string        // the sources of the files that the page contains directly; see held for the others
	policies map[string]string
	err      error
}

func singlePage(files []packed) ([]byte, error) {
	s := &single{files: files, policies: map[string]string{}}
	page := s.file(indexName)
	page = replaceTags(page, linkTag, s.link)
	page = replaceTags(page, scriptTag, s.script)
	page, err := replaceOnce(page, "</body>", s.held()+s.scripts.String()+"</body>")
	if err = errors.Join(s.err, err); err != nil {
		return nil, err
	}
	policy := fmt.Sprintf(singlePolicy, s.policies["script"], s.policies["style"])
	if !policyText.Match(page) {
		return nil, errors.New("no Content-Security-Policy")
	}
	page = policyText.ReplaceAll(page, []byte(`${1}"`+policy+`"`))
	return replaceOnce(page, "<head>\n", "<head>\n  "+singleMark+"\n")
}

// replaceTags replaces each tag that matches by what replace returns for its parts.
func replaceTags(page []byte, tag *regexp.Regexp, replace func(parts []string) string) []byte {
	return tag.ReplaceAllFunc(page, func(found []byte) []byte {
		parts := tag.FindSubmatch(found)
		texts := make([]string, len(parts))
		for i, part := range parts {
			texts[i] = string(part)
		}
		return []byte(replace(texts))
	})
}

// file returns a file by its name in the site.
func (s *single) file(name string) []byte {
	i := slices.IndexFunc(s.files, func(f packed) bool { return f.Name == name })
	if i < 0 {
		s.err = errors.Join(s.err, fmt.Errorf("no %s", name))
		return nil
	}
	s.inside = append(s.inside, s.files[i].Source)
	return s.files[i].texts[""]
}

// inline returns an element that contains a script or a style, and allows it in the policy.
func (s *single) inline(tag, attributes string, text []byte) string {
	s.checkInside(tag, text)
	sum := sha256.Sum256(text)
	s.policies[tag] += " 'sha256-" + base64.StdEncoding.EncodeToString(sum[:]) + "'"
	return "<" + tag + attributes + ">" + string(text) + "</" + tag + ">\n"
}

// checkInside notes an error if a text would not stay inside its element.
func (s *single) checkInside(tag string, text []byte) {
	if lower := bytes.ToLower(text); bytes.Contains(lower, []byte("</"+tag)) || bytes.Contains(lower, []byte("<!--")) {
		s.err = errors.Join(s.err, fmt.Errorf("a %s contains </%s or <!--, which HTML takes for its end", tag, tag))
	}
}

func (s *single) link(parts []string) string {
	rel, name := parts[1], parts[2]
	if rel == "stylesheet" {
		return s.inline("style", "", s.file(name))
	}
	return `<link rel="icon" href="data:image/svg+xml;base64,` + base64.StdEncoding.EncodeToString(s.file(name)) + "\">\n"
}

// script moves deferred scripts to the end of the page, because a script inside the page cannot be deferred. The others lose
// their attributes, so that preload.js does not request the program before single-file.js can answer.
func (s *single) script(parts []string) string {
	deferred, name, attributes := parts[1] != "", parts[2], parts[3]
	if !deferred {
		return s.inline("script", "", s.file(name))
	}
	s.scripts.WriteString(s.inline("script", attributes, s.file(name)))
	return ""
}

// held returns the elements in which single-file.js finds all other files that the page can ask for.
func (s *single) held() string {
	var held strings.Builder
	for _, f := range s.files {
		text := base64.StdEncoding.EncodeToString(f.texts[gzipSuffix])
		switch {
		case slices.Contains(s.inside, f.Source), slices.Contains(notSingle, f.Source):
			continue
		case strings.HasPrefix(f.Source, "worker/"), f.Source == licencesName: // People can read the licences in the file itself.
			s.checkInside("script", f.texts[""])
			text = string(f.texts[""])
		}
		held.WriteString(`<script type="text/plain" data-file="` + f.Name + `">` + text + "</script>\n")
	}
	return held.String()
}

// notSingle are the other pages with their files, and what an installed page needs.
var notSingle = append([]string{embedName, "embed.js", notesName, "notes.js", "reading.css", manifestName, "icon-512.png"}, readingNames...)
