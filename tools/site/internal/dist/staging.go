package dist

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
)

// staging is a hidden folder in the site's folder, which holds the new files until all of them are written.
type staging struct {
	site    folder
	dir     string
	created bool     // the site's folder didn't exist before
	paths   []string // the final paths of the files; in dir, each is named after its index here
}

func (f folder) newStaging() (*staging, error) {
	_, err := os.Stat(f.dir)
	s := &staging{site: f, created: errors.Is(err, fs.ErrNotExist)}
	if err := os.MkdirAll(f.dir, 0o755); err != nil {
		return nil, err
	}
	s.dir, err = os.MkdirTemp(f.dir, ".writing-*")
	return s, err
}

// write writes the files, except those that the site already holds.
func (s *staging) write(ctx context.Context, files []compressedFile) error {
	for _, file := range files {
		if file.variants == nil {
			continue
		}
		for _, suffix := range variantSuffixes {
			if err := errors.Join(WriteAtomically(s.path(len(s.paths)), file.variants[suffix]), ctx.Err()); err != nil {
				return err
			}
			s.paths = append(s.paths, s.site.path(file.Name)+suffix)
		}
	}
	return nil
}

// move moves the files into the site, in the order in which they were written.
func (s *staging) move() error {
	for i, path := range s.paths {
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			return err
		}
		if err := os.Rename(s.path(i), path); err != nil {
			return err
		}
	}
	return nil
}

// remove deletes the hidden folder, and the site's folder if it is new and still empty.
func (s *staging) remove() error {
	err := os.RemoveAll(s.dir)
	if s.created {
		_ = os.Remove(s.site.dir) // This fails, as intended, if the folder is not empty.
	}
	return err
}

func (s *staging) path(i int) string { return filepath.Join(s.dir, strconv.Itoa(i)) }
