package link

import (
	"strconv"
	"strings"

	"glassraft/core/say"
)

const (
	givenWord   = "given"
	givenPrefix = givenWord + "1."
)

// WrapGiven returns the fragment of a link to given logs, which are written like "1,2/1,_,2/-".
func WrapGiven(nodes int, logs string) string { return givenPrefix + strconv.Itoa(nodes) + "." + logs }

// IsGiven reports whether a fragment starts like a link to given logs.
func IsGiven(fragment string) bool {
	return strings.HasPrefix(percentDecodeAll(fragment), givenPrefix) || hasVersionedStart(fragment, givenWord)
}

// UnwrapGiven is the inverse of WrapGiven. It returns ErrBroken if the link cannot be opened. People write such links by hand, so
// they have no checksum, and only punctuation at the end is ignored.
func UnwrapGiven(fragment string) (nodes int, logs string, err error) {
	if err := checkLength(fragment); err != nil {
		return 0, "", err
	}
	rest, isKnown := strings.CutPrefix(percentDecodeAll(fragment), givenPrefix)
	if !isKnown {
		return 0, "", errVersion()
	}
	size, logs, _ := strings.Cut(strings.TrimRight(rest, `.,;:!?)]}>'" 。，）`), ".")
	nodes, err = strconv.Atoi(size)
	if err != nil || nodes < 1 || strings.Trim(logs, "0123456789,/-_") != "" {
		return 0, "", say.Error("{failure}: a link to logs looks like {example}", ErrBroken, say.Verbatim("#given1.3.1,2/1/-"))
	}
	return nodes, logs, nil
}
