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

// ErrContentTooLong means that a link unpacks to more than a lesson or a result may have. It wraps ErrBroken, and has its text.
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

// unpackScript is the inverse of packScript. kind is the link's prefix, for errors.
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

// hasPrefix reports whether a fragment starts with a word and a version, even one that we don't know. A link of the known
// version may have stray characters in that beginning, or be cut short.
func hasPrefix(fragment, word, version string) bool {
	prefix, rest := normalise(fragment)
	after, isKnown := strings.CutPrefix(percentDecodeAll(fragment), word+version+".")
	hasName := strings.IndexFunc(after, unicode.IsLetter) == 0 // as in "lesson1.who-may-lead", which is mistyped
	return hasVersionedStart(fragment, word) || prefix == word+version && strings.Contains(rest, ".") || isKnown && !hasName
}

// hasVersionedStart reports whether a fragment starts with a word, a version and another number, each number with a full stop after it.
// So "lesson2.1." names a version, but "lesson=2.1." and "lesson2.who-may-lead" don't.
func hasVersionedStart(fragment, word string) bool {
	rest, hasWord := strings.CutPrefix(percentDecodeAll(fragment), word)
	rest, hasVersion := cutNumber(rest)
	_, hasNumber := cutNumber(rest)
	return hasWord && hasVersion && hasNumber
}

// cutPrefix returns the normalised text after a fragment's word and version. It returns ErrBroken if the fragment has another
// beginning.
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
