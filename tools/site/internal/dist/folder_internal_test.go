package dist

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// releasedReport is a report in the form of the first releases. People have folders with such reports, so it must remain
// readable.
const releasedReport = `{
  "brotli": 6,
  "files": [
    {
      "name": "icon.c935330af013.svg",
      "source": "icon.svg",
      "sha256": "c935330af0139ab1d8d5fafdbc1202253c812ec51af4fe9898eb3cc1a601a1a7",
      "raw": 283,
      "br": 178,
      "gz": 205
    },
    {
      "name": "lessons/index.json",
      "source": "lessons/index.json",
      "sha256": "de1c9ff105b4d9a759340259dcfb4018fefaf296f77758fd3cfe98c37acf36f4",
      "raw": 204093,
      "br": 46682,
      "gz": 49130
    }
  ]
}
`

func TestReportOfAReleaseIsRead(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, ReportName), []byte(releasedReport), 0o600))
	target, err := openFolder(t.Context(), dir)
	require.NoError(t, err)
	require.Equal(t, 6, target.last.Brotli)
	require.Len(t, target.last.Files, 2)
}

// The second build fails after it has replaced the page. The third one must still recognise the files of both.
func TestUpdateAfterAnUnfinishedOne(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	update := func(files ...compressedFile) error {
		target, err := openFolder(t.Context(), dir)
		require.NoError(t, err)
		var now Report
		for _, file := range files {
			if file.Name != "blocked/a.js" {
				now.Files = append(now.Files, file.File)
			}
		}
		return target.update(t.Context(), files, now)
	}
	require.NoError(t, update(packedText(t, "index.html", "1"), packedText(t, "style.css", "1")))

	require.NoError(t, os.WriteFile(filepath.Join(dir, "blocked"), nil, 0o600))
	blocked := packedText(t, "a.js", "2")
	blocked.Name = "blocked/a.js"
	require.Error(t, update(packedText(t, "index.html", "2"), packedText(t, "style.css", "2"), blocked))
	require.FileExists(t, filepath.Join(dir, packedText(t, "style.css", "1").Name))

	style := packedText(t, "style.css", "3")
	require.NoError(t, update(packedText(t, "index.html", "3"), style))
	entries, err := os.ReadDir(dir)
	require.NoError(t, err)
	var names []string
	for _, entry := range entries {
		names = append(names, entry.Name())
	}
	require.ElementsMatch(t, []string{
		"blocked", "build.json", "index.html", "index.html.br", "index.html.gz", style.Name, style.Name + ".br", style.Name + ".gz",
	}, names)
}

func packedText(t *testing.T, source, text string) compressedFile {
	t.Helper()
	file := Hashed(source, []byte(text))
	if source == IndexName {
		file.Name = source
	}
	made, err := compress(file, folder{}, 1)
	require.NoError(t, err)
	return made
}
