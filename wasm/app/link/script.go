package link

import (
	"bytes"
	"compress/flate"
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"io"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"glassraft/core/say"
	"glassraft/core/script"
)

const (
	// scriptBytesMax limits the text of a lesson or result. It is ten times the longest lesson of
	// the course, and more than fits into a link.
	scriptBytesMax = 64 << 10
	checksumBytes  = 4
)

// ErrContentTooLong means that a link's text exceeds the size limit once it is decompressed. It wraps ErrBroken, and
// has the same message.
var ErrContentTooLong = fmt.Errorf("%w", ErrBroken)

// packScript compresses the text of a lesson or result, and encodes it after its checksum. It
// returns tooLong if the text does not fit into a link.
func packScript(text string, tooLong error) (string, error) {
	if len(text) > scriptBytesMax {
		return "", say.Error("{failure} (it has {length} bytes, and the limit is {limit})", tooLong, len(text), scriptBytesMax)
	}
	out := bytes.NewBuffer(binary.BigEndian.AppendUint32(nil, crc32.ChecksumIEEE([]byte(text))))
	w, _ := flate.NewWriter(out, flate.BestCompression) // no errors: the level is valid, and a buffer accepts every write
	_, _ = io.WriteString(w, text)
	_ = w.Close()
	packed := script.LinkData(out.Bytes())
	if len(packed) > script.LinkLengthMax {
		return "", say.Error("{failure} (it needs {length} characters, and the limit is {limit})", tooLong, len(packed), script.LinkLengthMax)
	}
	return packed, nil
}

// unpackScript is the inverse of packScript. kind is "lesson" or "result", for error messages.
func unpackScript(text string, kind say.Text) (string, error) {
	packed, err := decodeWithLength(text)
	if err != nil {
		return "", err
	}
	if len(packed) < checksumBytes {
		return "", errDamaged()
	}
	inflated := flate.NewReader(bytes.NewReader(packed[checksumBytes:]))
	// One byte more than the limit is enough to detect a text that is too long.
	content, err := io.ReadAll(io.LimitReader(inflated, scriptBytesMax+1))
	switch {
	case len(content) > scriptBytesMax:
		return "", say.Error("{failure}: its {content} is longer than a link can hold", ErrContentTooLong, kind)
	case err != nil, crc32.ChecksumIEEE(content) != binary.BigEndian.Uint32(packed), !utf8.Valid(content):
		return "", errDamaged()
	}
	return string(content), nil
}

// hasPrefix reports whether a fragment looks like a link of the format that word names, in any version. For the given
// version, it also accepts a link that has stray characters in its prefix or is truncated.
func hasPrefix(fragment, word, version string) bool {
	prefix, rest := normalise(fragment)
	after, isKnown := strings.CutPrefix(percentDecodeAll(fragment), word+version+".")
	hasName := strings.IndexFunc(after, unicode.IsLetter) == 0 // "lesson1.who-may-lead" is a mistyped course link
	return hasVersionedStart(fragment, word) || prefix == word+version && strings.Contains(rest, ".") || isKnown && !hasName
}

// hasVersionedStart reports whether a fragment starts with word and two numbers, each followed by a full stop.
// "lesson2.1." does, but "lesson=2.1." and "lesson2.who-may-lead" don't.
func hasVersionedStart(fragment, word string) bool {
	rest, hasWord := strings.CutPrefix(percentDecodeAll(fragment), word)
	rest, hasVersion := cutNumber(rest)
	_, hasNumber := cutNumber(rest)
	return hasWord && hasVersion && hasNumber
}

// cutPrefix returns the normalised text after a fragment's word and version. It returns ErrBroken if the fragment
// doesn't start with word and one of the versions.
func cutPrefix(fragment, word string, versions ...string) (string, error) {
	if err := checkLength(fragment); err != nil {
		return "", err
	}
	prefix, rest := normalise(fragment)
	version, hasWord := strings.CutPrefix(prefix, word)
	switch {
	case hasWord && slices.Contains(versions, version):
		return rest, nil
	case hasVersionedStart(fragment, word):
		return "", errVersion()
	}
	return "", errDamaged()
}
