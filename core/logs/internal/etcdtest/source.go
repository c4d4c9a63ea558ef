package etcdtest

import (
	"encoding/json"
	"go/scanner"
	"go/token"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
)

// notShipped are the folders whose code is not part of etcd or etcdctl.
var notShipped = []string{"Godeps", "contrib", "e2e", "functional", "hack", "integration", "rafttest", "testdata", "tests", "tools", "vendor"}

// Literals returns the sorted string literals in the non-test Go files of the release, including its raft and bbolt.
func (r Release) Literals() (all []string, err error) {
	folders, err := r.sourceFolders()
	if err != nil {
		return nil, err
	}
	for _, folder := range folders {
		err := filepath.WalkDir(folder, func(path string, entry fs.DirEntry, err error) error {
			switch {
			case err != nil:
				return err
			case entry.IsDir() && slices.Contains(notShipped, entry.Name()):
				return fs.SkipDir
			case entry.IsDir() || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go"):
				return nil
			}
			source, err := os.ReadFile(path)
			all = append(all, Literals(source)...)
			return err
		})
		if err != nil {
			return nil, err
		}
	}
	slices.Sort(all)
	return slices.Compact(all), nil
}

// sourceFolders downloads the release's modules, and returns their folders.
func (r Release) sourceFolders() (folders []string, err error) {
	if slices.ContainsFunc(Servers, func(server Release) bool { return server.Name == r.Name }) {
		dir, err := r.module()
		if err != nil {
			return nil, err
		}
		const format = `{{with .Module}}{{if eq (printf "%.11s" .Path) "go.etcd.io/"}}{{.Dir}}{{end}}{{end}}`
		list, err := runGo(dir, "list", "-deps", "-f", format, ".")
		if err != nil {
			return nil, err
		}
		folders = strings.FieldsFunc(list, func(c rune) bool { return c == '\n' })
	}
	for _, module := range r.modules {
		out, err := runGo(os.TempDir(), "mod", "download", "-json", module) // Inside the repository, that would change go.sum.
		if err != nil {
			return nil, err
		}
		var downloaded struct{ Dir string }
		if err := json.Unmarshal([]byte(out), &downloaded); err != nil {
			return nil, err
		}
		folders = append(folders, downloaded.Dir)
	}
	slices.Sort(folders)
	return slices.Compact(folders), nil
}

// Literals returns the values of the string literals in Go source. Literals joined with + are returned as one string.
func Literals(source []byte) (all []string) {
	var s scanner.Scanner
	s.Init(token.NewFileSet().AddFile("", -1, len(source)), source, nil, 0)
	var last, beforeLast token.Token
	for {
		_, kind, text := s.Scan()
		switch value, _ := strconv.Unquote(text); {
		case kind == token.EOF:
			return all
		case kind == token.STRING && last == token.ADD && beforeLast == token.STRING:
			all[len(all)-1] += value
		case kind == token.STRING:
			all = append(all, value)
		}
		beforeLast, last = last, kind
	}
}
