package grade

import (
	"bytes"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/htmlindex"
	"golang.org/x/text/encoding/simplifiedchinese"
	"golang.org/x/text/encoding/unicode"

	"glassraft/core/say"
	"glassraft/wasm/grade/table"
	"glassraft/wasm/internal/filekind"
)

// Excel saves CSV in the local Windows code page, and the file doesn't say which one. Only the teacher can tell us.

var errEncoding = say.Error("it is neither UTF-8 nor marked as UTF-16; save it as CSV UTF-8, or choose its encoding")

// encodingCalled looks up an encoding. Like a browser, it reads GBK as its superset GB18030, which also has the rare
// characters that occur in names.
func encodingCalled(name string) (encoding.Encoding, error) {
	e, err := htmlindex.Get(name)
	if e == simplifiedchinese.GBK {
		return simplifiedchinese.GB18030, nil
	}
	return e, err
}

func validateEncoding(name string) error {
	if _, err := encodingCalled(name); name != "" && err != nil {
		return say.Error("{name} is not a known encoding; try one of {encodings}", clean(name, nameLengthMax), strings.Join(table.EncodingNames(), ", "))
	}
	return nil
}

// padding holds the characters that old programs append to a text file.
const padding = "\x00\x1a"

// isUnicode reports whether a file is in UTF-8, or in UTF-16 with a byte order mark. UTF-16 without a mark
// can be valid UTF-8, but it contains NUL bytes.
func isUnicode(content []byte) bool {
	text := strings.TrimRight(filekind.Text(content), padding)
	return utf8.ValidString(text) && !strings.Contains(text, "\x00")
}

// decode returns a file's text. If the file isn't Unicode, it uses the teacher's encoding, and adds a note.
func (r *reader) decode(name string, content []byte) (string, error) {
	if err := checkFormat(content); err != nil {
		return "", err
	}
	text, needsEncoding := filekind.Text(content), !isUnicode(content)
	if needsEncoding {
		text = r.fromChosenEncoding(text)
	}
	text = strings.TrimRight(text, padding)
	if strings.Contains(text, "\x00") && !hasLink(text, resultPrefix) {
		return "", errBinary
	}
	if needsEncoding {
		r.noteEncoding(name)
	}
	return text, nil
}

// fromChosenEncoding decodes a text that isn't Unicode. Until the teacher has chosen an encoding, it replaces the bytes
// that aren't UTF-8 with U+FFFD.
func (r *reader) fromChosenEncoding(text string) string {
	if e, err := encodingCalled(r.Encoding); err == nil {
		text, _ = e.NewDecoder().String(text) // A decoder replaces what it can't read.
	}
	return validUTF8(text)
}

func validUTF8(text string) string { return strings.ToValidUTF8(text, "\ufffd") }

// noteEncoding says how a file that isn't Unicode was read, or asks for its encoding.
func (r *reader) noteEncoding(name string) {
	source := say.Verbatim(clean(name, sourceLengthMax))
	if r.Encoding == "" {
		r.note(table.AboutEncoding, true, say.Fill("Some names in {file} can't be read, because they aren't in UTF-8. Choose their encoding.", source))
		return
	}
	r.note(table.AboutEncoding, false, say.Fill("{file} was read as {encoding}.", source, r.Encoding))
}

// encodingOf returns the encoding from which decode reads a file. It writes no byte order mark.
func (r *reader) encodingOf(content []byte) encoding.Encoding {
	chosen, err := encodingCalled(r.Encoding)
	switch {
	case bytes.HasPrefix(content, []byte("\xff\xfe")):
		return unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM)
	case bytes.HasPrefix(content, []byte("\xfe\xff")):
		return unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM)
	case err != nil || isUnicode(content):
		return encoding.Nop
	}
	return chosen
}

// withoutByteOrderMarks returns a file's content from where the text that decode returns begins.
func withoutByteOrderMarks(content []byte) []byte {
	mark := []byte("\ufeff")
	if bytes.HasPrefix(content, []byte("\xff\xfe")) || bytes.HasPrefix(content, []byte("\xfe\xff")) {
		mark = content[:2]
	}
	for bytes.HasPrefix(content, mark) {
		content = content[len(mark):]
	}
	return content
}
