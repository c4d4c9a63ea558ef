package site

import (
	"archive/zip"
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"net/http"
	"slices"
	"strings"
)

// Archive is a finished site in a single zip file, which the installed command contains. It can serve the site, or write it
// into a folder, without the go command and the sources.
//
// The archive holds the compressed forms of each file and the report. Unpacking the gzip form gives the file itself.
type Archive struct {
	zip    *zip.Reader
	report Report
}

// WriteArchive writes the site that a build left in a folder to w. The same site gives the same bytes.
func WriteArchive(w io.Writer, site fs.FS) error {
	files, err := readFiles(site)
	if err != nil {
		return fmt.Errorf("site: %w", err)
	}
	archive := zip.NewWriter(w)
	for _, name := range slices.Sorted(maps.Keys(files)) {
		method := zip.Store
		switch _, compressed := files[name+gzipSuffix]; {
		case compressed:
			continue
		case name == reportName:
			method = zip.Deflate
		}
		file, err := archive.CreateHeader(&zip.FileHeader{Name: name, Method: method})
		if err != nil {
			return fmt.Errorf("site: %w", err)
		}
		if _, err := file.Write(files[name]); err != nil {
			return fmt.Errorf("site: %w", err)
		}
	}
	return archive.Close()
}

// OpenArchive opens an archive that [WriteArchive] wrote.
func OpenArchive(text []byte) (*Archive, error) {
	reader, err := zip.NewReader(bytes.NewReader(text), int64(len(text)))
	if err != nil {
		return nil, fmt.Errorf("site: archive: %w", err)
	}
	a := &Archive{zip: reader}
	list, err := fs.ReadFile(reader, reportName)
	if err != nil {
		return nil, fmt.Errorf("site: archive: %w", err)
	}
	if err := json.Unmarshal(list, &a.report); err != nil {
		return nil, fmt.Errorf("site: archive: %s: %w", reportName, err)
	}
	return a, nil
}

// Quality returns the brotli quality of the archived site.
func (a *Archive) Quality() int { return a.report.Brotli }

// Handler serves the archived site in the same way as [Handler] serves a folder.
func (a *Archive) Handler() (http.Handler, error) {
	files, err := a.files()
	if err != nil {
		return nil, err
	}
	served, found := newServer(files)
	if !found {
		return nil, fmt.Errorf("site: archive: no %s", indexName)
	}
	return served, nil
}

// Write writes the archived site into a folder, with the same result and the same care for other files as [Build]. It
// compresses the files again only if the brotli quality differs from that of the archive.
func (a *Archive) Write(ctx context.Context, dir string, quality int) (Report, error) {
	if err := checkQuality(quality); err != nil {
		return Report{}, err
	}
	target, err := openFolder(ctx, dir)
	if err != nil {
		return Report{}, err
	}
	texts, err := a.files()
	if err != nil {
		return Report{}, err
	}
	report := Report{Brotli: quality}
	var parts, pages []packed
	for _, file := range a.report.Files {
		made, err := unlessCancelled(ctx, func() (packed, error) { return a.pack(file, texts, target, quality) })
		if err != nil {
			return Report{}, fmt.Errorf("site: %w", err)
		}
		report.Files = append(report.Files, made.File)
		if slices.Contains(fixedNames, file.Name) {
			pages = append(pages, made)
		} else {
			parts = append(parts, made)
		}
	}
	// The pages come last, since they refer to the other files.
	if err := target.update(ctx, append(parts, pages...), report); err != nil {
		return Report{}, err
	}
	return report, nil
}

// pack returns an archived file in the wanted quality, without its texts if the folder already holds them.
func (a *Archive) pack(file File, texts map[string][]byte, target folder, quality int) (packed, error) {
	if quality != a.report.Brotli {
		return pack(content{file.Source, file.Name, texts[file.Name]}, target, quality)
	}
	if held, found := target.held(file, texts[file.Name], quality); found {
		return packed{File: held}, nil
	}
	made := packed{file, make(map[string][]byte)}
	for _, suffix := range forms {
		made.texts[suffix] = texts[file.Name+suffix]
	}
	return made, nil
}

// files returns all files of the site's folder by their names.
func (a *Archive) files() (map[string][]byte, error) {
	files, err := readFiles(a.zip)
	if err != nil {
		return nil, fmt.Errorf("site: archive: %w", err)
	}
	for _, name := range slices.Collect(maps.Keys(files)) {
		original, compressed := strings.CutSuffix(name, gzipSuffix)
		if !compressed {
			continue
		}
		reader, err := unpacked(gzipSuffix, files[name])
		if err != nil {
			return nil, fmt.Errorf("site: archive: %s: %w", name, err)
		}
		if files[original], err = io.ReadAll(reader); err != nil {
			return nil, fmt.Errorf("site: archive: %s: %w", name, err)
		}
	}
	return files, nil
}
