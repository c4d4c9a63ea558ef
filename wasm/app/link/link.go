package link

import (
	"encoding/base64"
	"slices"
	"strconv"
	"strings"

	"glassraft/core/say"
	"glassraft/core/script"
)

const (
	runPrefix = "run"
	// readLengthMax is the longest fragment that is parsed. Links are untrusted input.
	readLengthMax = 100_000
	// encodingsMax is how many times in a row a link may have been percent-encoded.
	encodingsMax = 3
)

// runVersions are the versions of links that can be opened: see docs/formats.md
var runVersions = []string{"1", "2", "3", "4"}

var (
	// ErrRunTooLong means that a run is too long for a link.
	ErrRunTooLong = say.Error("the run is too long for a link; it can be saved as a file")
	// ErrBroken means that a link holds no run or lesson that can be opened.
	// Translators: this is the {failure} in "{failure}: it holds no lesson" and the like.
	ErrBroken = say.Error("this link cannot be opened")
)

// errVersion and errDamaged are functions, because a variable would be initialised before the translations are loaded.
func errVersion() error {
	return say.Error("{failure}: it was made by another version of Glassraft", ErrBroken)
}

func errDamaged() error {
	return say.Error("{failure}: it was damaged on its way; ask for it again, or for a file", ErrBroken)
}

// Wrap returns the fragment of a link to a run, given the output of script.SaveShort. It returns ErrRunTooLong if the
// run is too long.
func Wrap(saved []byte) (string, error) {
	text := script.RunLink(saved)
	if len(text) > script.LinkLengthMax {
		return "", say.Error("{failure} (it needs {length} characters, and the limit is {limit})", ErrRunTooLong, len(text), script.LinkLengthMax)
	}
	return text, nil
}

// IsRun reports whether a fragment starts like a link to a run.
func IsRun(fragment string) bool {
	return slices.ContainsFunc(runVersions, func(version string) bool { return hasPrefix(fragment, runPrefix, version) })
}

// Unwrap returns the run in a fragment. It returns ErrBroken if the link cannot be opened.
func Unwrap(fragment string) ([]byte, error) {
	rest, err := cutPrefix(fragment, runPrefix, runVersions...)
	if err != nil {
		return nil, err
	}
	return decodeWithLength(rest)
}

// WithView appends the name of a view to the fragment of a link to a run, unless the name is "".
func WithView(fragment, view string) string {
	if view == "" {
		return fragment
	}
	return fragment + "." + view
}

// View returns the text that follows the run's data in a link. That is the view name that WithView appended, if any,
// and possibly stray characters after it.
func View(fragment string) string {
	_, rest := normalise(fragment)
	if IsLesson(fragment) {
		_, rest, _ = strings.Cut(rest, ".") // the step
	}
	length, data, _ := strings.Cut(rest, ".")
	data = strings.ReplaceAll(data, ".", "")
	n, err := strconv.ParseUint(length, 10, 31)
	if err != nil || uint64(len(data)) < n {
		return ""
	}
	return data[n:]
}

// checkLength returns an error if a fragment is longer than readLengthMax.
func checkLength(fragment string) error {
	if len(fragment) > readLengthMax {
		return say.Error("{failure}: it has {length} characters, but the limit is {limit}", ErrBroken, len(fragment), readLengthMax)
	}
	return nil
}

// normalise undoes what chat and mail programs did to a fragment. It returns the versioned prefix, such as "run2", and the text
// after the first full stop.
func normalise(fragment string) (prefix, rest string) {
	prefix, rest, _ = strings.Cut(stripInvalidChars(percentDecodeAll(fragment)), ".")
	return prefix, rest
}

// decodeWithLength is the inverse of script.LinkData.
func decodeWithLength(text string) ([]byte, error) {
	length, data, _ := strings.Cut(text, ".")
	data = strings.ReplaceAll(data, ".", "")
	n, err := strconv.ParseUint(length, 10, 31)
	switch {
	case err != nil:
		return nil, errDamaged()
	case uint64(len(data)) < n:
		return nil, say.Error("{failure}: it has been cut short ({left} of {length} characters are left); ask for it again, or for a file", ErrBroken, len(data), n)
	}
	saved, err := base64.RawURLEncoding.DecodeString(data[:n])
	if err != nil {
		return nil, errDamaged()
	}
	return saved, nil
}

// percentDecodeAll undoes up to encodingsMax percent-encodings.
func percentDecodeAll(text string) string {
	for range encodingsMax {
		text = percentDecode(text)
	}
	return text
}

// percentDecode undoes one percent-encoding. It keeps a % that does not start a valid code.
func percentDecode(text string) string {
	if !strings.Contains(text, "%") {
		return text
	}
	var b strings.Builder
	for i := 0; i < len(text); i++ {
		if text[i] == '%' && i+2 < len(text) {
			if c, err := strconv.ParseUint(text[i+1:i+3], 16, 8); err == nil {
				b.WriteByte(byte(c))
				i += 2
				continue
			}
		}
		b.WriteByte(text[i])
	}
	return b.String()
}

// stripInvalidChars removes characters that no link contains.
func stripInvalidChars(text string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case r >= 'a' && r <= 'z', r >= 'A' && r <= 'Z', r >= '0' && r <= '9', r == '-', r == '_', r == '.':
			return r
		}
		return -1
	}, text)
}
