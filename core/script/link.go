package script

import (
	"encoding/base64"
	"slices"
	"strconv"
	"strings"
)

// LinkLengthMax is the maximum length of a URL fragment (the part after #) that chat and mail programs pass on intact.
const LinkLengthMax = 16_000

// RunLink returns the URL fragment that opens a run in the web app. short is the result of SaveShort.
func RunLink(short []byte) string { return "run" + saveVersion + "." + LinkData(short) }

// LinkData encodes the data of a link as URL-safe base64, prefixed with the encoded length and a full stop.
// It may append a zero byte, which the reader of the data must ignore.
func LinkData(data []byte) string {
	text := base64.RawURLEncoding.EncodeToString(data)
	if strings.HasSuffix(text, "-") || strings.HasSuffix(text, "_") {
		// Programs that detect links in text may cut off a trailing - or _. With an extra zero byte, the last character
		// is an A instead.
		text = base64.RawURLEncoding.EncodeToString(append(slices.Clip(data), 0))
	}
	return strconv.Itoa(len(text)) + "." + text
}
