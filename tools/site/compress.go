package site

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"io"
	"os"
	"slices"

	"github.com/andybalholm/brotli"
)

const (
	brotliSuffix = ".br"
	gzipSuffix   = ".gz"
)

// forms are the suffixes of the three forms in which the site has every file: uncompressed, brotli and gzip.
var forms = []string{"", brotliSuffix, gzipSuffix}

// packed is a file with its compressed forms, ready for writing.
type packed struct {
	File
	texts map[string][]byte // by suffix; nil if the folder already holds all three forms
}

// pack compresses a file. Brotli takes seconds for the programs, so pack skips a file if the last build compressed the same
// bytes with the same quality.
func pack(content content, target folder, quality int) (packed, error) {
	sum := sha256.Sum256(content.bytes)
	file := File{Name: content.name, Source: content.source, SHA256: hex.EncodeToString(sum[:]), Raw: len(content.bytes)}

	if held, found := target.held(file, content.bytes, quality); found {
		return packed{File: held}, nil
	}

	br, err := brotliOf(content.bytes, quality)
	if err != nil {
		return packed{}, err
	}
	gz, err := gzipOf(content.bytes, quality)
	if err != nil {
		return packed{}, err
	}
	file.Brotli, file.Gzip = len(br), len(gz)
	return packed{file, map[string][]byte{"": content.bytes, brotliSuffix: br, gzipSuffix: gz}}, nil
}

// held returns what the last build reported about a file, if the folder still holds the file in all three forms and with this
// quality.
func (f folder) held(file File, text []byte, quality int) (held File, found bool) {
	last := slices.IndexFunc(f.last.Files, func(l File) bool { return l.Name == file.Name && l.SHA256 == file.SHA256 })
	if last < 0 || f.last.Brotli != quality || !stands(f.path(file.Name), f.last.Files[last], text) {
		return File{}, false
	}
	return f.last.Files[last], true
}

// stands reports whether a file is still as the last build wrote it. It compares the bytes of the file, but only the sizes
// of the compressed forms.
func stands(path string, file File, want []byte) bool {
	raw, err := os.ReadFile(path)
	return err == nil && bytes.Equal(raw, want) &&
		sizeOf(path+brotliSuffix) == int64(file.Brotli) && sizeOf(path+gzipSuffix) == int64(file.Gzip)
}

// sizeOf returns a file's size in bytes, or -1 if there is none.
func sizeOf(path string) int64 {
	info, err := os.Stat(path)
	if err != nil {
		return -1
	}
	return info.Size()
}

func brotliOf(text []byte, quality int) ([]byte, error) {
	var out bytes.Buffer
	w := brotli.NewWriterOptions(&out, brotli.WriterOptions{Quality: quality, LGWin: 24}) // 16 MB, the maximum of the format
	_, err := w.Write(text)
	err = errors.Join(err, w.Close())
	return out.Bytes(), err
}

// gzipOf leaves the time and name in the header empty, so that the same input gives the same output.
func gzipOf(text []byte, brotliQuality int) ([]byte, error) {
	level := gzip.BestCompression
	if brotliQuality <= BrotliQuick {
		level = gzip.BestSpeed
	}
	var out bytes.Buffer
	w, err := gzip.NewWriterLevel(&out, level)
	if err != nil {
		return nil, err
	}
	_, err = w.Write(text)
	err = errors.Join(err, w.Close())
	return out.Bytes(), err
}

// unpacked returns a reader for the uncompressed contents of text, which is the form with the given suffix.
func unpacked(suffix string, text []byte) (io.Reader, error) {
	reader := bytes.NewReader(text)
	switch suffix {
	case brotliSuffix:
		return brotli.NewReader(reader), nil
	case gzipSuffix:
		return gzip.NewReader(reader)
	}
	return reader, nil
}
