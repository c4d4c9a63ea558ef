package site

import (
	"cmp"
	"context"
	"fmt"
	"slices"
)

const (
	// BrotliQuick is the quality for tests. Up to this quality, gzip also uses its fastest level.
	BrotliQuick = 1
	// BrotliDefault is the quality for everyday builds, which compresses the whole site in a few seconds.
	BrotliDefault = 6
	// BrotliMax is the highest quality. It takes minutes, and the files are a tenth smaller.
	BrotliMax = 11
)

// Options say what to build. No field has a default.
type Options struct {
	Root   string // the folder of this module's go.mod; see [Root]
	Brotli int    // quality, from 0 to [BrotliMax]
}

// Report is what a build wrote.
type Report struct {
	Brotli int    `json:"brotli"` // quality of the .br files
	Files  []File `json:"files"`  // sorted by name
}

// File is one file of the site. Sizes are in bytes.
type File struct {
	Name   string `json:"name"`   // in the site, with the hash: boot.0123456789ab.js
	Source string `json:"source"` // without the hash: boot.js
	SHA256 string `json:"sha256"` // of the uncompressed file, in hexadecimal
	Raw    int    `json:"raw"`
	Brotli int    `json:"br"` // size of NAME.br
	Gzip   int    `json:"gz"` // size of NAME.gz
}

// Of returns the file that was made from a source, such as boot.js.
func (r Report) Of(source string) (file File, found bool) {
	i := slices.IndexFunc(r.Files, func(f File) bool { return f.Source == source })
	if i < 0 {
		return File{}, false
	}
	return r.Files[i], true
}

// ReadReport returns the report of the build that wrote the site in dir.
func ReadReport(dir string) (Report, error) {
	built := folder{dir: dir}
	if err := built.readReport(); err != nil {
		return Report{}, fmt.Errorf("site: %w", err)
	}
	if len(built.last.Files) == 0 || built.last.Brotli == unfinished {
		return Report{}, fmt.Errorf("site: %s holds no complete site: build the site into it first", dir)
	}
	return built.last, nil
}

// Build compiles the programs and writes the whole site into dir, which it creates if necessary. The same sources and
// toolchain give the same bytes, wherever the module's folder is.
//
// It replaces and deletes only files that an earlier build wrote and that have not changed since. If any other file is in
// the way, it returns an error that names the file, and leaves dir unchanged. It doesn't touch other files.
//
// If ctx is cancelled, Build returns promptly, with dir either unchanged or complete.
func Build(ctx context.Context, dir string, options Options) (Report, error) {
	if err := checkQuality(options.Brotli); err != nil {
		return Report{}, err
	}
	target, err := openFolder(ctx, dir) // Check this first: compiling can take a minute.
	if err != nil {
		return Report{}, err
	}
	report := Report{Brotli: options.Brotli}
	files, err := report.make(ctx, options.Root, target)
	if err != nil {
		return Report{}, err
	}
	worker, err := offlineWorker(report)
	if err != nil {
		return Report{}, err
	}
	packedWorker, err := report.pack(ctx, []content{worker}, target)
	if err != nil {
		return Report{}, err
	}
	slices.SortFunc(report.Files, byName)
	if err := target.update(ctx, append(files, packedWorker...), report); err != nil { // The service worker lists all others.
		return Report{}, err
	}
	return report, nil
}

func checkQuality(brotli int) error {
	if brotli < 0 || brotli > BrotliMax {
		return fmt.Errorf("site: brotli quality %d: want 0 to %d", brotli, BrotliMax)
	}
	return nil
}

// make compiles and packs all files but the service worker. The pages come last, since they refer to the others.
func (r *Report) make(ctx context.Context, root string, target folder) ([]packed, error) {
	parts, err := parts(ctx, root)
	if err != nil {
		return nil, err
	}
	files, err := r.pack(ctx, parts, target)
	if err != nil {
		return nil, err
	}
	pages, err := pages(root, *r)
	if err != nil {
		return nil, err
	}
	packedPages, err := r.pack(ctx, pages, target)
	return append(files, packedPages...), err
}

// pack compresses the files and adds them to the report.
func (r *Report) pack(ctx context.Context, contents []content, target folder) ([]packed, error) {
	var files []packed
	for _, content := range contents {
		file, err := unlessCancelled(ctx, func() (packed, error) { return pack(content, target, r.Brotli) })
		if err != nil {
			return nil, fmt.Errorf("site: %w", err)
		}
		files = append(files, file)
		r.Files = append(r.Files, file.File)
	}
	return files, nil
}

// byName also orders files with the same name: the report of an unfinished build can list both versions of a file.
func byName(a, b File) int {
	return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.SHA256, b.SHA256), cmp.Compare(a.Brotli, b.Brotli))
}
