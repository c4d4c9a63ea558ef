// Package textfile reads text as editors, word processors and spreadsheets save it: in UTF-8, or in UTF-16 with a byte
// order mark, with any line endings, and with special spaces. It remembers the encoding, so that a script can be
// rewritten in it.
//
// It knows nothing of the script language. Read encoding.go, then lines.go.
//
//	text, encoding, isText := textfile.Decode(content)
//	content = encoding.Encode(text)
package textfile
