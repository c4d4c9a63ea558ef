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

// playerTime is the time of all files in the package for npm. npm uses the same, since some programs reject earlier times.
var playerTime = time.Date(1985, time.October, 26, 8, 15, 0, 0, time.UTC)

// playerFolder is the folder of all files in the package for npm. npm accepts any name; with this one, the element works in a page
// next to the unpacked folder.
const playerFolder = "glassraft-player/"

// npmVersion matches the versions that npm accepts.
var npmVersion = regexp.MustCompile(`^\d+\.\d+\.\d+([-+][0-9A-Za-z.+-]+)?$`)

// player returns the package for npm, with the version of the program for a platform.
func (c *compiler) player(ctx context.Context, p platform, licences []file) (name string, text []byte, err error) {
	program, err := c.build(ctx, p) // It was built before, so this only returns its path.
	if err != nil {
		return "", nil, err
	}
	version, _, err := origin(program)
	if err != nil {
		return "", nil, err
	}
	return playerArchive(os.DirFS(c.page), version, licences)
}

// playerArchive returns the package for npm with the element for other people's pages, and the name of its file. A version
// that npm does not accept, such as devel, becomes 0.0.0.
func playerArchive(site fs.FS, version string, licences []file) (name string, text []byte, err error) {
	version = strings.TrimPrefix(version, "v")
	if !npmVersion.MatchString(version) {
		version = "0.0.0"
	}
	parts, err := player.Files(site, version)
	if err != nil {
		return "", nil, err
	}
	var files []file
	for _, licence := range licences {
		files = append(files, file{playerFolder + path.Base(licence.name), licence.mode, licence.text})
	}
	for _, part := range parts {
		files = append(files, file{playerFolder + part.Name, 0o644, part.Text})
	}
	text, err = writeTar(files, playerTime)
	return fmt.Sprintf("glassraft-player-%s.tgz", version), text, err
}
