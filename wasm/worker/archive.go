package main

import (
	"archive/zip"
	"io"
	"slices"

	"glassraft/wasm/internal/filekind"
)

// membersReadMax limits how many files of an archive are classified by their first bytes. The remaining files are
// classified by name alone.
const membersReadMax = 200

// kindOfZip classifies a zip archive by the files in it, as homework results, logs or a document. A damaged archive
// counts as a document, so that it goes to the grader, which reports the damage.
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

// headOf returns up to filekind.HeadBytes from the start of a member, or as much as can be unpacked.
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
