package say

import "strings"

// Catalogue maps English texts and templates to their translations. Three kinds of keys contain [Separator]:
//
//   - context + Separator + text: a translation that applies only in one lesson (see [Within]), or to one meaning of a
//     word (see [ShownAs]). The context is the lesson's name or the meaning.
//   - Separator + many, where many is the plural template of [Count]: the language's plural forms, joined by Separator.
//   - Separator alone: the plural rule, a string of 200 digits. Digit n is the index of the plural form for the number
//     n. Larger numbers use digit 100 + n%100.
type Catalogue map[string]string

// Separator separates the parts of a key or a translation in a Catalogue.
const Separator = "\x04"

// rememberedMax is the size of one generation of the cache of translations, and keeps the cache to about 30 MB. A text
// can be evicted once that many others have been cached since it was last built or shown, and then appears in English.
// Normal use takes hours to reach the limit.
const rememberedMax = 50_000

var (
	catalogue Catalogue
	lesson    string // set by Within
	// recent and older are the two generations of the cache, which maps filled-in English texts to their translations.
	// When recent is full, it replaces older.
	recent, older map[string]string
)

// Use sets the catalogue for the texts that are built afterwards; nil selects English. While a catalogue is set,
// neither this package nor the simulator is safe for concurrent use.
func Use(c Catalogue) { catalogue, lesson, recent, older = c, "", map[string]string{}, nil }

// Within makes Shown prefer the translations that are specific to the named lesson or challenge; "" means none.
func Within(name string) {
	if catalogue != nil {
		lesson = name
	}
}

// Shown returns a text in the reader's language, or unchanged if it has no translation.
func Shown(text string) string {
	if catalogue == nil || text == "" {
		return text
	}
	if translated, has := catalogue[lesson+Separator+text]; has && lesson != "" {
		return translated
	}
	if translated, has := recent[text]; has {
		return translated
	}
	if translated, has := older[text]; has {
		remember(text, translated)
		return translated
	}
	if translated, has := catalogue[text]; has {
		return translated
	}
	return text
}

// ShownAs is like Shown for a word that has several meanings, and returns the translation for the given meaning. Both
// arguments must be constants. The result is already translated, so draw it directly.
func ShownAs(meaning, word string) string {
	if translated, has := catalogue[meaning+Separator+word]; has {
		return translated
	}
	return Shown(word)
}

func remember(english, translated string) {
	if len(recent) >= rememberedMax {
		older, recent = recent, map[string]string{}
	}
	recent[english] = removeCJKSpaces(translated)
}

// plural returns the translated template that Count should use for the number n, or "" if there is none.
func (c Catalogue) plural(many string, n int) string {
	if c == nil {
		return ""
	}
	forms, rule := strings.Split(c[Separator+many], Separator), c[Separator]
	n = max(n, -n)
	if n >= 200 {
		n = 100 + n%100
	}
	if n < len(rule) && int(rule[n]-'0') < len(forms) {
		return forms[rule[n]-'0']
	}
	return forms[0]
}

// removeCJKSpaces removes the spaces that don't belong in Chinese or Japanese text. Translated templates have spaces
// around each placeholder, which are needed only if the value is a number or a Latin word.
func removeCJKSpaces(text string) string {
	runes := []rune(text)
	kept := make([]rune, 0, len(runes))
	for i, r := range runes {
		isInnerSpace := r == ' ' && i > 0 && i+1 < len(runes)
		if !isInnerSpace || needsSpace(runes[i-1], runes[i+1]) {
			kept = append(kept, r)
		}
	}
	return string(kept)
}

// needsSpace reports whether to keep a space between two characters. Chinese and Japanese use no space between two CJK
// characters, or next to CJK punctuation.
func needsSpace(before, after rune) bool {
	if isCJKPunctuation(before) || isCJKPunctuation(after) {
		return false
	}
	endsCJK := isCJKLetter(before) || before == '”'
	startsCJK := isCJKLetter(after) || after == '“'
	return !endsCJK || !startsCJK
}

func isCJKPunctuation(r rune) bool { return r >= 0x3000 && r <= 0x303f || r >= 0xff00 && r <= 0xff65 }

func isCJKLetter(r rune) bool { return r >= 0x3040 && r <= 0x9fff }
