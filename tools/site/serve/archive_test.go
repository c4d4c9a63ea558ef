package serve_test

import (
	"bytes"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"glassraft/tools/site/internal/dist"
	"glassraft/tools/site/internal/fakesite"
	"glassraft/tools/site/internal/filetest"
	"glassraft/tools/site/serve"
)

const advice = " was not written by an earlier build, or has changed since: move it away or choose another folder"

// archived returns the fake site as an archive.
func archived(t *testing.T) *serve.Archive {
	t.Helper()
	archive, err := serve.OpenArchive(archiveText(t))
	require.NoError(t, err)
	return archive
}

func archiveText(t *testing.T) []byte {
	t.Helper()
	var text bytes.Buffer
	require.NoError(t, serve.WriteArchive(&text, os.DirFS(fakesite.New(t).Dir)))
	return text.Bytes()
}

func TestArchiveWritesWhatABuildWrites(t *testing.T) {
	t.Parallel()
	now := fakesite.New(t)
	archive := archived(t)
	require.Equal(t, fakesite.Quality, archive.Quality())
	dir := filepath.Join(t.TempDir(), "new", "dist")
	report, err := archive.Write(t.Context(), dir, fakesite.Quality)
	require.NoError(t, err)
	require.Equal(t, now.Report, report)
	require.Equal(t, filetest.Snapshot(t, now.Dir), filetest.Snapshot(t, dir))

	// A second time, it writes only the files that have changed.
	program := now.Name(t, "glassraft.wasm")
	before := filetest.Stat(t, dir, program)
	require.NoError(t, os.Remove(filepath.Join(dir, "index.html.gz")))
	_, err = archive.Write(t.Context(), dir, fakesite.Quality)
	require.NoError(t, err)
	require.True(t, os.SameFile(before, filetest.Stat(t, dir, program)))
	require.Equal(t, filetest.Snapshot(t, now.Dir), filetest.Snapshot(t, dir))
}

func TestArchiveCompressesAgainForAnotherQuality(t *testing.T) {
	t.Parallel()
	now := fakesite.New(t)
	dir := t.TempDir()
	report, err := archived(t).Write(t.Context(), dir, fakesite.Quality-1)
	require.NoError(t, err)
	require.Equal(t, fakesite.Quality-1, report.Brotli)
	require.Greater(t, report.AtStart().Brotli, now.Report.AtStart().Brotli)
	require.Equal(t, filetest.List(t, now.Dir), filetest.List(t, dir))
	_, err = archived(t).Write(t.Context(), dir, dist.BrotliMax+1)
	require.EqualError(t, err, "site: brotli quality 12: want 0 to 11")
}

func TestArchiveRefusesToTouchForeignFiles(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"index.html", fakesite.New(t).Name(t, "style.css")} {
		dir := t.TempDir()
		filetest.Write(t, dir, name, "mine")
		_, err := archived(t).Write(t.Context(), dir, fakesite.Quality)
		require.EqualError(t, err, "site: "+filepath.Join(dir, name)+advice)
		require.Equal(t, map[string]string{name: "mine"}, filetest.Snapshot(t, dir))
	}
}

// Every file has the same headers and the same bytes, in every coding, as if a folder were served.
func TestArchiveIsServedLikeAFolder(t *testing.T) {
	t.Parallel()
	now := fakesite.New(t)
	handler, err := archived(t).Handler()
	require.NoError(t, err)
	fromArchive := httptest.NewServer(handler)
	t.Cleanup(fromArchive.Close)
	fromFolder := startServer(t, now.Dir)
	for _, name := range append(filetest.List(t, now.Dir), "", "missing.js") {
		for _, coding := range []string{"br", "gzip", ""} {
			want := ask(t, http.MethodGet, fromFolder.URL+"/"+name, "Accept-Encoding", coding)
			got := ask(t, http.MethodGet, fromArchive.URL+"/"+name, "Accept-Encoding", coding)
			want.Header.Del("Date")
			got.Header.Del("Date")
			require.Equal(t, want.StatusCode, got.StatusCode, name)
			require.Equal(t, want.Header, got.Header, name)
			require.True(t, bytes.Equal(decode(t, want), decode(t, got)), name)
		}
	}
}

func TestOpenArchiveRefuses(t *testing.T) {
	t.Parallel()
	_, err := serve.OpenArchive([]byte("mine"))
	require.EqualError(t, err, "site: archive: zip: not a valid zip file")
	var text bytes.Buffer
	require.NoError(t, serve.WriteArchive(&text, fstest.MapFS{"mine.txt": {Data: []byte("mine")}}))
	_, err = serve.OpenArchive(text.Bytes())
	require.ErrorIs(t, err, os.ErrNotExist)
}
