package grade

import (
	"slices"
	"strings"

	"glassraft/wasm/app/link"
)

// The words with which the fragments of links begin.
const (
	resultWord = "result"
	lessonWord = "lesson"
)

const (
	// fragmentBytesMax is how much of a text can belong to one link: the longest, with room for what mail adds.
	fragmentBytesMax = 50_000
	// unpackedBytesMax is the most that package link unpacks before it gives up.
	unpackedBytesMax = 64 << 10
)

// unpacked is the script in a link, or the reason why there is none.
type unpacked struct {
	text string
	err  error
	head string // the link up to the first character that links don't have
	cost int    // how many bytes may have been unpacked
}

// findLinks unpacks the links in a text whose fragments begin with a word. A link ends where its own length says, so text
// may follow directly. It stops after twice linksMax links: HTML has each link twice.
func findLinks(text, word string) (list []unpacked) {
	text = unwrapLines(text)
	for start := indexLink(text, word, 0); start >= 0 && len(list) <= 2*linksMax; {
		next := indexLink(text, word, start+len(word))
		end := min(len(text), start+fragmentBytesMax)
		if next >= 0 {
			end = min(end, next)
		}
		list, start = append(list, unpack(text[start:end], word)), next
	}
	return list
}

func unpack(fragment, word string) (l unpacked) {
	if word == resultWord {
		l.text, l.err = link.UnwrapResult(fragment)
	} else {
		l.text, _, l.err = link.UnwrapLesson(fragment)
	}
	if l.cost = len(l.text); l.err != nil && strings.Contains(l.err.Error(), "longer than a link") {
		l.cost = unpackedBytesMax
	}
	if end := strings.IndexFunc(fragment, func(r rune) bool { return !isLinkCharacter(r) }); end >= 0 {
		fragment = fragment[:end]
	}
	l.head, _, _ = strings.Cut(fragment, "...")
	return l
}

func isLinkCharacter(r rune) bool {
	return r >= 'a' && r <= 'z' || r >= 'A' && r <= 'Z' || r >= '0' && r <= '9' || strings.ContainsRune("-_.%", r)
}

func hasLink(text, word string) bool { return indexLink(unwrapLines(text), word, 0) >= 0 }

// indexLink returns where the first fragment at or after from begins, or -1. The word must have a version, and either a #
// before it or a number and a full stop after it, so that "result1.txt" is no link.
func indexLink(text, word string, from int) int {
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

// lineJoiner removes what mail programs and editors put into a long word, which may be the start of a link.
var lineJoiner = strings.NewReplacer("=\r\n", "", "=\n", "", "\n> ", "", "\n>", "", "\r", "", "\n", "", "\u00ad", "", "\u200b", "")

func unwrapLines(text string) string { return lineJoiner.Replace(text) }

// withoutRepeats removes second copies of a result, and the shortened form in which programs show a link next to its address.
func withoutRepeats(links []unpacked) (list []unpacked) {
	for _, l := range links {
		repeats := l.err == nil && slices.ContainsFunc(list, func(other unpacked) bool { return other.text == l.text })
		shortens := l.err != nil && l.head != "" &&
			slices.ContainsFunc(links, func(other unpacked) bool { return other.err == nil && strings.HasPrefix(other.head, l.head) })
		if !repeats && !shortens {
			list = append(list, l)
		}
	}
	return list
}
