package grade

import (
	"errors"
	"regexp"
	"slices"
	"strings"

	"glassraft/core/say"
	"glassraft/wasm/app/link"
)

// The URL fragment of a link begins with one of these prefixes. Links to challenges use lessonPrefix.
const (
	resultPrefix = link.ResultWord
	lessonPrefix = link.LessonWord
)

const (
	// fragmentBytesMax is the length of the longest link, plus room for characters that email programs insert.
	fragmentBytesMax = 50_000
	// unpackedBytesMax is the most that package link unpacks before it gives up.
	unpackedBytesMax = 64 << 10
)

// foundScript is a script from a link or a text, or the error from unpacking the link.
type foundScript struct {
	text      string
	err       error
	linkStart string // the fragment, up to "..." or the first character that links can't contain
	cost      int    // how many bytes may have been unpacked
}

// name returns the typed name, or "" if the script isn't a result.
func (l foundScript) name() string {
	parsed, err := parseScript(l.text)
	if err != nil || parsed.result == nil {
		return ""
	}
	return parsed.result.Name
}

var proofpointLink = regexp.MustCompile(`proofpoint\.com/v2/url\?u=[\w.-]+`)

// withoutProofpoint converts links rewritten by the Proofpoint v2 email filter to ordinary percent-encoding, which
// other filters already use.
func withoutProofpoint(text string) string {
	if !strings.Contains(text, "proofpoint.com/v2/") {
		return text
	}
	return proofpointLink.ReplaceAllStringFunc(text, strings.NewReplacer("-", "%", "_", "/").Replace)
}

// libreOfficeFragmentLength is where LibreOffice cuts the fragment of a hyperlink when it saves an .xlsx file.
const libreOfficeFragmentLength = 255

// findLinks unpacks the links in a text whose fragments begin with prefix. A link encodes its own length, so other text
// may follow it directly. The search stops after twice linksMax links, because HTML has each link twice.
func findLinks(text, prefix string) (list []foundScript) {
	text = withoutProofpoint(link.JoinLines(text))
	for start := link.Index(text, prefix, 0); start >= 0 && len(list) <= 2*linksMax; {
		next := link.Index(text, prefix, start+len(prefix))
		end := min(len(text), start+fragmentBytesMax)
		if next >= 0 {
			end = min(end, next)
		}
		list, start = append(list, unpack(text[start:end], prefix)), next
	}
	return list
}

func unpack(fragment, prefix string) (l foundScript) {
	if prefix == resultPrefix {
		l.text, l.err = link.UnwrapResult(fragment)
	} else {
		l.text, l.err = link.UnwrapMarked(fragment)
	}
	l.cost = len(l.text)
	if errors.Is(l.err, link.ErrContentTooLong) {
		l.cost = unpackedBytesMax
	}
	l.linkStart, _, _ = strings.Cut(link.Leading(fragment), "...")
	if l.err != nil && len(l.linkStart) == libreOfficeFragmentLength {
		l.err = say.Error("LibreOffice cuts a hyperlink at 255 characters when it saves as .xlsx; save the original spreadsheet as .ods")
	}
	return l
}

func hasLink(text, prefix string) bool { return link.Index(link.JoinLines(text), prefix, 0) >= 0 }

// withoutRepeats removes duplicate scripts, and truncated links whose full form is also present. Programs often display
// a truncated URL as the text of a hyperlink.
func withoutRepeats(links []foundScript) (list []foundScript) {
	for _, l := range links {
		isSame := func(other foundScript) bool { return other.text == l.text }
		isFullForm := func(other foundScript) bool {
			return other.err == nil && strings.HasPrefix(other.linkStart, l.linkStart)
		}
		repeats := l.err == nil && slices.ContainsFunc(list, isSame)
		shortens := l.err != nil && l.linkStart != "" && slices.ContainsFunc(links, isFullForm)
		if !repeats && !shortens {
			list = append(list, l)
		}
	}
	return list
}
