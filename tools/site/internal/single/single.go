package single

import (
	"bytes"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"fmt"
	"html"
	"io/fs"
	"regexp"
	"slices"
	"strings"

	"glassraft/tools/site/internal/dist"
	"glassraft/tools/site/internal/textedit"
)

const (
	// generatorTag marks a file as written by a build, so that the next build may replace it.
	generatorTag = `<meta name="generator" content="glassraft build -single">`

	// policyFormat is the Content-Security-Policy of the single-file page: nothing leaves the page, and only the scripts and
	// the style with these hashes work.
	policyFormat = "default-src 'none'; script-src 'wasm-unsafe-eval'%s; style-src%s; img-src data: blob:; worker-src blob:; " +
		"base-uri 'none'; form-action 'none'; require-trusted-types-for 'script'; trusted-types glassraft"
)

var (
	policyAttribute = regexp.MustCompile(`(http-equiv="Content-Security-Policy" content=)"[^"]*"`)
	manualLink      = regexp.MustCompile(` *<noscript><a [^>]*href="[a-z-]+\.html">[^<]*</a></noscript>\n`)
	linkTag         = regexp.MustCompile(` *<link rel="(stylesheet|icon)" href="([^"]*)"[^>]*>\n`)
	imageTag        = regexp.MustCompile(`(<img [^>]*src=)"([^"]*\.png)"`)
	scriptTag       = regexp.MustCompile(` *<script (defer )?src="([^"]*)"([^>]*)></script>\n`)
)

// Opened is a script or a saved run that the page opens instead of its home page. The zero value stands for none.
type Opened struct{ Name, Content string }

// element returns the element in which wasm/startup.go finds the file, or "" if there is no file.
func (o Opened) element() string {
	if o.Content == "" {
		return ""
	}
	const format = `<script type="text/plain" id="opened-file" data-name="%s">%s</script>` + "\n"
	return fmt.Sprintf(format, html.EscapeString(o.Name), base64.StdEncoding.EncodeToString([]byte(o.Content)))
}

// Write writes a site into one HTML file, and returns the file's size in bytes. Call [CheckTarget] first.
func Write(file string, report dist.Report, contents dist.Contents, opened Opened) (size int, err error) {
	page, err := render(report, contents)
	if err == nil {
		// The element must precede preload.js, which hides the home page if it finds it.
		page = bytes.Replace(page, []byte("<title>"), []byte(opened.element()+"<title>"), 1)
		err = dist.WriteAtomically(file, page)
	}
	if err != nil {
		return 0, fmt.Errorf("site: %s: %w", file, err)
	}
	return len(page), nil
}

// CheckTarget returns an error if a file that no build wrote is in the way.
func CheckTarget(file string) error {
	old, err := dist.ReadRegular(file)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err == nil && !bytes.Contains(old, []byte(generatorTag)) {
		err = dist.ForeignFileError(file)
	}
	if err != nil {
		return fmt.Errorf("site: %w", err)
	}
	return nil
}

// inliner moves a site's files into its page.
type inliner struct {
	contents dist.Contents
	deferred strings.Builder   // the script elements for the end of the page
	inlined  []string          // the names of the files that have replaced the tags that referred to them
	hashes   map[string]string // the hashes of the inline elements by tag name, formatted for the Content-Security-Policy
	err      error
}

func render(report dist.Report, contents dist.Contents) ([]byte, error) {
	in := &inliner{contents: contents, hashes: map[string]string{}}
	page := manualLink.ReplaceAll(in.useFile(dist.IndexName), nil) // The file has no manual beside it.
	page = replaceTags(page, linkTag, in.inlineLink)
	page = replaceTags(page, imageTag, in.inlineImage)
	page = replaceTags(page, scriptTag, in.inlineScript)
	page, err := textedit.ReplaceOnce(page, "</body>", in.dataElements(report)+in.deferred.String()+"</body>")
	if err = errors.Join(in.err, err); err != nil {
		return nil, err
	}
	policy := fmt.Sprintf(policyFormat, in.hashes["script"], in.hashes["style"])
	if !policyAttribute.Match(page) {
		return nil, errors.New("no Content-Security-Policy")
	}
	page = policyAttribute.ReplaceAll(page, []byte(`${1}"`+policy+`"`))
	return textedit.ReplaceOnce(page, "<head>\n", "<head>\n  "+generatorTag+"\n")
}

// replaceTags replaces each tag that matches by the result of replace, which receives the submatches.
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

// useFile returns a file, and records that the page contains it.
func (in *inliner) useFile(name string) []byte {
	data, found := in.contents[name]
	if !found {
		in.err = errors.Join(in.err, fmt.Errorf("no %s", name))
	}
	in.inlined = append(in.inlined, name)
	return data
}

// inlineElement returns an element that contains a script or a style, and allows it in the policy.
func (in *inliner) inlineElement(tag, attributes string, text []byte) string {
	in.checkInlinable(tag, text)
	sum := sha256.Sum256(text)
	in.hashes[tag] += " 'sha256-" + base64.StdEncoding.EncodeToString(sum[:]) + "'"
	return "<" + tag + attributes + ">" + string(text) + "</" + tag + ">\n"
}

// checkInlinable records an error if a text would end its element early.
func (in *inliner) checkInlinable(tag string, text []byte) {
	lower := bytes.ToLower(text)
	if bytes.Contains(lower, []byte("</"+tag)) || bytes.Contains(lower, []byte("<!--")) {
		in.err = errors.Join(in.err, fmt.Errorf("a %s contains </%s or <!--, which HTML takes for its end", tag, tag))
	}
}

func (in *inliner) inlineLink(parts []string) string {
	rel, name := parts[1], parts[2]
	if rel == "stylesheet" {
		return in.inlineElement("style", "", in.useFile(name))
	}
	return `<link rel="icon" href="data:image/svg+xml;base64,` + base64.StdEncoding.EncodeToString(in.useFile(name)) + "\">\n"
}

func (in *inliner) inlineImage(parts []string) string {
	return parts[1] + `"data:image/png;base64,` + base64.StdEncoding.EncodeToString(in.useFile(parts[2])) + `"`
}

// inlineScript moves deferred scripts to the end of the page, because a script inside the page cannot be deferred. Other scripts
// lose their attributes, so that preload.js does not request the program before single-file.js is ready to provide it.
func (in *inliner) inlineScript(parts []string) string {
	deferred, name, attributes := parts[1] != "", parts[2], parts[3]
	if !deferred {
		return in.inlineElement("script", "", in.useFile(name))
	}
	in.deferred.WriteString(in.inlineElement("script", attributes, in.useFile(name)))
	return ""
}

// dataElements returns the elements in which single-file.js finds all other files that the page can ask for.
func (in *inliner) dataElements(report dist.Report) string {
	var elements strings.Builder
	for _, f := range report.Files {
		text := base64.StdEncoding.EncodeToString(in.contents[f.Name+dist.GzipSuffix])
		switch {
		case slices.Contains(in.inlined, f.Name), isExcluded(f.Source):
			continue
		case strings.HasPrefix(f.Source, "worker/"), f.Source == dist.LicencesName: // People can read the licences in the file itself.
			in.checkInlinable("script", in.contents[f.Name])
			text = string(in.contents[f.Name])
		}
		elements.WriteString(`<script type="text/plain" data-file="` + f.Name + `">` + text + "</script>\n")
	}
	return elements.String()
}

func isExcluded(source string) bool {
	return slices.Contains(excluded, source) || strings.HasPrefix(source, dist.FirstScreenPrefix)
}

// excluded lists the files that the single file doesn't need: the other pages with their pictures, and the files for installing and offline use.
var excluded = slices.Concat([]string{
	dist.EmbedName, "embed.js", dist.PlayerName, dist.NotesName, "notes.js", "reading.css", "reading.js",
	dist.DocIndexSource,
	dist.ManifestSource, dist.ServiceWorkerName, "icon-512.png",
}, dist.DocPageNames, dist.DocPictureSources)
