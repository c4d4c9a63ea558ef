package main

import (
	"cmp"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/chai2010/gettext-go/plural"
	"github.com/chai2010/gettext-go/po"

	"glassraft/tools/internal/translation"
)

var (
	// The header is kept as text, because the PO library would drop Plural-Forms from it.
	header       = regexp.MustCompile(`(?m)\A(?:#.*\n|\n)*msgid ""\nmsgstr ".*"\n(?:".*"\n)*`)
	obsoleteMark = regexp.MustCompile(`(?m)^#~ `)
	keywordLine  = regexp.MustCompile(`(?m)^[m"]`)
)

// update rewrites the PO files in a language's folder so that they have the wanted entries, and reports those that lack a translation.
// A translation follows its text from file to file. If the text is gone, it stays as an obsolete entry.
func update(folder string, wanted map[string][]po.Message, report io.Writer) error {
	headers, old, known := map[string]string{}, map[string][]po.Message{}, map[string]po.Message{}
	pluralForms := usualPluralForms(filepath.Base(folder))
	err := fs.WalkDir(os.DirFS(folder), ".", func(file string, _ fs.DirEntry, err error) error {
		if err != nil || filepath.Ext(file) != ".po" {
			return err
		}
		content, err := os.ReadFile(filepath.Join(folder, file))
		text := translation.Normalise(content)
		parsed, invalid := translation.ParsePO(obsoleteMark.ReplaceAllString(text, ""))
		if err = cmp.Or(err, invalid); err != nil {
			return fmt.Errorf("%s: %w", filepath.Join(folder, file), err)
		}
		headers[file] = header.FindString(text)
		if file == page {
			pluralForms = parsed.MimeHeader.PluralForms
		}
		for _, m := range parsed.Messages {
			if m.TranslatorComment+strings.Join(translation.Forms(m), "") != "" {
				old[file] = append(old[file], m)
				if key := translation.Key(m); !translation.IsTranslated(known[key]) {
					known[key] = m
				}
			}
		}
		return nil
	})
	if err != nil {
		return err
	}
	forms, _, err := translation.PluralRule(pluralForms)
	if err != nil {
		return fmt.Errorf("%s: %w", filepath.Join(folder, page), err)
	}
	used := map[string]bool{}
	for file, entries := range wanted {
		headers[file] = cmp.Or(headers[file], headers[page], fmt.Sprintf(newHeader, filepath.Base(folder), pluralForms))
		for _, m := range entries {
			used[translation.Key(m)] = true
		}
	}
	for _, file := range slices.Sorted(maps.Keys(headers)) {
		var text strings.Builder
		text.WriteString(headers[file])
		var missing []string
		for _, m := range wanted[file] {
			was := known[translation.Key(m)]
			m.TranslatorComment, m.Flags, m.MsgStr = was.TranslatorComment, was.Flags, was.MsgStr
			if m.MsgIdPlural != "" {
				m.MsgStrPlural = slices.Concat(was.MsgStrPlural, make([]string, max(forms-len(was.MsgStrPlural), 0)))
			}
			if !translation.IsTranslated(m) {
				missing = append(missing, m.MsgId)
			}
			text.WriteString("\n" + m.String())
		}
		for _, m := range old[file] {
			m.ExtractedComment = ""
			if !used[translation.Key(m)] {
				text.WriteString("\n" + keywordLine.ReplaceAllString(m.String(), "#~ $0"))
			}
		}
		path := filepath.Join(folder, file)
		if len(missing) > 0 {
			fmt.Fprintf(report, "%s: %d of %d missing or fuzzy\n", path, len(missing), len(wanted[file]))
		}
		if isBegun := len(missing) < len(wanted[file]); isBegun { // Otherwise a new language would print thousands of lines.
			for _, text := range missing {
				fmt.Fprintf(report, "\t%q\n", text)
			}
		}
		if err := os.MkdirAll(filepath.Dir(path), 0o777); err != nil {
			return err
		}
		if err := os.WriteFile(path, []byte(text.String()), 0o666); err != nil {
			return err
		}
	}
	return nil
}

const newHeader = `msgid ""
msgstr ""
"Project-Id-Version: Glassraft\n"
"Language: %s\n"
"MIME-Version: 1.0\n"
"Content-Type: text/plain; charset=UTF-8\n"
"Content-Transfer-Encoding: 8bit\n"
"Plural-Forms: %s\n"
`

// usualPluralForms returns the header Plural-Forms for a new language: gettext's, or else that of English.
func usualPluralForms(tag string) string {
	forms := translation.EnglishPlurals
	for _, row := range plural.FormsTable { // A language comes before its regions.
		if strings.HasPrefix(tag+"-", strings.ReplaceAll(row.Lang, "_", "-")+"-") {
			forms = row.Value
		}
	}
	return forms
}
