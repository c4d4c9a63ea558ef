package licences

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"glassraft/tools/internal/gocommand"
)

// Program identifies a Go program and the settings that it is built with.
type Program struct {
	Package string   // the main package, as an argument for the go command
	Tags    string   // build tags, separated by commas
	Env     []string // additional environment variables, such as GOOS=js
}

// dependency is a module, or Go itself.
type dependency struct {
	dir     string
	folders map[string]bool // folders of the packages that the programs use, and their parents; slash-separated, relative to dir
}

const goName = "Go"

// licenceFile matches the names of files with licences and notices.
var licenceFile = regexp.MustCompile(`(?i)^(licen[cs]e|copying|notice|patents)\b`)

// Collect returns the licences and notices of everything in the programs except the module in the folder root, each under a
// heading. It returns an error if a module has no licence.
func Collect(ctx context.Context, root string, programs ...Program) ([]byte, error) {
	sources := map[string]dependency{} // keyed by module path and version
	for _, p := range programs {
		if err := p.addDependencies(ctx, root, sources); err != nil {
			return nil, err
		}
	}
	var text bytes.Buffer
	for _, name := range slices.Sorted(maps.Keys(sources)) {
		before := text.Len()
		if err := sources[name].writeLicences(&text, name); err != nil {
			return nil, err
		}
		if text.Len() == before {
			return nil, fmt.Errorf("%s has no licence in %s", name, sources[name].dir)
		}
	}
	return text.Bytes(), nil
}

// addDependencies adds the program's modules, with the folders of the packages that it uses, to sources.
func (p Program) addDependencies(ctx context.Context, root string, sources map[string]dependency) error {
	out, err := gocommand.Output(ctx, root, p.Env, "list", "-deps", "-tags="+p.Tags, "-json=Dir,Root,Module", p.Package)
	if err != nil {
		return err
	}
	for decoder := json.NewDecoder(bytes.NewReader(out)); decoder.More(); {
		var pkg struct {
			Dir, Root string
			Module    *struct {
				Path, Version, Dir string
				Main               bool
			}
		}
		if err := decoder.Decode(&pkg); err != nil {
			return fmt.Errorf("go list: %w", err)
		}
		name, dir := goName, pkg.Root
		if m := pkg.Module; m != nil && m.Main {
			continue
		} else if m != nil {
			name, dir = m.Path+" "+m.Version, m.Dir
		}
		if _, known := sources[name]; !known {
			sources[name] = dependency{dir, map[string]bool{".": true}}
		}
		inside, err := filepath.Rel(dir, pkg.Dir)
		if err != nil {
			return fmt.Errorf("go list: %w", err)
		}
		for folder := filepath.ToSlash(inside); folder != "."; folder = path.Dir(folder) {
			sources[name].folders[folder] = true // A package can have a licence of its own.
		}
	}
	return nil
}

// writeLicences writes the dependency's licences and notices. It writes each text only once.
func (s dependency) writeLicences(text *bytes.Buffer, name string) error {
	folders := slices.Sorted(maps.Keys(s.folders))
	if _, err := os.Stat(filepath.Join(s.dir, "LICENSE")); name == goName && err != nil {
		// Some package managers move Go's licence out of GOROOT. The Go project's own modules have the same one.
		folders = slices.Insert(folders, 0, "src/vendor/golang.org/x/text")
	}
	written := map[string]bool{}
	for _, folder := range folders {
		entries, err := os.ReadDir(filepath.Join(s.dir, folder))
		if err != nil {
			return err
		}
		for _, entry := range entries {
			if entry.IsDir() || !licenceFile.MatchString(entry.Name()) || strings.HasSuffix(entry.Name(), ".go") {
				continue
			}
			file := path.Join(folder, entry.Name())
			licence, err := os.ReadFile(filepath.Join(s.dir, file))
			if err != nil {
				return err
			}
			if !written[string(licence)] {
				written[string(licence)] = true
				fmt.Fprintf(text, "==== %s: %s ====\n\n%s\n", name, file, licence)
			}
		}
	}
	return nil
}
