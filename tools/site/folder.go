package site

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
	// reportName is the file in which a build lists what it wrote. The next build needs it to recognise its own files, and
	// to skip those that have not changed.
	reportName = "build.json"

	// unfinished is the brotli quality in the report of a build that was cut short. It is no valid quality, so the next
	// build compresses everything again.
	unfinished = -1
)

// folder is the folder of a site and the report of the last build there.
type folder struct {
	dir  string
	last Report // empty if there was none
}

// openFolder reads the report of the last build in dir, which need not exist. It returns an error if a foreign file is in
// the place of a file that every build writes.
func openFolder(ctx context.Context, dir string) (folder, error) {
	target := folder{dir: dir}
	if err := cmp.Or(canBeFolder(dir), target.readReport()); err != nil {
		return folder{}, fmt.Errorf("site: %w", err)
	}
	claims := slices.Clone(target.last.Files)
	for _, name := range fixedNames {
		claims = append(claims, File{Name: name}) // Every build writes this file. No file matches an empty hash.
	}
	if err := target.check(ctx, claims); err != nil {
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
func (f folder) update(ctx context.Context, files []packed, now Report) (err error) {
	// If the build is cut short, the folder holds files of both builds, so the report lists both until the end.
	both := Report{Brotli: unfinished, Files: slices.Concat(f.last.Files, now.Files)}
	slices.SortFunc(both.Files, byName)
	both.Files = slices.Compact(both.Files)
	if err := f.check(ctx, both.Files); err != nil {
		return fmt.Errorf("site: %w", err)
	}
	waiting, err := f.newStaging()
	if err != nil {
		return fmt.Errorf("site: %w", err)
	}
	defer func() { err = errors.Join(err, waiting.remove()) }()
	steps := []func() error{
		func() error { return waiting.write(ctx, files) },
		func() error { return f.writeReport(both) },
		waiting.move,
		func() error { return f.removeStale(now) },
		func() error { return f.writeReport(now) },
	}
	for _, step := range steps {
		if err := step(); err != nil {
			return fmt.Errorf("site: %w", err)
		}
	}
	return nil
}

// check returns an error that names the first file that is in the place of a claimed one but has other contents. If several
// claims have the same name, the file must match one of them.
func (f folder) check(ctx context.Context, claims []File) error {
	sums := make(map[string][]string) // by name
	for _, claim := range claims {
		sums[claim.Name] = append(sums[claim.Name], claim.SHA256)
	}
	for _, name := range slices.Sorted(maps.Keys(sums)) {
		for parent := path.Dir(name); parent != path.Dir(parent); parent = path.Dir(parent) {
			if info, err := os.Lstat(f.path(parent)); err == nil && !info.IsDir() {
				return notOurs(f.path(parent))
			}
		}
		for _, suffix := range forms {
			if err := cmp.Or(ctx.Err(), checkFile(f.path(name)+suffix, suffix, sums[name])); err != nil {
				return err
			}
		}
	}
	return nil
}

// checkFile returns an error if there is a file at path, unless it is a regular file whose unpacked bytes have one of the
// hashes.
func checkFile(path, suffix string, sums []string) error {
	text, err := readRegular(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	reader, err := unpacked(suffix, text)
	if err != nil {
		return notOurs(path)
	}
	hash := sha256.New()
	if _, err := io.Copy(hash, reader); err != nil || !slices.Contains(sums, hex.EncodeToString(hash.Sum(nil))) {
		return notOurs(path)
	}
	return nil
}

// readRegular reads a file that a build may have written. It returns an error for links and folders, which a build never
// writes.
func readRegular(path string) ([]byte, error) {
	info, err := os.Lstat(path)
	if err != nil {
		return nil, err
	}
	if !info.Mode().IsRegular() {
		return nil, notOurs(path)
	}
	return os.ReadFile(path)
}

func notOurs(path string) error {
	return fmt.Errorf("%s was not written by an earlier build, or has changed since: move it away or choose another folder", path)
}

// readReport reads the report of the last build. It accepts only a file in exactly the form that a build writes, because
// other tools also write files called build.json.
func (f *folder) readReport() error {
	path := f.path(reportName)
	text, err := readRegular(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	var report Report
	if err := json.Unmarshal(text, &report); err != nil {
		return notOurs(path)
	}
	again, err := report.text()
	if err != nil {
		return err
	}
	if string(again) != string(text) || slices.ContainsFunc(report.Files, func(f File) bool { return !wellNamed(f) }) {
		return notOurs(path)
	}
	f.last = report
	return nil
}

// path returns the path of a file of the site.
func (f folder) path(name string) string { return filepath.Join(f.dir, filepath.FromSlash(name)) }

// canBeFolder returns an error if dir or one of its parents exists but is not a folder.
func canBeFolder(dir string) error {
	for at := filepath.Clean(dir); ; at = filepath.Dir(at) {
		info, err := os.Stat(at)
		if err == nil && info.IsDir() {
			return nil
		}
		if _, linkErr := os.Lstat(at); linkErr == nil { // a file, or a link to nothing
			return fmt.Errorf("%s is not a folder: choose another place for the site", at)
		}
		if at == filepath.Dir(at) {
			return err
		}
	}
}
