package main

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"encoding/json"
	"errors"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/require"

	"glassraft/tools/suite"
)

func TestPlayerArchive(t *testing.T) {
	t.Parallel()
	site := fstest.MapFS{"embed.html": {Data: []byte("page")}, "lessons/a.txt": {}, "a.wasm.gz": {}, "a.wasm.br": {}}
	licences := []archiveFile{{"glassraft/LICENSE", 0o644, []byte("Apache")}}
	const version = "1.2.3"
	released := time.Date(2027, time.January, 3, 17, 15, 46, 0, time.UTC)
	name, archive, err := playerArchive(site, version, licences, released)
	require.NoError(t, err)
	require.Equal(t, "glassraft-player-1.2.3.tgz", name)
	_, again, err := playerArchive(site, version, licences, released)
	require.NoError(t, err)
	require.Equal(t, archive, again)

	unzipped, err := gzip.NewReader(bytes.NewReader(archive))
	require.NoError(t, err)
	files := map[string]string{}
	for reader := tar.NewReader(unzipped); ; {
		header, err := reader.Next()
		if errors.Is(err, io.EOF) {
			break
		}
		require.NoError(t, err)
		text, err := io.ReadAll(reader)
		require.NoError(t, err)
		files[header.Name] = string(text)
		require.Equal(t, released, header.ModTime.UTC(), header.Name)
	}
	var about struct{ Name, Version string }
	require.NoError(t, json.Unmarshal([]byte(files["glassraft-player/package.json"]), &about))
	require.Equal(t, "glassraft-player", about.Name)
	require.Equal(t, version, about.Version)
	require.Equal(t, "Apache", files["glassraft-player/LICENSE"])
	require.Equal(t, "page", files["glassraft-player/site/embed.html"])
	for _, name := range []string{"README.md", "player.js", "player.d.ts", "site/lessons/a.txt", "site/a.wasm.gz"} {
		require.Contains(t, files, "glassraft-player/"+name)
	}
	require.NotContains(t, files, "glassraft-player/site/a.wasm.br")
}

func TestTheReleaseTimeIsThatOfTheCommitOrElseOfTheSource(t *testing.T) {
	t.Parallel()
	root, unpacked := t.TempDir(), time.Date(2026, time.May, 4, 10, 0, 0, 0, time.UTC)
	version := filepath.Join(root, "web", "version.go")
	require.NoError(t, os.CopyFS(root, fstest.MapFS{"web/version.go": {}}))
	require.NoError(t, os.Chtimes(version, unpacked, unpacked))
	got, err := releaseTime(t.Context(), root)
	require.NoError(t, err)
	require.Equal(t, unpacked, got)

	suite.FullOnly(t, "runs git")
	for _, args := range [][]string{{"init"}, {"-c", "user.name=a", "-c", "user.email=a@example.org", "commit", "--allow-empty", "-m", "a"}} {
		git := exec.Command("git", args...)
		git.Dir, git.Env = root, append(os.Environ(), "GIT_COMMITTER_DATE=2027-01-03T18:00:00+01:00", "GIT_CONFIG_GLOBAL="+os.DevNull)
		require.NoError(t, git.Run())
	}
	got, err = releaseTime(t.Context(), root)
	require.NoError(t, err)
	require.Equal(t, time.Date(2027, time.January, 3, 17, 0, 0, 0, time.UTC), got)
}
