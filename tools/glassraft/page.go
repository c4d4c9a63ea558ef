package main

import (
	"context"
	_ "embed"

	"glassraft/tools/site"
)

// siteZip is the finished page in the installed program. In the sources the file is empty: tools/pack puts the page in its
// place while it compiles.
//
//go:embed site.zip
var siteZip []byte

// contained is the page inside this program. It is nil if the program was started by go run; then the page is built from
// the sources.
var contained = openPage()

func openPage() *site.Archive {
	if len(siteZip) == 0 {
		return nil
	}
	archive, err := site.OpenArchive(siteZip)
	if err != nil {
		panic("invariant: " + err.Error())
	}
	return archive
}

// programName returns what users type to start this program.
func programName() string {
	if contained != nil {
		return "glassraft"
	}
	return "go run ./tools/glassraft"
}

// defaultQuality returns the brotli quality that costs no time: that of the page inside this program.
func defaultQuality() int {
	if contained != nil {
		return contained.Quality()
	}
	return site.BrotliDefault
}

// writePage writes the page into a folder.
func writePage(ctx context.Context, dir string, quality int) (site.Report, error) {
	if contained != nil {
		return contained.Write(ctx, dir, quality)
	}
	root, err := site.Root(ctx)
	if err != nil {
		return site.Report{}, err
	}
	return site.Build(ctx, dir, site.Options{Root: root, Brotli: quality})
}

// writeSingle writes the page into a single file and returns its size in bytes.
func writeSingle(ctx context.Context, file string) (size int, err error) {
	if contained != nil {
		return contained.Single(file)
	}
	root, err := site.Root(ctx)
	if err != nil {
		return 0, err
	}
	return site.Single(ctx, file, root)
}
