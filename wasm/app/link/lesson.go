package link

import (
	"bytes"
	"compress/flate"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"strconv"
	"strings"
	"unicode/utf8"
)

const (
	lessonPrefix  = "lesson"
	lessonVersion = "1"
	// lessonBytesMax limits the text of a lesson. It is ten times the longest lesson of the
	// course, and more than fits into a link.
	lessonBytesMax = 64 << 10
	checksumBytes  = 4
)

// ErrLessonTooLong means that a lesson is too long for a link.
var ErrLessonTooLong = errors.New("the lesson is too long for a link; it can be saved as a file")

// Lesson is the packed text of a lesson, for links to all its steps. The zero value holds no lesson.
type Lesson struct{ packed string }

// WrapLesson packs the text of a lesson. It returns ErrLessonTooLong if the text is too long.
func WrapLesson(text string) (Lesson, error) {
	if len(text) > lessonBytesMax {
		return Lesson{}, fmt.Errorf("%w (%d bytes, legal: %d)", ErrLessonTooLong, len(text), lessonBytesMax)
	}
	out := bytes.NewBuffer(binary.BigEndian.AppendUint32(nil, crc32.ChecksumIEEE([]byte(text))))
	w, _ := flate.NewWriter(out, flate.BestCompression) // no errors: the level is valid, and a buffer accepts every write
	_, _ = io.WriteString(w, text)
	_ = w.Close()
	packed := encodeWithLength(out.Bytes())
	if len(packed) > lengthMax {
		return Lesson{}, fmt.Errorf("%w (%d characters, legal: %d)", ErrLessonTooLong, len(packed), lengthMax)
	}
	return Lesson{packed}, nil
}

// At returns the fragment of a link to a step of the lesson, from 1. It returns "" if there is no lesson.
func (l Lesson) At(step int) string {
	if l.packed == "" {
		return ""
	}
	return lessonPrefix + lessonVersion + "." + strconv.Itoa(max(step, 1)) + "." + l.packed
}

// IsLesson reports whether a fragment starts like a link with the text of a lesson.
func IsLesson(fragment string) bool {
	prefix, _ := normalise(fragment)
	version, is := strings.CutPrefix(prefix, lessonPrefix)
	return is && version != ""
}

// UnwrapLesson returns the text of the lesson in a fragment, and the link's step. It returns
// ErrBroken if the link cannot be opened.
func UnwrapLesson(fragment string) (text string, step int, err error) {
	if err := checkLength(fragment); err != nil {
		return "", 0, err
	}
	prefix, rest := normalise(fragment)
	if prefix != lessonPrefix+lessonVersion {
		return "", 0, errVersion
	}
	at, rest, _ := strings.Cut(rest, ".")
	step, err = strconv.Atoi(at)
	if err != nil {
		return "", 0, errDamaged
	}
	packed, err := decodeWithLength(rest)
	if err != nil {
		return "", 0, err
	}
	if len(packed) < checksumBytes {
		return "", 0, errDamaged
	}
	// One byte more than the limit is enough to detect a text that is too long.
	content, err := io.ReadAll(io.LimitReader(flate.NewReader(bytes.NewReader(packed[checksumBytes:])), lessonBytesMax+1))
	switch {
	case len(content) > lessonBytesMax:
		return "", 0, fmt.Errorf("%w: its lesson is longer than a link can hold", ErrBroken)
	case err != nil, crc32.ChecksumIEEE(content) != binary.BigEndian.Uint32(packed), !utf8.Valid(content):
		return "", 0, errDamaged
	}
	return string(content), max(step, 1), nil
}
