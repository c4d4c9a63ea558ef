package say

import "strings"

// Catalogue maps English texts and templates to their translations. It has three special cases, which use [Separator]:
//
//   - A translation that holds only in one lesson, or for one meaning, has that and Separator in front of its key.
//   - The templates of Count have the key Separator + many. Their translation lists the language's plural forms, with Separator between them.
//   - The key Separator alone says which form each number from 0 to 199 takes, with one digit for each. Larger numbers take the
//     form of 100 + n%100.
type Catalogue map[string]string

// Separator separates the parts of a key or a translation in a Catalogue.
const Separator = "\x04"

// rememberedMax limits the filled translations that are kept, to about 30 MB. Those that have not been made or shown while that
// many others were made are forgotten, and appear in English. Free play takes hours to get there.
const rememberedMax = 50_000

var (
	catalogue Catalogue
	lesson    string
	// recent and older map English texts that were filled in to their translations. A full recent replaces older.
	recent, older map[string]string
)

// Use sets the language of Shown; nil stands for English. It applies to texts that are made afterwards. With a catalogue, neither this
// package nor the engine may be used by several goroutines at once.
func Use(c Catalogue) { catalogue, lesson, recent, older = c, "", map[string]string{}, nil }

// Within prefers the translations of the lesson or challenge with this name from now on; "" stands for none.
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

// ShownAs is like Shown for a word that has several meanings, and returns its translation for one of them. Both arguments must be
// constants, and the result must be drawn as it is.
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

// plural returns the translation of a template of Count for a number, or "".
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

// removeCJKSpaces removes the spaces that Chinese and Japanese don't write. A template has spaces around a name, because its
// value may be a number or a Latin word.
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

// needsSpace reports whether a space stays between two characters. Chinese and Japanese have none between two of their
// characters, or next to their punctuation.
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
