package serve

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io/fs"
	"net/http"
	"os"
	"path"
	"strconv"
	"strings"
	"time"

	"glassraft/tools/site/internal/dist"
)

// Browsers may cache files with a hash in their names forever. They may also cache the others, but must ask each time
// whether they have changed, so that a new build is visible at the next load.
const (
	cacheImmutable  = "public, max-age=31536000, immutable" // one year
	cacheRevalidate = "no-cache"
)

// contentTypes lists all types of files in a site. The system's own table isn't used, because it differs between machines.
var contentTypes = map[string]string{
	".css":  "text/css; charset=utf-8",
	".gz":   "application/gzip",
	".html": "text/html; charset=utf-8",
	".js":   "text/javascript; charset=utf-8",
	".json": "application/json",
	".png":  "image/png",
	".svg":  "image/svg+xml",
	".txt":  "text/plain; charset=utf-8",
	".wasm": "application/wasm",
}

// Handler serves the site in dir in its current state. It reads all files once, about 30 MB, so no request can reach any
// other file, whatever its path. It leaves out hidden files and links.
func Handler(dir string) (http.Handler, error) {
	root, err := os.OpenRoot(dir)
	if err != nil {
		return nil, fmt.Errorf("site: %w", err)
	}
	defer root.Close()
	files, err := readFiles(root.FS())
	if err != nil {
		return nil, fmt.Errorf("site: %w", err)
	}
	served, found := newServer(files)
	if !found {
		return nil, fmt.Errorf("site: %s holds no %s: build the site into it first", dir, dist.IndexName)
	}
	return served, nil
}

// server maps the paths of requests to the site's files.
type server map[string]resource

// newServer returns a server for the files, and reports whether index.html is among them.
func newServer(files dist.Contents) (served server, found bool) {
	served = make(server)
	for name, text := range files {
		served["/"+name] = resource{
			contentType:  cmp.Or(contentTypes[path.Ext(name)], "application/octet-stream"),
			cacheControl: cacheControl(name),
			variants: map[string]variant{
				codingIdentity: newVariant(text),
				codingBrotli:   newVariant(files[name+dist.BrotliSuffix]),
				codingGzip:     newVariant(files[name+dist.GzipSuffix]),
			},
		}
	}
	served["/"], found = served["/"+dist.IndexName]
	return served, found
}

// resource is one file with its variants.
type resource struct {
	contentType  string
	cacheControl string
	variants     map[string]variant // keyed by content coding; empty bytes mean that the variant is missing
}

// variant holds the bytes to send and their ETag.
type variant struct {
	bytes []byte
	etag  string
}

func newVariant(text []byte) variant {
	sum := sha256.Sum256(text)
	return variant{bytes: text, etag: `"` + hex.EncodeToString(sum[:16]) + `"`}
}

// choose returns the best variant for an Accept-Encoding header, and its coding.
func (r resource) choose(acceptEncoding string) (variant, string) {
	coding := chooseCoding(acceptEncoding)
	if chosen := r.variants[coding]; len(chosen.bytes) > 0 {
		return chosen, coding
	}
	return r.variants[codingIdentity], codingIdentity
}

// ServeHTTP answers GET and HEAD.
func (s server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	header := w.Header()
	header.Set("X-Content-Type-Options", "nosniff")
	if r.Method != http.MethodGet && r.Method != http.MethodHead {
		header.Set("Allow", "GET, HEAD")
		http.Error(w, "only GET and HEAD", http.StatusMethodNotAllowed)
		return
	}
	found, ok := s[r.URL.Path]
	if !ok {
		http.Error(w, "not found", http.StatusNotFound)
		return
	}
	chosen, coding := found.choose(r.Header.Get("Accept-Encoding"))
	if coding != codingIdentity {
		header.Set("Content-Encoding", coding)
		header.Set("Content-Length", strconv.Itoa(len(chosen.bytes))) // ServeContent omits it if there is a Content-Encoding.
	}
	header.Set("Content-Type", found.contentType)
	header.Set("Cache-Control", found.cacheControl)
	header.Set("ETag", chosen.etag)
	header.Set("Vary", "Accept-Encoding")
	http.ServeContent(w, r, "", time.Time{}, bytes.NewReader(chosen.bytes))
}

// readFiles reads the regular files in a folder, except hidden ones.
func readFiles(folder fs.FS) (dist.Contents, error) {
	files := make(dist.Contents)
	err := fs.WalkDir(folder, ".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case name != "." && strings.HasPrefix(entry.Name(), "."):
			if entry.IsDir() {
				return fs.SkipDir
			}
			return nil
		case !entry.Type().IsRegular():
			return nil
		}
		files[name], err = fs.ReadFile(folder, name)
		return err
	})
	return files, err
}

func cacheControl(name string) string {
	if dist.IsHashed(name) {
		return cacheImmutable
	}
	return cacheRevalidate
}
