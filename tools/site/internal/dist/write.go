package dist

import (
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
)

// removeStale deletes the files of the last build that are not part of this one.
func (f folder) removeStale(next Report) error {
	for _, old := range f.last.Files {
		if slices.ContainsFunc(next.Files, func(f File) bool { return f.Name == old.Name }) {
			continue
		}
		for _, suffix := range variantSuffixes {
			if err := os.Remove(f.path(old.Name) + suffix); err != nil && !errors.Is(err, fs.ErrNotExist) {
				return err
			}
		}
	}
	return nil
}

func (f folder) writeReport(report Report) error {
	text, err := report.marshal()
	if err != nil {
		return err
	}
	return WriteAtomically(f.path(ReportName), text)
}

// marshal returns the contents of build.json.
func (r Report) marshal() ([]byte, error) {
	text, err := json.MarshalIndent(r, "", "  ")
	return append(text, '\n'), err
}

// WriteAtomically replaces a file in one step, so that a reader never sees half of it.
func WriteAtomically(path string, text []byte) (err error) {
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		return err
	}
	file, err := os.CreateTemp(filepath.Dir(path), ".writing-*")
	if err != nil {
		return err
	}
	defer func() {
		if err != nil {
			err = errors.Join(err, os.Remove(file.Name()))
		}
	}()
	_, err = file.Write(text)
	if err = errors.Join(err, file.Chmod(0o644), file.Close()); err != nil {
		return err
	}
	return os.Rename(file.Name(), path)
}
