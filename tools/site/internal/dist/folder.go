package dist

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
)

const (
	// ReportName is the file in which a build lists what it wrote. The next build needs it to recognise its own files, and
	// to skip those that have not changed.
	ReportName = "build.json"

	// qualityIncomplete is the brotli quality in the report of a build that was cut short. It is not a valid quality, so the next
	// build compresses everything again.
	qualityIncomplete = -1
)

// folder is the folder of a site and the report of the last build there.
type folder struct {
	dir  string
	last Report // the report of the previous build; empty if there was none
}

// openFolder reads the report of the last build in dir, which need not exist. It returns an error if a file that no build wrote
// has one of the FixedNames.
func openFolder(ctx context.Context, dir string) (folder, error) {
	target := folder{dir: dir}
	if err := cmp.Or(checkIsFolder(dir), target.readReport()); err != nil {
		return folder{}, fmt.Errorf("site: %w", err)
	}
	expected := slices.Clone(target.last.Files)
	for _, name := range FixedNames {
		expected = append(expected, File{Name: name}) // Every build writes this file. No file matches an empty hash.
	}
	if err := target.checkOwnership(ctx, expected); err != nil {
		return folder{}, fmt.Errorf("site: %w", err)
	}
	return target, nil
}

// update writes the files and the report, and deletes the files of the last build that are not part of this one. Otherwise
// each change would leave a file behind, since names contain hashes. If a foreign file is in the way, update returns an
// error before it changes anything.
//
// It does the slow part first, in a hidden folder, and gives up if ctx is cancelled by then. After that it only renames and
// deletes files, which takes milliseconds, so an interrupt leaves the old site or the new one.
func (f folder) update(ctx context.Context, files []compressedFile, next Report) (err error) {
	// If the build is cut short, the folder holds files of both builds, so the report lists both until the end.
	both := Report{Brotli: qualityIncomplete, Files: slices.Concat(f.last.Files, next.Files)}
	slices.SortFunc(both.Files, byName)
	both.Files = slices.Compact(both.Files)
	if err := f.checkOwnership(ctx, both.Files); err != nil {
		return fmt.Errorf("site: %w", err)
	}
	staged, err := f.newStaging()
	if err != nil {
		return fmt.Errorf("site: %w", err)
	}
	defer func() { err = errors.Join(err, staged.remove()) }()
	steps := []func() error{
		func() error { return staged.write(ctx, files) },
		func() error { return f.writeReport(both) },
		staged.move,
		func() error { return f.removeStale(next) },
		func() error { return f.writeReport(next) },
	}
	for _, step := range steps {
		if err := step(); err != nil {
			return fmt.Errorf("site: %w", err)
		}
	}
	return nil
}

// checkOwnership returns an error if a file in the folder has the name of an expected file but different contents. If
// several expected files have the same name, the file must match one of them.
func (f folder) checkOwnership(ctx context.Context, expected []File) error {
	sums := make(map[string][]string) // by name
	for _, file := range expected {
		sums[file.Name] = append(sums[file.Name], file.SHA256)
	}
	for _, name := range slices.Sorted(maps.Keys(sums)) {
		for parent := path.Dir(name); parent != path.Dir(parent); parent = path.Dir(parent) {
			if info, err := os.Lstat(f.path(parent)); err == nil && !info.IsDir() {
				return ForeignFileError(f.path(parent))
			}
		}
		for _, suffix := range variantSuffixes {
			if err := cmp.Or(ctx.Err(), checkFileHash(f.path(name)+suffix, suffix, sums[name])); err != nil {
				return err
			}
		}
	}
	return nil
}

// checkFileHash returns an error if there is a file at path, unless it is a regular file whose uncompressed bytes have one of the
// hashes.
func checkFileHash(path, suffix string, sums []string) error {
	text, err := ReadRegular(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	reader, err := Decompress(suffix, text)
	if err != nil {
		return ForeignFileError(path)
	}
	hash := sha256.New()
	if _, err := io.Copy(hash, reader); err != nil || !slices.Contains(sums, hex.EncodeToString(hash.Sum(nil))) {
		return ForeignFileError(path)
	}
	return nil
}

// ReadRegular reads a file that a build may have written. It returns an error for links and folders, which a build never
// writes.
func ReadRegular(path string) ([]byte, error) {
	info, err := os.Lstat(path)
	if err != nil {
		return nil, err
	}
	if !info.Mode().IsRegular() {
		return nil, ForeignFileError(path)
	}
	return os.ReadFile(path)
}

// ForeignFileError returns the error for a file that is in the way and that a build must not replace.
func ForeignFileError(path string) error {
	return fmt.Errorf("%s was not written by an earlier build, or has changed since: move it away or choose another folder", path)
}

// readReport reads the report of the last build. It accepts only a file in exactly the form that a build writes, because
// other tools also write files called build.json.
func (f *folder) readReport() error {
	path := f.path(ReportName)
	text, err := ReadRegular(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	var report Report
	if err := json.Unmarshal(text, &report); err != nil {
		return ForeignFileError(path)
	}
	again, err := report.marshal()
	if err != nil {
		return err
	}
	hasInvalidName := slices.ContainsFunc(report.Files, func(f File) bool { return !hasValidName(f) })
	if string(again) != string(text) || hasInvalidName {
		return ForeignFileError(path)
	}
	f.last = report
	return nil
}

// path returns the path of a file of the site.
func (f folder) path(name string) string { return filepath.Join(f.dir, filepath.FromSlash(name)) }

// checkIsFolder returns an error if dir or one of its parents exists but is not a folder.
func checkIsFolder(dir string) error {
	for at := filepath.Clean(dir); ; at = filepath.Dir(at) {
		info, err := os.Stat(at)
		if err == nil && info.IsDir() {
			return nil
		}
		if _, linkErr := os.Lstat(at); linkErr == nil { // a file or a dangling symbolic link
			return fmt.Errorf("%s is not a folder: choose another place for the site", at)
		}
		if at == filepath.Dir(at) {
			return err
		}
	}
}
