// Package site builds the page: it compiles the Go programs, bundles the scripts and fills in the HTML.
//
// A site is static. It holds the bundled sources of package web, the programs wasm, wasm/worker and wasm/source compiled for the
// browser, the lessons and etcd/raft's interaction scripts, each with an index, the translations, the licences, and a brotli and a
// gzip variant of every file. Any static server can serve it, below any path: all references are relative. A build never replaces
// or deletes a file that no build wrote.
//
// The package doesn't know what the programs do. Other packages have the related jobs:
//
//	serve            serves a site over HTTP, and packs it into an archive for the installed command
//	sitetest         shares one built site between tests
//	internal/dist    names and compresses the files, and writes them to a folder
//	internal/single  puts a whole site into one HTML file
//
// Read build.go (the entry point), assets.go (the list of files), compile.go (the compiler flags), bundle.go (esbuild),
// pages.go (how file names get into the pages), prerender.go (the home page, which index.html shows while the program loads) and
// firstscreens.go (what a link to a lesson or a challenge shows meanwhile).
//
//	root, err := site.Root(ctx)
//	report, err := site.Build(ctx, "dist", site.Options{Root: root, Brotli: site.BrotliDefault})
//
// # First screens and failures
//
// While the first program loads, a link to a lesson or a challenge of the course already shows its first screen, from the folder
// "first". A click on that screen takes effect once the program runs. A link to a later step shows the title and the step's text
// meanwhile, and a quiz its title and task, because its messages are random.
//
// The build fails if a module of the programs has no licence, or if the manual (docpages.go) links to a page or a kind of file
// that the site lacks (doclinks.go). A test checks the headings and lessons that links name. After an interrupted build, the
// folder holds either the old site or the new one.
package site
