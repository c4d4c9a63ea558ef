package script

import (
	"encoding/base64"
	"slices"
	"strconv"
	"strings"
)

// LinkLengthMax is the longest fragment of a link that chat and mail programs pass on intact.
const LinkLengthMax = 16_000

// RunLink returns the fragment of a link that opens a run on the page. short is the result of SaveShort.
func RunLink(short []byte) string { return "run2." + LinkData(short) }

// LinkData encodes the data of a link as URL-safe base64, prefixed with the encoded length and a full stop.
// It may append a zero byte, which the reader of the data must ignore.
func LinkData(data []byte) string {
	text := base64.RawURLEncoding.EncodeToString(data)
	if strings.HasSuffix(text, "-") || strings.HasSuffix(text, "_") {
		// A program that looks for links in a text may leave out - and _ at the end of a link.
		// With a zero byte, the last character is an A.
		text = base64.RawURLEncoding.EncodeToString(append(slices.Clip(data), 0))
	}
	return strconv.Itoa(len(text)) + "." + text
}
