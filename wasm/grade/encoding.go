package grade

import (
	"bytes"
	"cmp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/htmlindex"

	"glassraft/core/say"
	"glassraft/wasm/grade/table"
)

// Excel saves CSV in the local Windows code page, and the file doesn't say which one. So we try each encoding, and
// prefer the one that produces known words: a column header, or a name from a result. Failing that, we pick the one
// with the fewest implausible characters.

// sampleBytesMax limits how much of a file is decoded in each encoding.
const sampleBytesMax = 16 << 10

// charsetFor returns a function that decodes a non-Unicode file, and adds a note about the encoding that it used. names
// are names that the file is likely to contain.
func (r *reader) charsetFor(source string, names []string) func([]byte) string {
	return func(content []byte) string {
		source := say.Verbatim(clean(source, sourceLengthMax))
		if r.Encoding != "" {
			r.note(table.AboutEncoding, false, say.Fill("{file} was read as {encoding}.", source, r.Encoding))
			return decodeAs(r.Encoding, content)
		}
		if isMostlyUTF8(content) {
			return fromDamagedUTF8(content)
		}
		best, rivals := guessEncoding(content, slices.Concat(names, namesInLinks(string(content))))
		text := say.Fill("{file} was read as {encoding}.", source, best)
		if len(rivals) > 0 {
			text = say.Fill("{file} was read as {encoding}, but may be {others}. Check the names.", source, best, say.Alternatives(rivals))
		}
		r.note(table.AboutEncoding, len(rivals) > 0, text)
		return decodeAs(best, content)
	}
}

func validateEncoding(name string) error {
	if _, err := htmlindex.Get(name); name != "" && err != nil {
		return say.Error("{name} is not a known encoding; try one of {encodings}", clean(name, nameLengthMax), strings.Join(table.Encodings, ", "))
	}
	return nil
}

// decodeAs decodes content from the named encoding. If the name is unknown, it falls back on fromDamagedUTF8.
func decodeAs(name string, content []byte) string {
	if e, err := htmlindex.Get(name); err == nil {
		if text, err := e.NewDecoder().Bytes(content); err == nil {
			return string(text)
		}
	}
	return fromDamagedUTF8(content)
}

// fromDamagedUTF8 decodes UTF-8, but reads invalid bytes as Windows-1252, so that one bad byte doesn't spoil the rest.
func fromDamagedUTF8(content []byte) string {
	var b strings.Builder
	for len(content) > 0 {
		r, size := utf8.DecodeRune(content)
		if r == utf8.RuneError && size == 1 {
			r = charmap.Windows1252.DecodeByte(content[0])
		}
		b.WriteRune(r)
		content = content[size:]
	}
	return b.String()
}

// isMostlyUTF8 reports whether a file is UTF-8 with a few bad bytes. Other encodings give valid sequences by chance, but far fewer.
func isMostlyUTF8(content []byte) bool {
	good, bad := 0, 0
	for _, r := range string(content) {
		if r == utf8.RuneError {
			bad++
		} else if r >= utf8.RuneSelf {
			good++
		}
	}
	return bytes.HasPrefix(content, []byte("\ufeff")) || good >= 3*bad
}

// namesInLinks returns the names in the first results to which a text links.
func namesInLinks(text string) (names []string) {
	const textBytesMax = 32 << 10
	for _, l := range findLinks(text[:min(len(text), textBytesMax)], resultPrefix) {
		if name := l.name(); name != "" {
			names = append(names, name)
		}
	}
	return names
}

// decoding is a file's sample in one encoding.
type decoding struct {
	encoding, text string
	knownWords     int // the number of words that are known names or column headers
	oddities       int
}

// guessEncoding returns the likeliest encoding, and others that are about as likely but give a different text.
func guessEncoding(content []byte, names []string) (best string, rivals []string) {
	known := map[string]bool{}
	for _, name := range names {
		for _, word := range splitWords(strings.ToLower(name)) {
			known[word] = true
		}
	}
	sample := sampleOf(content)
	var all []decoding
	for _, name := range table.Encodings {
		d := decoding{encoding: name, text: decodeAs(name, sample)}
		if !slices.ContainsFunc(all, func(other decoding) bool { return other.text == d.text }) {
			d.rate(known)
			all = append(all, d)
		}
	}
	slices.SortStableFunc(all, func(a, b decoding) int { return cmp.Or(b.knownWords-a.knownWords, a.oddities-b.oddities) })
	const rivalsMax = 3
	for _, d := range all[1:] {
		// Allow one extra oddity, which may be a real symbol or an unusual name, and more if even the best has some.
		isAsLikely := d.knownWords == all[0].knownWords && d.oddities <= 2*all[0].oddities+1
		if isAsLikely && len(rivals) < rivalsMax {
			rivals = append(rivals, d.encoding)
		}
	}
	return all[0].encoding, rivals
}

// sampleOf returns a file's first non-ASCII cells, one per line. Splitting before decoding is safe, because no encoding
// uses these separator bytes inside a character.
func sampleOf(content []byte) (sample []byte) {
	isSeparator := func(r rune) bool { return strings.ContainsRune(",;\t\r\n\"<>/", r) }
	for cell := range bytes.FieldsFuncSeq(content, isSeparator) {
		if len(sample) < sampleBytesMax && slices.Max(cell) >= utf8.RuneSelf {
			sample = append(append(sample, cell[:min(len(cell), sampleBytesMax)]...), '\n')
		}
	}
	return sample
}

// rate counts the known words and the oddities of a decoding.
func (d *decoding) rate(known map[string]bool) {
	isWide := func(r rune) bool { return r >= utf8.RuneSelf }
	for cell := range strings.Lines(d.text) {
		for _, word := range splitWords(strings.ToLower(cell)) {
			if strings.ContainsFunc(word, isWide) && (known[word] || isHeadingWord(word)) {
				d.knownWords++
			}
		}
		var before [2]rune
		for _, r := range cell {
			if isImplausible(before, r) || d.encoding == "euc-kr" && unicode.Is(unicode.Han, r) {
				d.oddities++
			}
			before = [2]rune{before[1], r}
		}
	}
}

// isImplausible reports whether r is unlikely to follow the two characters in before, in a name or a column header.
func isImplausible(before [2]rune, r rune) bool {
	isAccented := func(r rune) bool { return r >= utf8.RuneSelf && unicode.Is(unicode.Latin, r) }
	previous := before[1]
	const halfWidthKanaMin, halfWidthKanaMax = 0xff61, 0xff9f
	switch {
	case r < utf8.RuneSelf && previous < utf8.RuneSelf:
		return false
	case r >= halfWidthKanaMin && r <= halfWidthKanaMax:
		return true
	case !unicode.IsLetter(r):
		return r >= utf8.RuneSelf && !strings.ContainsRune("\u00a0\u3000’“”–…«»°、。，：？（）・", r)
	case !unicode.IsLetter(previous):
		return false
	case unicode.IsLower(previous) && unicode.IsUpper(r):
		return true
	case isAccented(r) && isAccented(previous):
		return isAccented(before[0])
	}
	return unicode.Is(unicode.Latin, r) != unicode.Is(unicode.Latin, previous)
}
