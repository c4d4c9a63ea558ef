package link

import "strings"

// The words with which the fragments of links begin.
const (
	ResultWord = resultPrefix
	LessonWord = lessonPrefix
)

// Index returns the offset of the first link fragment in text[from:] that starts with word, or -1. The offset is
// relative to text. The word must be followed by a version and a full stop. To exclude names such as "result1.txt",
// there must also be a # before the word, or a second number and full stop after the version.
func Index(text, word string, from int) int {
	for {
		i := strings.Index(text[from:], word)
		if i < 0 {
			return -1
		}
		start := from + i
		from = start + len(word)
		before := text[:start]
		afterHash := strings.HasSuffix(before, "#") || strings.HasSuffix(before, "%23") || strings.HasSuffix(before, "%2523")
		rest, hasVersion := cutNumber(text[from:])
		if _, hasLength := cutNumber(rest); hasVersion && (afterHash || hasLength) {
			return start
		}
	}
}

// cutNumber removes digits and a full stop, which may be percent-encoded, from the start of a text.
func cutNumber(text string) (rest string, found bool) {
	rest = strings.TrimLeft(text, "0123456789")
	for _, stop := range []string{".", "%2E", "%2e", "%252E", "%252e"} {
		if len(rest) < len(text) && strings.HasPrefix(rest, stop) {
			return rest[len(stop):], true
		}
	}
	return "", false
}

// lineJoiner removes the line breaks, quote markers and invisible characters with which mail programs and editors split
// long words.
var lineJoiner = strings.NewReplacer("=\r\n", "", "=\n", "", "\n> ", "", "\n>", "", "\r", "", "\n", "", "\u00ad", "", "\u200b", "")

// JoinLines rejoins links that were split across lines, so that Index can find them.
func JoinLines(text string) string { return lineJoiner.Replace(text) }

// Leading returns the longest prefix of text whose characters can all occur in a link.
func Leading(text string) string {
	if end := strings.IndexFunc(text, func(r rune) bool { return !isLinkCharacter(r) }); end >= 0 {
		return text[:end]
	}
	return text
}

func isLinkCharacter(r rune) bool {
	isLetter := r >= 'a' && r <= 'z' || r >= 'A' && r <= 'Z'
	isDigit := r >= '0' && r <= '9'
	return isLetter || isDigit || strings.ContainsRune("-_.%", r)
}
