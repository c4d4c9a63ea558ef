package dist

import (
	"context"
	"fmt"
	"slices"
)

// Builder collects and compresses the files of a site, and then writes them to a folder in one step.
type Builder struct {
	target  folder
	quality int
	files   []compressedFile // in the order in which Commit moves them into the folder
}

// NewBuilder returns a builder for a site in dir, which need not exist, with a brotli quality. It returns an error if a foreign
// file (one that no build wrote) has the name of a file that every site needs.
func NewBuilder(ctx context.Context, dir string, quality int) (*Builder, error) {
	if quality < 0 || quality > BrotliMax {
		return nil, fmt.Errorf("site: brotli quality %d: want 0 to %d", quality, BrotliMax)
	}
	target, err := openFolder(ctx, dir)
	if err != nil {
		return nil, err
	}
	return &Builder{target: target, quality: quality}, nil
}

// NewMemoryBuilder returns a builder without a folder. Call [Builder.Contents] instead of [Builder.Commit].
func NewMemoryBuilder(quality int) *Builder { return &Builder{quality: quality} }

// Add compresses files and adds them to the site. Add a file after those that it refers to, so that a server that reads the
// folder during [Builder.Commit] finds no broken reference.
func (b *Builder) Add(ctx context.Context, assets ...Asset) error {
	for _, asset := range assets {
		file, err := runCancellable(ctx, func() (compressedFile, error) { return compress(asset, b.target, b.quality) })
		if err != nil {
			return fmt.Errorf("site: %w", err)
		}
		b.files = append(b.files, file)
	}
	return nil
}

// AddCompressed adds a file of another site with the same quality, without compressing it again.
func (b *Builder) AddCompressed(file File, from Contents) {
	if last, found := b.target.findUnchanged(file, from[file.Name], b.quality); found {
		b.files = append(b.files, compressedFile{File: last})
		return
	}
	variants := make(map[string][]byte)
	for _, suffix := range variantSuffixes {
		variants[suffix] = from[file.Name+suffix]
	}
	b.files = append(b.files, compressedFile{file, variants})
}

// Report lists the files that have been added so far.
func (b *Builder) Report() Report {
	report := Report{Brotli: b.quality}
	for _, file := range b.files {
		report.Files = append(report.Files, file.File)
	}
	slices.SortFunc(report.Files, byName)
	return report
}

// Contents holds the bytes of a site's files by name. The compressed variants have entries of their own, such as index.html.gz.
type Contents map[string][]byte

// Draft is an unfinished site.
type Draft struct {
	Report   Report
	Contents Contents
}

// Contents returns the files that have been added so far, except those that the folder already holds.
func (b *Builder) Contents() Contents {
	contents := make(Contents)
	for _, file := range b.files {
		for suffix, data := range file.variants {
			contents[file.Name+suffix] = data
		}
	}
	return contents
}

// Commit writes the site to the folder, and deletes the files of the last build that are not part of it. If a foreign file is in
// the way or ctx is cancelled, it returns an error and leaves the folder unchanged.
func (b *Builder) Commit(ctx context.Context) (Report, error) {
	report := b.Report()
	if err := b.target.update(ctx, b.files, report); err != nil {
		return Report{}, err
	}
	return report, nil
}
