package grade

import (
	"archive/zip"
	"bytes"
	"cmp"
	"io"
	"slices"
	"strings"
	"unicode/utf8"

	"glassraft/core/say"
)

const (
	// archiveDepthMax allows a student's archive inside an LMS's archive.
	archiveDepthMax = 2
	// A file in an archive may unpack to packedFactor times its packed size, plus packedSlack bytes.
	packedFactor = 100
	packedSlack  = 16 << 10
	// These limit the total unpacked size of an archive, and of a nested archive.
	archiveBytesMax      = 256 << 20
	innerArchiveBytesMax = 8 << 20
)

var errBomb = say.Error("it is too large when unpacked")

// archive is an open zip archive, which may be an office document such as .xlsx.
type archive struct {
	files     []File
	bytesLeft uint64
	unpacked  int // the bytes that have been read

	hasLegacyNames bool // some file names aren't UTF-8
}

// openArchive opens an archive that is nested in depth others. decodeName decodes the file names that aren't UTF-8.
func openArchive(content []byte, depth int, decodeName func(string) string) (*archive, error) {
	r, err := zip.NewReader(bytes.NewReader(content), int64(len(content)))
	switch {
	case r == nil:
		// If r isn't nil, err only warns of a path that is unsafe to extract to, and we write no files.
		return nil, say.Error("it is a damaged archive ({cause})", err)
	case len(r.File) > itemsMax:
		return nil, say.Error("it has more than {limit} files", itemsMax)
	}
	a := &archive{bytesLeft: min(archiveBytesMax, packedSlack+packedFactor*uint64(len(content)))}
	if depth > 0 {
		a.bytesLeft = min(a.bytesLeft, innerArchiveBytesMax)
	}
	for _, f := range r.File {
		name := f.Name
		if !utf8.ValidString(name) { // Windows writes the names in its local code page.
			name, a.hasLegacyNames = decodeName(name), true
		}
		name = strings.ReplaceAll(name, `\`, "/")
		if strings.HasSuffix(name, "/") {
			continue // a folder
		}
		size := int64(min(f.UncompressedSize64, FileBytesMax+1))
		read := func() ([]byte, error) { return a.unpack(f) }
		a.files = append(a.files, File{Name: name, Size: size, Read: read})
	}
	slices.SortStableFunc(a.files, func(a, b File) int { return cmp.Compare(a.Name, b.Name) })
	return a, nil
}

// unpack can trust the size in a file's header, because package zip fails as soon as the data exceeds it.
func (a *archive) unpack(f *zip.File) ([]byte, error) {
	if f.Flags&1 != 0 {
		return nil, say.Error("it is encrypted; unpack the archive first")
	}
	if f.UncompressedSize64 > min(a.bytesLeft, packedSlack+packedFactor*f.CompressedSize64) {
		return nil, errBomb
	}
	a.bytesLeft -= f.UncompressedSize64
	a.unpacked += int(f.UncompressedSize64)
	r, err := f.Open()
	if err != nil {
		return nil, err
	}
	defer r.Close()
	return io.ReadAll(r)
}

func (a *archive) index(name string) int {
	return slices.IndexFunc(a.files, func(f File) bool { return f.Name == name })
}

// text returns the content of a file, or "" if there is none with that name.
func (a *archive) text(name string) (string, error) {
	if i := a.index(name); i >= 0 {
		return readText(a.files[i])
	}
	return "", nil
}

// addArchive adds the results in a zip archive, a workbook or a text document.
func (c *collector) addArchive(content []byte, depth int) error {
	a, err := openArchive(content, depth, c.fromChosenEncoding)
	if err != nil {
		return err
	}
	if a.hasLegacyNames {
		c.noteEncoding(c.template.path)
	}
	sheets, err := a.sheets()
	switch {
	case err != nil:
		return err
	case sheets != nil:
		c.bytesLeft += 2 * a.unpacked
		c.addSheets(sheets)
		return nil
	case a.isOpenDocument():
		return c.addDocument(a, "content.xml")
	case a.index("word/document.xml") >= 0:
		return c.addDocument(a, "word/document.xml", "word/_rels/document.xml.rels")
	case a.index("Index/Document.iwa") >= 0:
		return say.Error("it is a document of Numbers or Pages; export it as CSV or text")
	case depth >= archiveDepthMax:
		return say.Error("it is an archive in an archive in an archive; unpack it first")
	}
	for _, f := range a.files {
		f.Name = c.template.path + "/" + f.Name
		if len(c.submissions) >= itemsMax {
			return say.Error("it has more than {limit} results, and those from {file} on were not read", itemsMax, say.Verbatim(f.Name))
		}
		c.submissions = append(c.submissions, c.collect(f, depth+1)...)
	}
	return nil
}

// addDocument adds the results in an OpenDocument or Word document.
func (c *collector) addDocument(a *archive, parts ...string) error {
	var markup string
	for _, name := range parts {
		text, err := a.text(name)
		if err != nil {
			return err
		}
		markup += text
	}
	c.bytesLeft += len(markup)
	c.addTexts(c.template, markupText(markup))
	return nil
}
