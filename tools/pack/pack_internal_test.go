package main

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"compress/gzip"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"glassraft/tools/site"
	"glassraft/tools/suite"
)

var (
	packedFiles = []archiveFile{{"glassraft/glassraft", 0o755, []byte("program")}, {"glassraft/LICENSE", 0o644, []byte("licence")}}
	packedAt    = time.Date(2026, time.March, 4, 5, 6, 8, 0, time.UTC)
)

func TestTarHoldsTheFiles(t *testing.T) {
	t.Parallel()
	text, err := writeTar(packedFiles, packedAt)
	require.NoError(t, err)
	again, err := writeTar(packedFiles, packedAt)
	require.NoError(t, err)
	require.Equal(t, text, again)

	unzipped, err := gzip.NewReader(bytes.NewReader(text))
	require.NoError(t, err)
	archive := tar.NewReader(unzipped)
	for _, want := range packedFiles {
		header, err := archive.Next()
		require.NoError(t, err)
		require.Equal(t, want.name, header.Name)
		require.Equal(t, want.mode, header.FileInfo().Mode())
		require.True(t, packedAt.Equal(header.ModTime))
		got, err := io.ReadAll(archive)
		require.NoError(t, err)
		require.Equal(t, want.data, got)
	}
}

func TestZipHoldsTheFiles(t *testing.T) {
	t.Parallel()
	text, err := writeZip(packedFiles, packedAt)
	require.NoError(t, err)
	again, err := writeZip(packedFiles, packedAt)
	require.NoError(t, err)
	require.Equal(t, text, again)

	archive, err := zip.NewReader(bytes.NewReader(text), int64(len(text)))
	require.NoError(t, err)
	require.Len(t, archive.File, len(packedFiles))
	for i, want := range packedFiles {
		require.Equal(t, want.name, archive.File[i].Name)
		require.Equal(t, want.mode, archive.File[i].Mode())
		require.True(t, packedAt.Equal(archive.File[i].Modified))
		reader, err := archive.File[i].Open()
		require.NoError(t, err)
		got, err := io.ReadAll(reader)
		require.NoError(t, err)
		require.Equal(t, want.data, got)
	}
}

func TestChoosePlatforms(t *testing.T) {
	t.Parallel()
	all, err := parsePlatforms("")
	require.NoError(t, err)
	require.Equal(t, platforms, all)
	two, err := parsePlatforms("windows/amd64,linux/arm64")
	require.NoError(t, err)
	require.Equal(t, []platform{{"windows", "amd64"}, {"linux", "arm64"}}, two)
	_, err = parsePlatforms("linux/amd64,beos/ppc")
	require.EqualError(t, err, `-platforms: unknown platform "beos/ppc": want some of linux/amd64,linux/arm64,darwin/arm64,darwin/amd64,windows/amd64`)
}

// Earlier packages are replaced; other files in the folder are not.
func TestOnlyPackagesAreDeleted(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	for _, name := range []string{"glassraft-v1.0.0-linux-amd64.tar.gz", "glassraft-notes.txt", "mine.tar.gz"} {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), nil, 0o600))
	}
	require.NoError(t, removeOldPackages(dir))
	left, err := filepath.Glob(filepath.Join(dir, "*"))
	require.NoError(t, err)
	require.Equal(t, []string{filepath.Join(dir, "glassraft-notes.txt"), filepath.Join(dir, "mine.tar.gz")}, left)
}

// The page contains modules that the program doesn't use.
func TestLicencesCoverTheProgramAndThePage(t *testing.T) {
	suite.FullOnly(t, "lists the packages of seven programs")
	t.Parallel()
	root, err := site.Root(t.Context())
	require.NoError(t, err)
	c := compiler{root: root}
	licences, err := c.licences(t.Context())
	require.NoError(t, err)
	for _, module := range []string{"Go", "go.etcd.io/raft/v3", "google.golang.org/protobuf", "github.com/yuin/goldmark/v2", "honnef.co/go/js/dom/v2", "rsc.io/qr"} {
		heading := regexp.MustCompile(`(?m)^==== ` + module + `( v\S+)?: LICENSE`)
		require.Len(t, heading.FindAll(licences, -1), 1, module)
	}
	require.NotContains(t, string(licences), "testify")
}

func TestInstalledSaysHowToStart(t *testing.T) {
	mine, other := t.TempDir(), t.TempDir()
	for _, dir := range []string{mine, other} {
		require.NoError(t, os.WriteFile(filepath.Join(dir, "glassraft"), nil, 0o700))
	}
	target := filepath.Join(mine, "glassraft")
	for _, row := range []struct{ name, path, want string }{
		{"on PATH", mine, "Installed " + target + "\nTry: glassraft serve -open\n"},
		{"not on PATH", t.TempDir(), "Installed " + target + "\n" + mine + " is not on your PATH. Add it, or start the program by its full name.\nTry: " + target + " serve -open\n"},
		{"hidden by another program", other + string(filepath.ListSeparator) + mine,
			"Installed " + target + "\nThe name glassraft starts another program: " + filepath.Join(other, "glassraft") + " comes first on your PATH.\nTry: " + target + " serve -open\n"},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Setenv("PATH", row.path)
			require.Equal(t, row.want, installMessage(target))
		})
	}
}
