package main

import (
	"fmt"
	"io/fs"
	"path"
	"time"

	"glassraft/tools/internal/player"
)

// playerFolder is the top-level folder in the npm archive. npm accepts any name; this one lets a page next to the unpacked
// folder use <glassraft-player> without renaming it.
const playerFolder = "glassraft-player/"

// playerArchive returns the file name and contents of the npm package that provides <glassraft-player>.
func playerArchive(site fs.FS, version string, licences []archiveFile, released time.Time) (name string, text []byte, err error) {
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
	text, err = writeTar(files, released)
	return fmt.Sprintf("glassraft-player-%s.tgz", version), text, err
}
