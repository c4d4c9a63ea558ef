package player

import (
	"bytes"
	"io/fs"
	"path"

	"glassraft/web"
)

// File is a file of the package.
type File struct {
	Name string // relative to the package's folder
	Text []byte
}

// Files returns the files of the package. The version is one that npm accepts, such as 1.2.3.
func Files(site fs.FS, version string) ([]File, error) {
	own, err := fs.Sub(web.Player, "player")
	if err != nil {
		return nil, err
	}
	var files []File
	for _, part := range []struct {
		folder string
		files  fs.FS
	}{{"", own}, {"site", site}} {
		err := fs.WalkDir(part.files, ".", func(name string, entry fs.DirEntry, err error) error {
			// Skip the brotli files, which would be a third of the package. The page can load its programs from the gzip files.
			if err != nil || entry.IsDir() || path.Ext(name) == ".br" {
				return err
			}
			text, err := fs.ReadFile(part.files, name)
			if part.folder == "" && name == "package.json" {
				text = bytes.Replace(text, []byte(`"0.0.0"`), []byte(`"`+version+`"`), 1)
			}
			files = append(files, File{path.Join(part.folder, name), text})
			return err
		})
		if err != nil {
			return nil, err
		}
	}
	return files, nil
}
