package dist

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
	// BrotliQuick is the quality for tests. Up to this quality, gzip also uses its fastest level.
	BrotliQuick = 1
	// BrotliMax is the highest quality.
	BrotliMax = 11
)

// These are the suffixes of a file's compressed variants.
const (
	BrotliSuffix = ".br"
	GzipSuffix   = ".gz"
)

// variantSuffixes are the suffixes of the three variants of every file: uncompressed, brotli and gzip.
var variantSuffixes = []string{"", BrotliSuffix, GzipSuffix}

// compressedFile is a file with its compressed variants, ready for writing.
type compressedFile struct {
	File
	variants map[string][]byte // contents by file name suffix; nil if the folder already holds all three variants
}

// compress compresses a file. Brotli takes seconds for the programs, so it skips a file if the last build compressed the same
// bytes with the same quality.
func compress(asset Asset, target folder, quality int) (compressedFile, error) {
	sum := sha256.Sum256(asset.Data)
	file := File{Name: asset.Name, Source: asset.Source, SHA256: hex.EncodeToString(sum[:]), Raw: len(asset.Data)}

	if entry, found := target.findUnchanged(file, asset.Data, quality); found {
		return compressedFile{File: entry}, nil
	}

	br, err := compressBrotli(asset.Data, quality)
	if err != nil {
		return compressedFile{}, err
	}
	gz, err := compressGzip(asset.Data, quality)
	if err != nil {
		return compressedFile{}, err
	}
	file.Brotli, file.Gzip = len(br), len(gz)
	return compressedFile{file, map[string][]byte{"": asset.Data, BrotliSuffix: br, GzipSuffix: gz}}, nil
}

// findUnchanged returns the last build's entry for a file, if the folder still holds the file in all three variants and with this
// quality.
func (f folder) findUnchanged(file File, text []byte, quality int) (entry File, found bool) {
	last := slices.IndexFunc(f.last.Files, func(l File) bool { return l.Name == file.Name && l.SHA256 == file.SHA256 })
	if last < 0 || f.last.Brotli != quality || !isIntact(f.path(file.Name), f.last.Files[last], text) {
		return File{}, false
	}
	return f.last.Files[last], true
}

// isIntact reports whether a file is still as the last build wrote it. It compares the bytes of the file, but only the sizes
// of the compressed variants.
func isIntact(path string, file File, want []byte) bool {
	raw, err := os.ReadFile(path)
	return err == nil && bytes.Equal(raw, want) &&
		fileSize(path+BrotliSuffix) == int64(file.Brotli) && fileSize(path+GzipSuffix) == int64(file.Gzip)
}

// fileSize returns a file's size in bytes, or -1 if it is missing.
func fileSize(path string) int64 {
	info, err := os.Stat(path)
	if err != nil {
		return -1
	}
	return info.Size()
}

func compressBrotli(text []byte, quality int) ([]byte, error) {
	var out bytes.Buffer
	w := brotli.NewWriterOptions(&out, brotli.WriterOptions{Quality: quality, LGWin: 24}) // 16 MB, the maximum of the format
	_, err := w.Write(text)
	err = errors.Join(err, w.Close())
	return out.Bytes(), err
}

// compressGzip leaves the time and name in the header empty, so that the same input gives the same output.
func compressGzip(text []byte, brotliQuality int) ([]byte, error) {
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

// Decompress returns a reader for the uncompressed contents of text, which is the variant with the given suffix.
func Decompress(suffix string, text []byte) (io.Reader, error) {
	reader := bytes.NewReader(text)
	switch suffix {
	case BrotliSuffix:
		return brotli.NewReader(reader), nil
	case GzipSuffix:
		return gzip.NewReader(reader)
	}
	return reader, nil
}
