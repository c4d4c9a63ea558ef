package main

import (
	"archive/zip"
	"io"
	"slices"

	"glassraft/wasm/internal/filekind"
)

// membersReadMax limits the members of an archive whose beginnings are unpacked. The others count by their names.
const membersReadMax = 200

// kindOfZip returns the kind that stands for all members of a zip archive. A damaged archive is a document: grading says
// what is wrong with it.
func kindOfZip(file io.ReaderAt, size int64) filekind.Kind {
	archive, _ := zip.NewReader(file, size) // It also returns a reader with ErrInsecurePath, which doesn't matter here.
	if archive == nil || slices.ContainsFunc(archive.File, isPartOfDocument) {
		return filekind.Document
	}
	kind, read := filekind.Unknown, 0
	for _, member := range archive.File {
		var head []byte
		if read < membersReadMax && member.UncompressedSize64 > 0 {
			head = headOf(member)
			read++
		}
		kind = max(kind, filekind.Of(member.Name, head))
		if kind >= filekind.Challenge {
			return filekind.Results
		}
	}
	if kind == filekind.Log || kind == filekind.Timestamped {
		return kind
	}
	return filekind.Document
}

// isPartOfDocument reports whether a member marks its archive as a file of Microsoft Office or OpenDocument.
func isPartOfDocument(member *zip.File) bool {
	return member.Name == "[Content_Types].xml" || member.Name == "mimetype"
}

// headOf returns as much of the beginning of a member as can be unpacked.
func headOf(member *zip.File) []byte {
	const encrypted = 1
	if member.Flags&encrypted != 0 {
		return nil
	}
	content, err := member.Open()
	if err != nil {
		return nil
	}
	defer content.Close()
	head, _ := io.ReadAll(io.LimitReader(content, filekind.HeadBytes))
	return head
}
