// Command pack compiles the command glassraft with the finished page inside, so that it runs without the sources and without
// Go. It installs that program, or packs it for other machines.
//
//	go run ./tools/pack -install
//	go run ./tools/pack -o .build/package
//
// The second command writes an archive for each platform, the page as a package for npm, the container image definition, and the
// checksums. The same commit and the same Go release give the same bytes.
//
// Read main.go (the two jobs), compile.go (how the page gets into the program), then package.go (the contents of an archive).
package main
