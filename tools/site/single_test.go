package site_test

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/site"
	"glassraft/tools/site/internal/dist"
	"glassraft/tools/site/internal/filetest"
	"glassraft/tools/site/serve"
	"glassraft/tools/site/sitetest"
)

func TestSingleRefusesAForeignFile(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	filetest.Write(t, dir, "page.html", "<!doctype html><p>My page.")
	_, err := site.Single(t.Context(), filepath.Join(dir, "page.html"), ".", site.Opened{})
	require.ErrorContains(t, err, "page.html was not written by an earlier build")
	require.Equal(t, "<!doctype html><p>My page.", string(filetest.Read(t, dir, "page.html")))
}

// The installed program writes the single file from its archive. tools/e2e builds it from the sources and opens it in a browser.
func TestSingleFromAnArchive(t *testing.T) {
	t.Parallel()
	archive, err := serve.OpenArchive(archiveBytes(t))
	require.NoError(t, err)
	dir := t.TempDir()
	for range 2 { // The second time, it replaces its own file.
		size, err := archive.Single(filepath.Join(dir, "page.html"), site.Opened{Name: `"<a>.txt`, Content: "</script>"})
		require.NoError(t, err)
		require.Len(t, filetest.Read(t, dir, "page.html"), size)
	}
	page := string(filetest.Read(t, dir, "page.html"))
	require.True(t, strings.Contains(page, string(sitetest.Shared(t).Read(t, "licences.txt"))), "the licences are not there as plain text")
	require.True(t, strings.Contains(page, `id="opened-file" data-name="&#34;&lt;a&gt;.txt">PC9zY3JpcHQ+</script>`), "the opened file stays text")
	require.False(t, strings.Contains(page, `href="questions.html"`), "the link would lead nowhere")
	for _, name := range slices.Concat([]string{"offline.js", "embed.html", "player.js"}, dist.DocPageNames) {
		require.False(t, strings.Contains(page, `data-file="`+name+`"`), name)
	}
	for _, list := range lists {
		require.True(t, strings.Contains(page, `data-file="`+sitetest.Shared(t).Name(t, list)+`"`), list)
	}

	filetest.Write(t, dir, "page.html", "mine")
	_, err = archive.Single(filepath.Join(dir, "page.html"), site.Opened{})
	require.ErrorContains(t, err, "page.html was not written by an earlier build")
}
