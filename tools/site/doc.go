// Package site builds the page into a folder and serves such a folder.
//
// A site is static. It holds the files of package web, the programs wasm and wasm/worker compiled for the browser, Go's
// wasm_exec.js, the lessons and etcd/raft's interaction scripts, each with an index, the translations, the licences, and a
// brotli and a gzip form of every file. Any static server can serve it, below any path: all references are relative. Except
// for the pages, the indexes and the licences, file names contain a hash of the file, so browsers may cache them forever.
// [Handler] is the server that the command and the browser tests use.
//
// The package doesn't know what the programs do. In the pages it fills in the names and sizes of other files, draws the
// first picture into index.html (prerender.go), makes embed.html from index.html, and makes teaching.html from
// docs/teaching.md. A build never replaces or deletes a file that no build wrote.
//
// Read build.go (the entry point), contents.go (the list of files), bundle.go (the scripts), pages.go (how
// file names get into the pages), program.go (the compiler flags), staging.go (how files
// replace those of the last build), handler.go (the server) and archive.go (a whole site in one file).
//
// offline.go adds the service worker. single.go puts everything into one HTML file instead.
//
//	root, err := site.Root(ctx)
//	report, err := site.Build(ctx, "dist", site.Options{Root: root, Brotli: site.BrotliDefault})
//	handler, err := site.Handler("dist")
package site
