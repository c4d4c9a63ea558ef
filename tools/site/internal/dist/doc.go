// Package dist defines the folder of a built site, and writes it.
//
// Each file is there in three variants: uncompressed, brotli and gzip. Most names contain a hash of the file, so that browsers
// may cache them forever. build.json lists the files. With it, the next build skips those that have not changed, and never
// replaces or deletes a file that no build wrote.
//
// The package doesn't know how the files are made (tools/site) or served (tools/site/serve).
//
// Read builder.go (the entry point), names.go (the names of files), then folder.go (how files replace those of the last build).
//
//	builder, err := dist.NewBuilder(ctx, "dist", 6)
//	err = builder.Add(ctx, dist.Hashed("style.css", css), dist.Fixed(dist.IndexName, html))
//	report, err := builder.Commit(ctx)
package dist
