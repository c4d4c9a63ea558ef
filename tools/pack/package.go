package main

import (
	"context"
	"crypto/sha256"
	_ "embed"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"glassraft/web"
)

// containerfile is the definition of the container image. It needs the archives for Linux next to it.
//
//go:embed Containerfile
var containerfile []byte

// windowsLauncher is a batch file that opens the page on a double-click. Double-clicking the executable would only show its
// help, in a window that closes at once.
const windowsLauncher = "@\"%~dp0glassraft.exe\" serve -open\r\n@pause\r\n"

// pack writes the packages for the platforms into dir.
func (c *compiler) pack(ctx context.Context, platforms []platform, dir string, out io.Writer) error {
	licence, err := os.ReadFile(filepath.Join(c.root, "LICENSE"))
	if err != nil {
		return err
	}
	others, err := c.licences(ctx)
	if err != nil {
		return err
	}
	licences := []archiveFile{{"glassraft/LICENSE", 0o644, licence}, {"glassraft/THIRD_PARTY_LICENSES", 0o644, others}}
	released, err := releaseTime(ctx, c.root)
	if err != nil {
		return err
	}
	if err := removeOldPackages(dir); err != nil {
		return err
	}
	sums := ""
	write := func(name string, text []byte, err error) error {
		if err != nil {
			return err
		}
		fmt.Fprintf(out, "%s: %.1f MB\n", filepath.Join(dir, name), float64(len(text))/1e6)
		sums += fmt.Sprintf("%x  %s\n", sha256.Sum256(text), name)
		return os.WriteFile(filepath.Join(dir, name), text, 0o644)
	}
	for _, p := range platforms {
		if err := write(c.archive(ctx, p, licences, released)); err != nil {
			return err
		}
	}
	if err := write(playerArchive(os.DirFS(c.siteDir), web.Version, licences, released)); err != nil {
		return err
	}
	return errors.Join(
		os.WriteFile(filepath.Join(dir, "SHA256SUMS"), []byte(sums), 0o644),
		os.WriteFile(filepath.Join(dir, "Containerfile"), containerfile, 0o644),
	)
}

// archive compiles the program for a platform and returns the file name and contents of its archive.
func (c *compiler) archive(ctx context.Context, p platform, licences []archiveFile, released time.Time) (name string, text []byte, err error) {
	path, err := c.build(ctx, p)
	if err != nil {
		return "", nil, err
	}
	program, err := os.ReadFile(path)
	if err != nil {
		return "", nil, err
	}
	name = fmt.Sprintf("glassraft-v%s-%s-%s", web.Version, p.os, p.arch)
	files := append([]archiveFile{{"glassraft/" + p.executableName(), 0o755, program}}, licences...)
	if p.os == "windows" {
		text, err = writeZip(append(files, archiveFile{"glassraft/open.cmd", 0o755, []byte(windowsLauncher)}), released)
		return name + ".zip", text, err
	}
	text, err = writeTar(files, released)
	return name + ".tar.gz", text, err
}

// removeOldPackages deletes the packages of earlier versions from dir. It creates dir if it is missing.
func removeOldPackages(dir string) error {
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return err
	}
	for _, pattern := range []string{"glassraft-*-*-*", "glassraft-player-*.tgz"} {
		old, err := filepath.Glob(filepath.Join(dir, pattern))
		for _, path := range old {
			err = errors.Join(err, os.Remove(path))
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// releaseTime returns the date for the files in all packages: that of the checkout's commit. Servers and copying tools
// compare dates to notice an update, so it must differ between releases, and yet be the same in every build of one.
// A download of the source has no Git, but its files have the commit's date.
func releaseTime(ctx context.Context, root string) (time.Time, error) {
	if _, err := os.Stat(filepath.Join(root, ".git")); err == nil { // Git itself would also accept a repository around root.
		date, err := exec.CommandContext(ctx, "git", "-C", root, "log", "-1", "--no-show-signature", "--format=%cI").Output()
		if err != nil {
			return time.Time{}, fmt.Errorf("reading the date of the commit: %w", err)
		}
		committed, err := time.Parse(time.RFC3339, strings.TrimSpace(string(date)))
		return committed.UTC(), err
	}
	info, err := os.Stat(filepath.Join(root, "web", "version.go"))
	if err != nil {
		return time.Time{}, err
	}
	return info.ModTime().UTC().Truncate(time.Second), nil
}

// checkTags returns an error if the checkout's commit has the tag of another version.
func checkTags(ctx context.Context, root string) error {
	tags, _ := exec.CommandContext(ctx, "git", "-C", root, "tag", "--points-at", "HEAD", "--list", "v*").Output() // A download without Git has no tags.
	for tag := range strings.FieldsSeq(string(tags)) {
		if tag != "v"+web.Version {
			return fmt.Errorf("the commit has the tag %s, but web/version.go says %s", tag, web.Version)
		}
	}
	return nil
}
