package serve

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

	"glassraft/tools/site/internal/dist"
	"glassraft/tools/site/internal/single"
)

// Archive is a finished site in a single zip file, which the installed command contains. It can serve the site, or write it
// into a folder, without the go command and the sources.
//
// The archive holds the compressed variants of each file, and build.json. Decompressing the gzip variant gives the file itself.
type Archive struct {
	zip    *zip.Reader
	report dist.Report
}

// WriteArchive writes the site that a build left in a folder to w. The same site gives the same bytes.
func WriteArchive(w io.Writer, site fs.FS) error {
	files, err := readFiles(site)
	if err != nil {
		return fmt.Errorf("site: %w", err)
	}
	archive := zip.NewWriter(w)
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if _, isCompressed := files[name+dist.GzipSuffix]; isCompressed {
			continue
		}
		method := zip.Store
		if name == dist.ReportName {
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
	list, err := fs.ReadFile(reader, dist.ReportName)
	if err != nil {
		return nil, fmt.Errorf("site: archive: %w", err)
	}
	if err := json.Unmarshal(list, &a.report); err != nil {
		return nil, fmt.Errorf("site: archive: %s: %w", dist.ReportName, err)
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
		return nil, fmt.Errorf("site: archive: no %s", dist.IndexName)
	}
	return served, nil
}

// Write writes the archived site into a folder, with the same result as site.Build; it also never replaces a file that no build
// wrote. It compresses the files again only if the brotli quality differs from that of the archive.
func (a *Archive) Write(ctx context.Context, dir string, quality int) (dist.Report, error) {
	builder, err := dist.NewBuilder(ctx, dir, quality)
	if err != nil {
		return dist.Report{}, err
	}
	contents, err := a.files()
	if err != nil {
		return dist.Report{}, err
	}
	var hashed, fixed []dist.File
	for _, file := range a.report.Files {
		if dist.IsHashed(file.Name) {
			hashed = append(hashed, file)
		} else {
			fixed = append(fixed, file)
		}
	}
	for _, file := range append(hashed, fixed...) { // The pages come last, since they refer to the other files.
		if quality == a.report.Brotli {
			builder.AddCompressed(file, contents)
			continue
		}
		asset := dist.Asset{Source: file.Source, Name: file.Name, Data: contents[file.Name]}
		if err := builder.Add(ctx, asset); err != nil {
			return dist.Report{}, err
		}
	}
	return builder.Commit(ctx)
}

// Single writes the archived site into one HTML file, as site.Single does.
func (a *Archive) Single(file string, opened single.Opened) (size int, err error) {
	if err := single.CheckTarget(file); err != nil {
		return 0, err
	}
	contents, err := a.files()
	if err != nil {
		return 0, err
	}
	return single.Write(file, a.report, contents, opened)
}

// files returns the site's files in all variants.
func (a *Archive) files() (dist.Contents, error) {
	files, err := readFiles(a.zip)
	if err != nil {
		return nil, fmt.Errorf("site: archive: %w", err)
	}
	for _, name := range slices.Collect(maps.Keys(files)) {
		original, compressed := strings.CutSuffix(name, dist.GzipSuffix)
		if !compressed {
			continue
		}
		reader, err := dist.Decompress(dist.GzipSuffix, files[name])
		if err != nil {
			return nil, fmt.Errorf("site: archive: %s: %w", name, err)
		}
		if files[original], err = io.ReadAll(reader); err != nil {
			return nil, fmt.Errorf("site: archive: %s: %w", name, err)
		}
	}
	return files, nil
}
