package main

import (
	"context"
	_ "embed"

	"glassraft/tools/site"
	"glassraft/tools/site/serve"
)

// siteZip is the built site as a zip archive. The file in the repository is empty: tools/pack substitutes the real archive
// when it compiles the installed program.
//
//go:embed site.zip
var siteZip []byte

// embeddedSite is the page inside this program. It is nil if the program was started by go run; then the page is built from
// the sources.
var embeddedSite = openEmbeddedSite()

func openEmbeddedSite() *serve.Archive {
	if len(siteZip) == 0 {
		return nil
	}
	archive, err := serve.OpenArchive(siteZip)
	if err != nil {
		panic("invariant: " + err.Error())
	}
	return archive
}

// defaultQuality returns the default brotli quality. If the site is embedded, that is the quality that it was compressed with,
// which avoids recompression.
func defaultQuality() int {
	if embeddedSite != nil {
		return embeddedSite.Quality()
	}
	return site.BrotliDefault
}

// writeSite writes the page into a folder.
func writeSite(ctx context.Context, dir string, quality int) (site.Report, error) {
	if embeddedSite != nil {
		return embeddedSite.Write(ctx, dir, quality)
	}
	root, err := site.Root(ctx)
	if err != nil {
		return site.Report{}, err
	}
	return site.Build(ctx, dir, site.Options{Root: root, Brotli: quality})
}

// writeSingleFile writes the page into a single file and returns its size in bytes.
func writeSingleFile(ctx context.Context, file string, opened site.Opened) (size int, err error) {
	if embeddedSite != nil {
		return embeddedSite.Single(file, opened)
	}
	root, err := site.Root(ctx)
	if err != nil {
		return 0, err
	}
	return site.Single(ctx, file, root, opened)
}
