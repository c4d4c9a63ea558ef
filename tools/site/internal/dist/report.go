package dist

import (
	"cmp"
	"fmt"
	"io"
	"path"
	"slices"
	"text/tabwriter"
)

// Report lists the files that a build wrote.
type Report struct {
	Brotli int    `json:"brotli"` // quality of the .br files
	Files  []File `json:"files"`  // sorted by name
}

// File is one file of the site. Sizes are in bytes.
type File struct {
	Name   string `json:"name"`   // the name in the site, with the hash: boot.0123456789ab.js
	Source string `json:"source"` // the name without the hash: boot.js
	SHA256 string `json:"sha256"` // hash of the uncompressed file, in hexadecimal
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
	if len(built.last.Files) == 0 || built.last.Brotli == qualityIncomplete {
		return Report{}, fmt.Errorf("site: %s holds no complete site: build the site into it first", dir)
	}
	return built.last, nil
}

// byName orders files by name and then by contents, because the report of an unfinished build can list both versions of a file.
func byName(a, b File) int {
	return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.SHA256, b.SHA256), cmp.Compare(a.Brotli, b.Brotli))
}

// startSources are the files that a browser loads when it opens the page.
var startSources = []string{IndexName, "preload.js", "boot.js", "style.css", "icon.svg", ManifestSource, ProgramSource}

// IsLoadedAtStart reports whether index.html loads the file when it opens.
func (f File) IsLoadedAtStart() bool { return slices.Contains(startSources, f.Source) }

// AtStart returns the total size of the files that index.html loads when it opens.
func (r Report) AtStart() File {
	var sum File
	for _, f := range r.Files {
		if f.IsLoadedAtStart() {
			sum.add(f)
		}
	}
	return sum
}

// Print writes a table of the site's files with their sizes in bytes. The last rows are the total at the page's start and
// the total of all files. Each folder is one row.
func (r Report) Print(w io.Writer) error {
	table := tabwriter.NewWriter(w, 0, 0, 2, ' ', tabwriter.AlignRight)
	fmt.Fprintln(table, "bytes\traw\tbrotli\tgzip\t")
	var folder, sum File
	count := 0
	for i, f := range r.Files {
		sum.add(f)
		dir := path.Dir(f.Name)
		if dir == "." {
			f.print(table, f.Name)
			continue
		}
		folder.add(f)
		count++
		if i+1 == len(r.Files) || path.Dir(r.Files[i+1].Name) != dir {
			folder.print(table, fmt.Sprintf("%s/ (%d files)", dir, count))
			folder, count = File{}, 0
		}
	}
	start := r.AtStart()
	start.print(table, "at start")
	sum.print(table, "all")
	return table.Flush()
}

func (f *File) add(other File) {
	f.Raw += other.Raw
	f.Brotli += other.Brotli
	f.Gzip += other.Gzip
}

func (f File) print(table io.Writer, name string) {
	fmt.Fprintf(table, "%s\t%d\t%d\t%d\t\n", name, f.Raw, f.Brotli, f.Gzip)
}
