package words

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"glassraft/core/script"
)

const (
	suffix       = ".words"
	originalName = "page" + suffix
	lessonSuffix = ".txt"
)

// translation is the translation of a text, and the file that it comes from.
type translation struct{ text, file string }

// Languages returns the translations of all pieces and lesson texts, by language and English text. files holds page.words
// and its translations, such as page.de.words, and the lessons with theirs: lessons/NAME.txt and lessons/NAME.de.words. A
// text has only one translation in a language, because the page looks it up by its English words alone. It returns an error
// that names the file if a translation doesn't fit its original or its file name contains no language, and one that names
// both files if they translate the same text differently.
func Languages(files fs.FS) (map[string]map[string]string, error) {
	text, err := fs.ReadFile(files, originalName)
	if err != nil {
		return nil, fmt.Errorf("words: %w", err)
	}
	original := ParseOriginal(string(text))
	all := map[string]map[string]translation{}
	err = fs.WalkDir(files, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() || name == originalName || path.Ext(name) == lessonSuffix {
			return err
		}
		if path.Ext(name) != suffix {
			return fmt.Errorf("%s: want the name of a lesson (%s) or of a translation (%s)", name, lessonSuffix, suffix)
		}
		base, language, _ := strings.Cut(strings.TrimSuffix(name, suffix), ".")
		if !languageTag.MatchString(language) {
			return fmt.Errorf("%s: want a language in its name, as in page.de%[2]s or page.pt-BR%[2]s, got %q", name, suffix, language)
		}
		words, err := readTranslation(files, original, base, name)
		if err != nil {
			return fmt.Errorf("%s: %w", name, err)
		}
		if all[language] == nil {
			all[language] = map[string]translation{}
		}
		return merge(all[language], name, words)
	})
	if err != nil {
		return nil, fmt.Errorf("words: %w", err)
	}
	languages := map[string]map[string]string{}
	for language, texts := range all {
		languages[language] = map[string]string{}
		for text, s := range texts {
			languages[language][text] = s.text
		}
	}
	return languages, nil
}

// languageTag matches a language as browsers name it, with or without a region.
var languageTag = regexp.MustCompile(`^[a-z]{2,3}(-[A-Z]{2})?$`)

// merge adds the translations of a file to those of the other files in the same language.
func merge(all map[string]translation, file string, words map[string]string) error {
	for _, text := range slices.Sorted(maps.Keys(words)) {
		other, found := all[text]
		if found && other.text != words[text] {
			return fmt.Errorf("%s: %q is translated as %q here, and as %q in %s: want one translation for each text", file, text, words[text], other.text, other.file)
		}
		all[text] = translation{words[text], file}
	}
	return nil
}

// readTranslation returns the translations in the file name. base is the path of the page or lesson that it translates, without
// suffix.
func readTranslation(files fs.FS, original []string, base, name string) (map[string]string, error) {
	text, err := fs.ReadFile(files, name)
	switch {
	case err != nil:
		return nil, err
	case !utf8.Valid(text):
		return nil, errors.New("want the encoding UTF-8")
	case base+suffix == originalName:
		return ParseTranslation(original, string(text))
	}
	return readLessonTranslation(files, base+lessonSuffix, string(text))
}

// readLessonTranslation returns the translation of each text of a lesson.
func readLessonTranslation(files fs.FS, name, words string) (map[string]string, error) {
	text, err := fs.ReadFile(files, name)
	if err != nil {
		return nil, err
	}
	lesson, err := script.Parse(string(text))
	if err != nil {
		return nil, err
	}
	return TranslateLesson(lesson, words)
}

// TranslateLesson returns the translation of each text of a lesson. See script.Translate for the form of words.
func TranslateLesson(lesson *script.File, words string) (map[string]string, error) {
	translations, err := script.Translate(lesson, words)
	if err != nil {
		return nil, err
	}
	return addInterpolated(lesson, translations)
}

// addInterpolated adds the texts as the reader of the lesson sees them, with values from the run instead of the expressions in
// braces: "S1 leads term 2." for "S1 leads term {S1.term}.".
func addInterpolated(lesson *script.File, translations map[string]string) (map[string]string, error) {
	other := *lesson
	other.Commands = slices.Clone(lesson.Commands)
	for i, c := range other.Commands {
		switch a := c.Action.(type) {
		case script.Say:
			var paragraphs []string
			for _, text := range a.Paragraphs() {
				paragraphs = append(paragraphs, translations[text]+paragraphEnd)
			}
			other.Commands[i].Action = script.Say{Text: strings.Join(paragraphs, "\n")}
		case script.Ask:
			a.Question, a.Choices = translations[a.Question], slices.Clone(a.Choices)
			for j, choice := range a.Choices {
				a.Choices[j].Why = translations[choice.Why]
			}
			other.Commands[i].Action = a
		}
	}
	english, err := script.NewRunner(lesson)
	if err != nil {
		return nil, err
	}
	translated, err := script.NewRunner(&other)
	if err != nil {
		return nil, err
	}
	for {
		from, more := english.Step()
		to, _ := translated.Step()
		if !more {
			return translations, nil
		}
		switch from.Command.Action.(type) {
		case script.Ask:
			translations[from.Said] = to.Said
			whys := strings.Split(to.Whys, "\n")
			for i, why := range strings.Split(from.Whys, "\n") {
				if why != "" {
					translations[why] = whys[i]
				}
			}
		case script.Say:
			lines := strings.Split(to.Said, paragraphEnd+"\n")
			for i, text := range (script.Say{Text: from.Said}).Paragraphs() {
				translations[text] = strings.TrimSuffix(lines[i], paragraphEnd)
			}
		}
	}
}

// paragraphEnd marks the end of each translated paragraph, because a translation may end with any character.
const paragraphEnd = "\x00"
