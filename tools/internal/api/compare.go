package main

import (
	"bufio"
	"compress/gzip"
	"errors"
	"fmt"
	"go/token"
	"go/types"
	"io"
	"os"
	"path/filepath"
	"strings"

	"golang.org/x/exp/apidiff"
	"golang.org/x/tools/go/gcexportdata"
	"golang.org/x/tools/go/packages"
)

// loadPackages returns the packages that match the patterns.
func loadPackages(buildFlags []string, patterns ...string) ([]*packages.Package, error) {
	const mode = packages.NeedName | packages.NeedTypes
	config := packages.Config{Fset: token.NewFileSet(), Mode: mode, BuildFlags: buildFlags}
	pkgs, err := packages.Load(&config, patterns...)
	if err != nil {
		return nil, err
	}
	for _, p := range pkgs {
		for _, loadErr := range p.Errors {
			err = errors.Join(err, loadErr)
		}
	}
	return pkgs, err
}

// incompatibleChanges lists the incompatible changes since each release recorded in dir.
func incompatibleChanges(dir string, now []*packages.Package) ([]string, error) {
	files, err := filepath.Glob(filepath.Join(dir, "*", "*.gz"))
	if err != nil || len(files) == 0 {
		return nil, errors.Join(err, fmt.Errorf("no release in %s (run this from the folder that holds go.mod)", dir))
	}
	current := map[string]*types.Package{}
	for _, p := range now {
		current[p.PkgPath] = p.Types
	}
	var missing []string
	for _, file := range files {
		old, err := readExportData(file, token.NewFileSet())
		if err != nil {
			return nil, fmt.Errorf("%s: %w", file, err)
		}
		release := filepath.Base(filepath.Dir(file))
		if current[old.Path()] == nil {
			missing = append(missing, fmt.Sprintf("%s (%s): package removed", old.Path(), release))
			continue
		}
		for _, change := range apidiff.Changes(old, current[old.Path()]).Changes {
			if !change.Compatible {
				missing = append(missing, fmt.Sprintf("%s (%s): %s", old.Path(), release, change.Message))
			}
		}
	}
	return missing, nil
}

// readExportData returns one package of a release, and adds its source files to sources. The file holds the package's import
// path on the first line, followed by its export data.
func readExportData(name string, sources *token.FileSet) (_ *types.Package, err error) {
	file, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, file.Close()) }()
	unpacked, err := gzip.NewReader(file)
	if err != nil {
		return nil, err
	}
	r := bufio.NewReader(unpacked)
	path, err := r.ReadString('\n')
	if err != nil {
		return nil, err
	}
	return gcexportdata.Read(r, sources, map[string]*types.Package{}, strings.TrimSuffix(path, "\n"))
}

// recordRelease stores the packages as a release below dir. It leaves out internal packages, which no other module can import.
func recordRelease(dir, release string, pkgs []*packages.Package) error {
	dir = filepath.Join(dir, release)
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return err
	}
	for _, p := range pkgs {
		onlyTests := len(p.Types.Scope().Names()) == 0
		if onlyTests || strings.Contains(p.PkgPath+"/", "/internal/") {
			continue
		}
		if err := writeExportData(filepath.Join(dir, strings.ReplaceAll(p.PkgPath, "/", ".")+".gz"), p); err != nil {
			return err
		}
	}
	return nil
}

func writeExportData(name string, p *packages.Package) (err error) {
	file, err := os.Create(name)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, file.Close()) }()
	packed, err := gzip.NewWriterLevel(file, gzip.BestCompression)
	if err != nil {
		return err
	}
	if _, err := io.WriteString(packed, p.PkgPath+"\n"); err != nil {
		return err
	}
	return errors.Join(gcexportdata.Write(packed, p.Fset, p.Types), packed.Close())
}
