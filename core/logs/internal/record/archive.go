package record

import (
	"archive/tar"
	"archive/zip"
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"path"
	"strings"
)

// Walk calls visit for each log in a file: for the file itself or, if it is a zip or tar archive, for each member that
// may be a log. A member is named ARCHIVE/PATH. If a log cannot be read, visit gets an error instead of the content.
// Walk stops when visit returns false.
func Walk(name string, from io.Reader, visit func(name string, content io.Reader, err error) bool) {
	w := walker{visit: visit, names: map[string]int{}}
	w.walk(name, from, 0)
}

// walker holds the state of one Walk. All members of an archive share the limits for one file, to stop zip bombs.
type walker struct {
	visit     func(string, io.Reader, error) bool
	names     map[string]int
	members   int
	bytes     int64
	lines     int
	overLimit bool
	ended     bool
}

func (w *walker) yield(name string, content io.Reader, err error) {
	w.ended = w.ended || !w.visit(name, content, err) || w.overLimit
}

func (w *walker) exceeded() error {
	switch {
	case w.bytes > fileBytesMax:
		return errFileBytes
	case w.lines > linesMax:
		return errLines
	case w.members > membersMax:
		return errMembers
	}
	return nil
}

// memberReader counts the bytes and lines that it reads towards the archive's limits.
type memberReader struct {
	from   io.Reader
	walker *walker
	isText bool
}

func (m memberReader) Read(p []byte) (int, error) {
	if err := m.walker.exceeded(); err != nil {
		m.walker.overLimit = true
		return 0, err
	}
	n, err := m.from.Read(p)
	m.walker.bytes += int64(n)
	if m.isText {
		count := func(ending string) int { return bytes.Count(p[:n], []byte(ending)) }
		m.walker.lines += count("\n") + count("\r") - count("\r\n")
	}
	return n, err
}

func (w *walker) walk(name string, from io.Reader, depth int) {
	b, packed := w.unpack(from, depth)
	head, _ := b.Peek(HeadBytes)
	var err error
	switch f := fileTypeOf(head); {
	case w.overLimit:
		err = w.exceeded()
	case f == nil && depth == 0:
		w.yield(name, b, nil)
	case f == nil:
		if MayBeLog(head) {
			w.yield(name, memberReader{b, w, true}, nil)
		}
	case f.err != nil:
		err = f.err
	case depth == nestingMax || f.name != "zip" && f.name != "tar":
		err = errNesting
	case f.name == "tar" && depth > 0:
		err = w.walkTar(name, memberReader{b, w, false}, depth)
	case f.name == "tar":
		err = w.walkTar(name, b, depth)
	case packed:
		err = w.walkZip(name, nil, b, depth)
	default:
		err = w.walkZip(name, from, b, depth)
	}
	if err != nil {
		w.yield(name, nil, err)
	}
}

// member walks a file in an archive, unless it is macOS metadata.
func (w *walker) member(archive, name string, depth int, open func() (io.Reader, error)) {
	name = path.Clean("/" + strings.ReplaceAll(name, `\`, "/"))
	if w.members++; w.exceeded() != nil {
		w.overLimit = true
		w.yield(archive, nil, w.exceeded())
		return
	}
	if base := path.Base(name); strings.Contains(name, "/__MACOSX/") || strings.HasPrefix(base, "._") || base == ".DS_Store" {
		return
	}
	name = archive + name
	if w.names[name]++; w.names[name] > 1 {
		name = fmt.Sprintf("%s (%d)", name, w.names[name])
	}
	if content, err := open(); err != nil {
		w.yield(name, nil, err)
	} else {
		w.walk(name, content, depth+1)
	}
}

func (w *walker) walkTar(name string, from io.Reader, depth int) error {
	for archive := tar.NewReader(from); !w.ended; {
		header, err := archive.Next()
		switch {
		case errors.Is(err, io.EOF):
			return nil
		case header == nil:
			return fmt.Errorf("the tar archive is damaged or truncated: %w", err)
		case header.Typeflag == tar.TypeReg:
			w.member(name, header.Name, depth, func() (io.Reader, error) { return archive, nil })
		}
	}
	return nil
}

func (w *walker) walkZip(name string, file io.Reader, content *bufio.Reader, depth int) error {
	at, size, err := w.randomAccess(file, content)
	if err != nil {
		return err
	}
	archive, err := zip.NewReader(at, size)
	if archive == nil {
		return fmt.Errorf("the zip archive is damaged or truncated: %w", err)
	}
	for _, f := range archive.File {
		if f.Name == "[Content_Types].xml" || f.Name == "mimetype" {
			return NoLog("a spreadsheet or another office document (if it contains a log, save it as CSV or text)")
		}
	}
	for _, f := range archive.File {
		if w.ended || !f.Mode().IsRegular() {
			continue
		}
		w.member(name, f.Name, depth, func() (io.Reader, error) {
			if f.Flags&1 != 0 {
				return nil, errors.New("it is encrypted (unpack the archive with unzip, which asks for the password)")
			}
			content, err := f.Open()
			if errors.Is(err, zip.ErrAlgorithm) {
				err = errors.New("it uses an unsupported compression method (unpack the archive with 7z x FILE)")
			}
			return content, err
		})
	}
	return nil
}

// randomAccess returns the file if it can be read at any offset, and otherwise a copy of its content. A zip archive
// needs random access because its directory is at the end.
func (w *walker) randomAccess(file, content io.Reader) (io.ReaderAt, int64, error) {
	if f, is := file.(interface {
		io.ReaderAt
		io.Seeker
	}); is {
		if size, err := f.Seek(0, io.SeekEnd); err == nil {
			return f, size, nil
		}
	}
	all, err := io.ReadAll(io.LimitReader(memberReader{content, w, false}, heldBytesMax+1))
	if len(all) > heldBytesMax {
		err = errZipBytes
	}
	return bytes.NewReader(all), int64(len(all)), err
}
