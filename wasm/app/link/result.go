package link

import (
	"glassraft/core/say"
)

const (
	resultPrefix  = "result"
	resultVersion = "1"
)

// ErrResultTooLong means that the result of a challenge is too long for a link.
var ErrResultTooLong = say.Error("the result is too long for a link; it can be saved as a file")

// WrapResult returns the fragment of a link to the result of a challenge (challenge.Attempt.Result).
// It returns ErrResultTooLong if the text is too long.
func WrapResult(text string) (string, error) {
	packed, err := packScript(text, ErrResultTooLong)
	if err != nil {
		return "", err
	}
	return resultPrefix + resultVersion + "." + packed, nil
}

// IsResult reports whether a fragment starts like a link to a result.
func IsResult(fragment string) bool { return hasPrefix(fragment, resultPrefix, resultVersion) }

// UnwrapResult returns the text of the result in a fragment. It returns ErrBroken if the link cannot be opened.
func UnwrapResult(fragment string) (string, error) {
	rest, err := cutPrefix(fragment, resultPrefix, resultVersion)
	if err != nil {
		return "", err
	}
	return unpackScript(rest, "result")
}
