package mail

import (
	"cmp"
	"encoding/base64"
	"io"
	"mime"
	"mime/multipart"
	"mime/quotedprintable"
	"net/mail"
	"net/textproto"
	"regexp"
	"strings"

	"golang.org/x/text/encoding/htmlindex"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// Message is one email. A message attached to another is returned as a separate Message.
type Message struct {
	Name, Address string // of the sender
	Parts         []Part
}

// Part is a text or an attachment.
type Part struct {
	FileName string // "" for a text
	IsHTML   bool
	Content  []byte // converted to UTF-8 if the part declares its charset
}

// These limit the work that a file can cause.
const (
	depthMax = 8
	partsMax = 20_000
)

var (
	separator = regexp.MustCompile(`(?m)^From \S+ .*\d\d:\d\d.*\n`)

	wordDecoder = &mime.WordDecoder{CharsetReader: func(charset string, r io.Reader) (io.Reader, error) {
		e, err := htmlindex.Get(charset)
		if err != nil {
			return nil, err
		}
		return e.NewDecoder().Reader(r), nil
	}}
)

// Read returns the messages in a file, or nil if it is not mail. isWhole is false if it has too many parts to read them all.
func Read(content []byte) (messages []*Message, isWhole bool) {
	content, _, _ = transform.Bytes(unicode.BOMOverride(transform.Nop), content) // It replaces what it can't read.
	texts := []string{string(content)}
	if strings.HasPrefix(texts[0], "From ") {
		texts = separator.Split(texts[0], -1)
	}
	r := &reader{}
	for _, text := range texts {
		if r.parts > partsMax || r.addMessage(strings.NewReader(text), 0) {
			continue
		}
		if len(texts) > 1 && strings.TrimSpace(text) != "" {
			// Return a damaged message in an mbox as plain text without a sender.
			r.parts++
			r.messages = append(r.messages, &Message{Parts: []Part{{Content: []byte(text)}}})
		}
	}
	return r.messages, r.parts <= partsMax
}

type reader struct {
	messages []*Message
	parts    int
}

// addMessage parses and adds a message. It returns false if the text isn't one.
func (r *reader) addMessage(text io.Reader, depth int) bool {
	parsed, err := mail.ReadMessage(text)
	if err != nil || parsed.Header.Get("From") == "" {
		return false
	}
	m := &Message{Name: decodeHeader(parsed.Header.Get("From"))}
	if from, err := (&mail.AddressParser{WordDecoder: wordDecoder}).Parse(parsed.Header.Get("From")); err == nil {
		m.Name, m.Address = decodeHeader(from.Name), from.Address
	}
	r.messages = append(r.messages, m)
	r.addPart(m, textproto.MIMEHeader(parsed.Header), parsed.Body, depth)
	return true
}

func decodeHeader(value string) string {
	decoded, _ := wordDecoder.DecodeHeader(value) // It is empty after an error.
	return strings.ToValidUTF8(cmp.Or(decoded, value), "\ufffd")
}

func (r *reader) addPart(m *Message, header textproto.MIMEHeader, body io.Reader, depth int) {
	r.parts++
	switch strings.ToLower(strings.TrimSpace(header.Get("Content-Transfer-Encoding"))) {
	case "base64":
		body = base64.NewDecoder(base64.StdEncoding, body)
	case "quoted-printable":
		body = quotedprintable.NewReader(body)
	}
	kind, parameters, _ := mime.ParseMediaType(header.Get("Content-Type")) // A part without a type is text.
	switch {
	case depth > depthMax:
	case kind == "message/rfc822":
		r.addMessage(body, depth+1)
	case strings.HasPrefix(kind, "multipart/"):
		parts := multipart.NewReader(body, parameters["boundary"])
		for part, err := parts.NextRawPart(); err == nil && r.parts <= partsMax; part, err = parts.NextRawPart() {
			r.addPart(m, part.Header, part, depth+1)
		}
	default:
		content, _ := io.ReadAll(body) // Ignore errors: the link may come before the damage.
		if e, err := htmlindex.Get(parameters["charset"]); err == nil && !strings.EqualFold(parameters["charset"], "us-ascii") {
			content, _ = e.NewDecoder().Bytes(content) // A decoder replaces what it can't read.
		}
		_, disposition, _ := mime.ParseMediaType(header.Get("Content-Disposition"))
		name := decodeHeader(cmp.Or(disposition["filename"], parameters["name"]))
		if name == "" && kind != "" && !strings.HasPrefix(kind, "text/") {
			name = "attachment"
		}
		m.Parts = append(m.Parts, Part{FileName: name, IsHTML: kind == "text/html", Content: content})
	}
}
