package main

import (
	"context"
	"fmt"
	"io/fs"
	"os"
	"path"
	"regexp"
	"strings"
	"time"

	"glassraft/tools/internal/player"
)

// npmModTime is the modification time of all files in the npm package. npm itself uses this date, since some programs reject
// earlier times.
var npmModTime = time.Date(1985, time.October, 26, 8, 15, 0, 0, time.UTC)

// playerFolder is the top-level folder in the npm archive. npm accepts any name; this one lets a page next to the unpacked
// folder use <glassraft-player> without renaming it.
const playerFolder = "glassraft-player/"

// npmVersion matches the versions that npm accepts.
var npmVersion = regexp.MustCompile(`^\d+\.\d+\.\d+([-+][0-9A-Za-z.+-]+)?$`)

// playerPackage returns the file name and contents of the npm package. It takes the version from the executable for platform p.
func (c *compiler) playerPackage(ctx context.Context, p platform, licences []archiveFile) (name string, text []byte, err error) {
	program, err := c.build(ctx, p) // The program is already built, so this only returns its path.
	if err != nil {
		return "", nil, err
	}
	version, _, err := readVersion(program)
	if err != nil {
		return "", nil, err
	}
	return playerArchive(os.DirFS(c.siteDir), version, licences)
}

// playerArchive returns the file name and contents of the npm package that provides <glassraft-player>. A version
// that npm does not accept, such as devel, becomes 0.0.0.
func playerArchive(site fs.FS, version string, licences []archiveFile) (name string, text []byte, err error) {
	version = strings.TrimPrefix(version, "v")
	if !npmVersion.MatchString(version) {
		version = "0.0.0"
	}
	parts, err := player.Files(site, version)
	if err != nil {
		return "", nil, err
	}
	var files []archiveFile
	for _, licence := range licences {
		files = append(files, archiveFile{playerFolder + path.Base(licence.name), licence.mode, licence.data})
	}
	for _, part := range parts {
		files = append(files, archiveFile{playerFolder + part.Name, 0o644, part.Text})
	}
	text, err = writeTar(files, npmModTime)
	return fmt.Sprintf("glassraft-player-%s.tgz", version), text, err
}
