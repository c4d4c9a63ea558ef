package traced

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"go/ast"
	"os"
	"path/filepath"
	"slices"
	"strconv"

	"golang.org/x/tools/go/packages"

	"glassraft/wasm/source/probe"
)

const (
	raftModule = "go.etcd.io/raft/v3"
	probePath  = "glassraft/wasm/source/probe"

	// folder is where the go command sees the copy, below the module's root. It exists only in the overlay, so the program's
	// bytes don't depend on the temporary folder.
	folder = ".traced-raft"

	// notice marks each changed file, as the library's licence requires. It goes at the end, to keep the line numbers.
	notice = "\n// Changed by Glassraft: this copy records the lines that run, and walks maps in the order of their keys.\n"
)

// Write writes the traced copy into dir, and returns the flags with which the go command builds against it. root is the folder
// of this module's go.mod, and the go command must run there.
func Write(ctx context.Context, root, dir string) (flags []string, err error) {
	// The go command would resolve relative paths in the flags against root.
	root, errRoot := filepath.Abs(root)
	dir, errDir := filepath.Abs(dir)
	list, err := load(ctx, root)
	err = errors.Join(errRoot, errDir, err)
	if err != nil {
		return nil, fmt.Errorf("traced copy of etcd/raft: %w", err)
	}
	c := &libraryCopy{root: root, dir: dir, module: list[0].Module, overlay: map[string]string{}}
	licence := c.read(filepath.Join(c.module.Dir, "LICENSE"))
	c.table = probe.Table{Version: c.module.Version, Licence: licence, Sites: make([]*probe.Site, 1)}
	c.present("go.mod", filepath.Join(c.module.Dir, "go.mod"))
	for _, pkg := range list {
		c.addPackage(pkg)
	}
	table := strconv.Quote(c.encode(c.table))
	c.present("probe_table.go", c.write("table.txt", fmt.Sprintf("package raft\n\nimport %q\n\nfunc init() { probe.Encoded = %s }\n", probePath, table)))
	c.write("traced.sum", c.read(filepath.Join(root, "go.sum")))
	flags = []string{
		"-modfile=" + c.write("traced.mod", c.read(filepath.Join(root, "go.mod"))+"\nreplace "+raftModule+" => ./"+folder+"\n"),
		"-overlay=" + c.write("overlay.json", c.encode(map[string]any{"Replace": c.overlay})),
	}
	if c.err != nil {
		return nil, fmt.Errorf("traced copy of etcd/raft: %w", c.err)
	}
	return flags, nil
}

// load returns the library's packages with their types, sorted by path.
func load(ctx context.Context, root string) ([]*packages.Package, error) {
	const names = packages.NeedName | packages.NeedFiles | packages.NeedModule
	const code = packages.NeedSyntax | packages.NeedTypes | packages.NeedTypesInfo
	config := &packages.Config{Context: ctx, Dir: root, Env: append(os.Environ(), "GOWORK=off"), Mode: names | code}
	list, err := packages.Load(config, raftModule, raftModule+"/confchange", raftModule+"/quorum", raftModule+"/raftpb", raftModule+"/tracker")
	if err != nil {
		return nil, cmp.Or(ctx.Err(), err)
	}
	for _, pkg := range list {
		if len(pkg.Errors) > 0 {
			return nil, pkg.Errors[0]
		}
	}
	slices.SortFunc(list, func(a, b *packages.Package) int { return cmp.Compare(a.PkgPath, b.PkgPath) })
	return list, nil
}

// libraryCopy collects the files of the copy, and the errors in reading and writing them.
type libraryCopy struct {
	root, dir string
	module    *packages.Module
	table     probe.Table
	overlay   map[string]string // the real file for each path that the go command sees
	err       error
}

// addPackage traces the files of a package. raftpb stays as it is: it is mostly generated, and probe imports it.
func (c *libraryCopy) addPackage(pkg *packages.Package) {
	for _, file := range pkg.Syntax {
		path := pkg.Fset.File(file.Pos()).Name()
		name, err := filepath.Rel(c.module.Dir, path)
		c.err = errors.Join(c.err, err)
		if pkg.Name != "raftpb" && !ast.IsGenerated(file) {
			text := c.read(path)
			traced := rewrite(pkg, file, text, &c.table)
			c.table.Files = append(c.table.Files, &probe.File{Name: filepath.ToSlash(name), Text: text})
			if traced != text {
				path = c.write(fmt.Sprintf("%d.txt", len(c.table.Files)), traced+notice)
			}
		}
		c.present(name, path)
	}
}

// present makes the go command see the file at path as the copy's file with this name.
func (c *libraryCopy) present(name, path string) {
	c.overlay[filepath.Join(c.root, folder, name)] = path
}

func (c *libraryCopy) read(path string) string {
	text, err := os.ReadFile(path)
	c.err = errors.Join(c.err, err)
	return string(text)
}

// write writes a file into the temporary folder, and returns its path.
func (c *libraryCopy) write(name, text string) string {
	path := filepath.Join(c.dir, name)
	c.err = errors.Join(c.err, os.WriteFile(path, []byte(text), 0o644))
	return path
}

func (c *libraryCopy) encode(v any) string {
	text, err := json.Marshal(v)
	c.err = errors.Join(c.err, err)
	return string(text)
}
