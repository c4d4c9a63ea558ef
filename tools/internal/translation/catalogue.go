package translation

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/chai2010/gettext-go/po"
	"golang.org/x/text/language"

	"glassraft/core/say"
	"glassraft/core/script"
)

var (
	languageTag = regexp.MustCompile(`^[a-z]{2,3}(-[A-Z][a-z]{3})?(-[A-Z]{2}|-\d{3})?$`)
	name        = regexp.MustCompile(`\{[^{}]+\}`)
	// wordsEntry matches a text in the format of script.Words: its kind, the original and the translation.
	wordsEntry = regexp.MustCompile(`(?m)^[ \t]*([^#=\s]+) (.*?)[ \t]*\n(?:[ \t]*(?:#.*)?\n)*[ \t]*=[ \t]*(.*?)[ \t]*$`)
)

// CheckLanguage returns an error unless a name is a BCP 47 tag of a language, with or without a script and a region.
func CheckLanguage(tag string) error {
	if !languageTag.MatchString(tag) {
		return fmt.Errorf("want a language such as de, pt-BR or zh-Hans, got %q", tag)
	}
	return nil
}

// Names returns the names in a template with their braces, sorted and without duplicates.
func Names(template string) []string {
	return slices.Compact(slices.Sorted(slices.Values(name.FindAllString(template, -1))))
}

// HasWords reports whether a template has letters outside its braces.
func HasWords(template string) bool {
	return strings.ContainsFunc(name.ReplaceAllString(template, ""), unicode.IsLetter)
}

// ParseWords returns the entries of a text in the format of script.Words, with their kinds as comments. It skips all other lines.
func ParseWords(lesson, text string) (entries []po.Message) {
	for _, m := range wordsEntry.FindAllStringSubmatch(text, -1) {
		entries = append(entries, po.Message{
			ExtractedComment: m[1],
			MsgContext:       lesson,
			MsgId:            m[2],
			MsgStr:           m[3],
		})
	}
	return entries
}

// IsTranslated reports whether an entry is complete and not fuzzy.
func IsTranslated(m po.Message) bool { return !m.GetFuzzy() && !slices.Contains(Forms(m), "") }

// Catalogues returns the catalogue of each language in the folder web. The catalogues are usable even if there are faults: they
// leave out files that can't be read, and translations that change a value.
func Catalogues(web fs.FS) (catalogues map[string]say.Catalogue, faults error) {
	catalogues = map[string]say.Catalogue{}
	entries := map[string][]po.Message{}
	for _, pattern := range []string{"translations/*/*.po", "translations/*/*/*.po", "lessons/*.words", "challenges/*.words"} {
		files, _ := fs.Glob(web, pattern) // The patterns are valid.
		for _, file := range files {
			fail := func(err error) { faults = errors.Join(faults, fmt.Errorf("web/%s: %w", file, err)) }
			language, rule, list, err := read(web, file)
			if err != nil {
				fail(err)
				continue
			}
			if path.Ext(file) == ".words" {
				language = sameLanguage(catalogues, language)
			}
			if catalogues[language] == nil {
				catalogues[language] = say.Catalogue{}
			}
			if rule != "" {
				catalogues[language][say.Separator] = rule
			}
			for _, m := range list {
				if IsTranslated(m) {
					if err = checkValues(m); err == nil {
						entries[language] = append(entries[language], m)
						continue
					}
					fail(err)
				}
				// A template such as "{text}." needs an entry, or its values would stay in English.
				if !isFromLesson(m) && !HasWords(m.MsgId+m.MsgIdPlural) {
					m.MsgStr, m.MsgStrPlural = cmp.Or(m.MsgIdPlural, m.MsgId), nil
					entries[language] = append(entries[language], m)
				}
			}
		}
	}
	for language, list := range entries {
		fill(catalogues[language], list)
	}
	return catalogues, faults
}

// sameLanguage returns the known language that a tag stands for, such as zh-Hans for zh or zh-CN, or else the tag. Otherwise one
// lesson's file would make a nearly empty language that hides the full one.
func sameLanguage(known map[string]say.Catalogue, tag string) string {
	inFull := func(tag string) string {
		t := language.Make(tag)
		base, _ := t.Base()
		script, _ := t.Script()
		region, _ := t.Region()
		return fmt.Sprint(base, script, region)
	}
	for _, other := range slices.Sorted(maps.Keys(known)) {
		if known[tag] == nil && inFull(other) == inFull(tag) {
			return other
		}
	}
	return tag
}

// read returns the language, the plural rule and the entries of a file. Only a file that has plurals has a rule.
func read(web fs.FS, file string) (language, rule string, entries []po.Message, err error) {
	lesson, language, _ := strings.Cut(strings.TrimSuffix(path.Base(file), ".words"), ".")
	isPO := path.Ext(file) == ".po"
	if isPO {
		language = strings.Split(file, "/")[1]
	}
	text, err := fs.ReadFile(web, file)
	if err = cmp.Or(err, CheckLanguage(language)); err != nil || !isPO {
		return language, "", ParseWords(lesson, Normalise(text)), err
	}
	parsed, err := ParsePO(Normalise(text))
	if err != nil {
		return "", "", nil, err
	}
	if slices.ContainsFunc(parsed.Messages, func(m po.Message) bool { return m.MsgIdPlural != "" }) {
		_, rule, err = PluralRule(parsed.MimeHeader.PluralForms)
	}
	return language, rule, parsed.Messages, err
}

func isFromLesson(m po.Message) bool { return m.MsgContext != "" && m.MsgIdPlural == "" }

// checkValues returns an error if a translation drops, adds or changes a value.
func checkValues(m po.Message) error {
	original, forms := cmp.Or(m.MsgIdPlural, m.MsgId), Forms(m)
	for _, form := range forms {
		got := Names(form)
		fits := slices.Equal(got, Names(original))
		if m.MsgIdPlural != "" { // Each form may name the number, and one of several forms may follow the English singular.
			fits = fits || slices.Equal(got, Names(original+"{n}")) || len(forms) > 1 && slices.Equal(got, Names(m.MsgId))
		}
		if !fits {
			return fmt.Errorf("the values %v of %q became %v in %q", Names(original), original, got, form)
		}
	}
	if isFromLesson(m) { // script.Translate compares the nodes and numbers.
		lesson := &script.File{Commands: []script.Command{{Action: script.Title{Text: original}}}}
		if _, err := script.Translate(lesson, "title "+original+"\n= "+m.MsgStr); err != nil {
			return errors.New(strings.TrimPrefix(err.Error(), "line 2: "))
		}
	}
	return nil
}

// fill adds entries to a catalogue. The page's own texts get the plain keys first, and then the texts that the list of lessons shows.
// A lesson gets a key of its own only for a text that it translates differently, and never for its title.
func fill(c say.Catalogue, entries []po.Message) {
	kind := func(m po.Message) string { return strings.Split(m.ExtractedComment, ":")[0] }
	rank := func(m po.Message) int {
		if !isFromLesson(m) {
			return -3
		}
		return -1 - slices.Index([]string{"goal", "challenge", "title"}, kind(m))
	}
	slices.SortStableFunc(entries, func(a, b po.Message) int { return rank(a) - rank(b) })
	seen := map[string]bool{} // A PO file comes before the .words of the same lesson, and wins.
	for _, m := range entries {
		key, own := Key(m), Key(m)
		if isFromLesson(m) {
			key = m.MsgId
		}
		switch text := strings.Join(Forms(m), say.Separator); {
		case c[key] == "":
			c[key] = text
		case c[key] != text && !seen[own] && kind(m) != "title":
			c[own] = text
		}
		seen[own] = true
	}
}

// Key identifies an entry within its language. It is the most specific key that the entry can have in a catalogue.
func Key(m po.Message) string {
	switch {
	case m.MsgIdPlural != "":
		return say.Separator + m.MsgIdPlural
	case m.MsgContext != "":
		return m.MsgContext + say.Separator + m.MsgId
	}
	return m.MsgId
}
