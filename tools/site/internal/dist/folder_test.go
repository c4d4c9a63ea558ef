package dist_test

import (
	"bytes"
	"compress/gzip"
	"context"
	"encoding/json"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/andybalholm/brotli"
	"github.com/stretchr/testify/require"

	"glassraft/tools/site/internal/dist"
	"glassraft/tools/site/internal/fakesite"
	"glassraft/tools/site/internal/filetest"
)

const advice = " was not written by an earlier build, or has changed since: move it away or choose another folder"

// Each row puts a foreign file into a folder that already holds a site. The build must name the first file in the way and
// change nothing.
func TestBuildRefusesToTouchForeignFiles(t *testing.T) {
	t.Parallel()
	tests := []struct {
		name string
		put  func(t *testing.T, dir string, now fakesite.Site) // changes the site in dir
		want string                                            // the file that the error names, relative to dir
	}{
		{"a page that was edited", func(t *testing.T, dir string, _ fakesite.Site) {
			filetest.Write(t, dir, "index.html", "<title>Mine</title>")
		}, "index.html"},
		{"a script that was edited", func(t *testing.T, dir string, now fakesite.Site) {
			filetest.Write(t, dir, now.Name(t, "boot.js"), "alert(1)")
		}, "boot.HASH.js"},
		{"a compressed form that was replaced", func(t *testing.T, dir string, _ fakesite.Site) {
			filetest.Write(t, dir, "embed.html.gz", string(gzipped(t, "mine")))
		}, "embed.html.gz"},
		{"a compressed form that something was added to", func(t *testing.T, dir string, _ fakesite.Site) {
			filetest.Write(t, dir, "embed.html.br", string(filetest.Read(t, dir, "embed.html.br"))+"mine")
		}, "embed.html.br"},
		{"a link in the place of a page", func(t *testing.T, dir string, _ fakesite.Site) {
			filetest.Write(t, filepath.Dir(dir), "mine.html", string(filetest.Read(t, dir, "index.html")))
			link(t, dir, "index.html", filepath.Join("..", "mine.html"))
		}, "index.html"},
		{"a link in the place of a folder", func(t *testing.T, dir string, _ fakesite.Site) {
			require.NoError(t, os.Rename(filepath.Join(dir, "scripts"), filepath.Join(dir, "..", "mine")))
			link(t, dir, "scripts", filepath.Join("..", "mine"))
		}, "scripts"},
		{"a folder in the place of a page", func(t *testing.T, dir string, _ fakesite.Site) {
			require.NoError(t, os.Remove(filepath.Join(dir, "notes.html")))
			filetest.Write(t, dir, "notes.html/mine.txt", "mine")
		}, "notes.html"},
		{"a page without the report that lists it", func(t *testing.T, dir string, _ fakesite.Site) {
			require.NoError(t, os.Remove(filepath.Join(dir, "build.json")))
		}, "architecture.html"},
		{"another tool's build.json", func(t *testing.T, dir string, _ fakesite.Site) {
			filetest.Write(t, dir, "build.json", `{"command": "make"}`)
		}, "build.json"},
		{"a build.json that is not JSON", func(t *testing.T, dir string, _ fakesite.Site) {
			filetest.Write(t, dir, "build.json", "mine")
		}, "build.json"},
		{"a build.json that leads out of the folder", func(t *testing.T, dir string, now fakesite.Site) {
			filetest.Write(t, filepath.Dir(dir), "mine.js", "mine")
			list(t, dir, now, "../mine.js", "mine")
		}, "build.json"},
		{"a build.json with an absolute path", func(t *testing.T, dir string, now fakesite.Site) {
			filetest.Write(t, filepath.Dir(dir), "mine.js", "mine")
			list(t, dir, now, filepath.ToSlash(filepath.Dir(dir))+"/mine.js", "mine")
		}, "build.json"},
		{"a build.json with a name that no build gives", func(t *testing.T, dir string, now fakesite.Site) {
			filetest.Write(t, dir, "mine.txt", "mine")
			list(t, dir, now, "mine.txt", "mine")
		}, "build.json"},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			t.Parallel()
			now := fakesite.New(t)
			parent := t.TempDir()
			dir := filepath.Join(parent, "dist")
			require.NoError(t, os.CopyFS(dir, os.DirFS(now.Dir)))
			test.put(t, dir, now)
			before := filetest.Snapshot(t, parent)

			_, err := build(t.Context(), dir)
			named := strings.Replace(test.want, "boot.HASH.js", now.Name(t, "boot.js"), 1)
			require.EqualError(t, err, "site: "+filepath.Join(dir, named)+advice)
			require.Equal(t, before, filetest.Snapshot(t, parent))
		})
	}
}

func TestBuildRefusesAFolderOfOtherPeople(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"index.html", "notes.html.gz", "licences.txt", "scripts"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			dir := t.TempDir()
			filetest.Write(t, dir, name, "mine")
			_, err := build(t.Context(), dir)
			require.EqualError(t, err, "site: "+filepath.Join(dir, filepath.FromSlash(name))+advice)
			require.Equal(t, map[string]string{name: "mine"}, filetest.Snapshot(t, dir))
		})
	}
}

// The names of hashed files are known only after compiling, so the build finds such a file late, but still before it
// changes anything.
func TestBuildRefusesAForeignFileWithAHash(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	name := fakesite.New(t).Name(t, "style.css")
	filetest.Write(t, dir, name, "mine")
	_, err := build(t.Context(), dir)
	require.EqualError(t, err, "site: "+filepath.Join(dir, name)+advice)
	require.Equal(t, map[string]string{name: "mine"}, filetest.Snapshot(t, dir))
}

func TestBuildRefusesWhatIsNotAFolder(t *testing.T) {
	t.Parallel()
	parent := t.TempDir()
	filetest.Write(t, parent, "file", "mine")
	link(t, parent, "nowhere", "missing")
	for dir, named := range map[string]string{"file": "file", "file/dist": "file", "nowhere": "nowhere"} {
		_, err := build(t.Context(), filepath.Join(parent, filepath.FromSlash(dir)))
		require.EqualError(t, err, "site: "+filepath.Join(parent, named)+" is not a folder: choose another place for the site")
	}
	require.Equal(t, "mine", string(filetest.Read(t, parent, "file")))
}

// The folder holds an older site, in which a page has changed and some files are no longer built, and foreign files that
// are not in the way.
func TestBuildReplacesAnOlderSite(t *testing.T) {
	t.Parallel()
	now := fakesite.New(t)
	dir := t.TempDir()
	older := dist.Report{Brotli: 3}
	for source, name := range map[string]string{
		"index.html": "index.html", "boot.js": "boot." + filetest.SHA256([]byte("old boot.js"))[:12] + ".js",
		"scripts/gone.txt": "scripts/gone." + filetest.SHA256([]byte("old scripts/gone.txt"))[:12] + ".txt",
	} {
		text := "old " + source
		older.Files = append(older.Files, dist.File{Name: name, Source: source, SHA256: filetest.SHA256([]byte(text))})
		filetest.Write(t, dir, name, text)
		filetest.Write(t, dir, name+".gz", string(gzipped(t, text)))
	}
	report(t, dir, older)
	filetest.Write(t, dir, "CNAME", "mine")
	filetest.Write(t, dir, "scripts/mine.txt", "mine")

	_, err := build(t.Context(), dir)
	require.NoError(t, err)
	want := filetest.Snapshot(t, now.Dir)
	want["CNAME"], want["scripts/mine.txt"] = "mine", "mine"
	require.Equal(t, want, filetest.Snapshot(t, dir))
}

func TestBuildTwiceWithOtherOptions(t *testing.T) {
	t.Parallel()
	now := fakesite.New(t)
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, os.DirFS(now.Dir)))
	again, err := fakesite.Build(t.Context(), dir, fakesite.Quality-1)
	require.NoError(t, err)
	require.Greater(t, again.AtStart().Brotli, now.Report.AtStart().Brotli)
	require.Equal(t, filetest.List(t, now.Dir), filetest.List(t, dir))
}

func link(t *testing.T, dir, name, to string) {
	t.Helper()
	require.NoError(t, os.RemoveAll(filepath.Join(dir, name)))
	require.NoError(t, os.Symlink(to, filepath.Join(dir, name)))
}

// report writes a report in the same form as a build.
func report(t *testing.T, dir string, r dist.Report) {
	t.Helper()
	text, err := json.MarshalIndent(r, "", "  ")
	require.NoError(t, err)
	filetest.Write(t, dir, "build.json", string(text)+"\n")
}

// list adds a file with its correct hash to the report in dir.
func list(t *testing.T, dir string, now fakesite.Site, name, text string) {
	t.Helper()
	r := now.Report
	r.Files = append([]dist.File{{Name: name, Source: name, SHA256: filetest.SHA256([]byte(text))}}, r.Files...)
	report(t, dir, r)
}

func gzipped(t *testing.T, text string) []byte {
	t.Helper()
	var out bytes.Buffer
	w := gzip.NewWriter(&out)
	_, err := w.Write([]byte(text))
	require.NoError(t, err)
	require.NoError(t, w.Close())
	return out.Bytes()
}

func TestBuildWritesOnlyWhatChanged(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	first, err := build(t.Context(), dir)
	require.NoError(t, err)
	now := fakesite.Site{Dir: dir, Report: first}
	program, script, style := now.Name(t, "glassraft.wasm"), now.Name(t, "boot.js"), now.Name(t, "style.css")
	before := filetest.Stat(t, dir, program+".br")

	require.NoError(t, os.Remove(filepath.Join(dir, script)))
	require.NoError(t, os.Remove(filepath.Join(dir, style+".gz")))
	second, err := build(t.Context(), dir)
	require.NoError(t, err)
	require.Equal(t, first, second)
	require.True(t, os.SameFile(before, filetest.Stat(t, dir, program+".br")), "the program was compressed again")
	require.NotEmpty(t, filetest.Read(t, dir, script))
	require.NotEmpty(t, filetest.Read(t, dir, style+".gz"))
}

func TestBuildCompresses(t *testing.T) {
	t.Parallel()
	b := fakesite.New(t)
	for _, file := range b.Report.Files {
		raw := filetest.Read(t, b.Dir, file.Name)
		br, err := io.ReadAll(brotli.NewReader(bytes.NewReader(filetest.Read(t, b.Dir, file.Name+".br"))))
		require.NoError(t, err)
		require.True(t, bytes.Equal(raw, br), "%s.br", file.Name)
		reader, err := gzip.NewReader(bytes.NewReader(filetest.Read(t, b.Dir, file.Name+".gz")))
		require.NoError(t, err)
		gz, err := io.ReadAll(reader)
		require.NoError(t, err)
		require.True(t, bytes.Equal(raw, gz), "%s.gz", file.Name)
		require.True(t, reader.ModTime.IsZero(), "%s.gz holds a time", file.Name)
	}
}

func TestReadReport(t *testing.T) {
	t.Parallel()
	built := fakesite.New(t)
	report, err := dist.ReadReport(built.Dir)
	require.NoError(t, err)
	require.Equal(t, built.Report, report)
	_, err = dist.ReadReport(t.TempDir())
	require.ErrorContains(t, err, "holds no complete site")
}

func build(ctx context.Context, dir string) (dist.Report, error) {
	return fakesite.Build(ctx, dir, fakesite.Quality)
}
