package etcdtest

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// Release is one minor release of etcd, represented by a late patch release.
type Release struct {
	Name    string   // such as "3.6"
	modules []string // PATH@VERSION; from 3.5 on, the first is the server, whose go.mod requires further modules
}

// Servers are the releases that the tests run, oldest first.
var Servers = []Release{
	{"3.5", []string{"go.etcd.io/etcd/server/v3@v3.5.37", "go.etcd.io/etcd/etcdctl/v3@v3.5.37"}},
	{"3.6", []string{"go.etcd.io/etcd/server/v3@v3.6.18", "go.etcd.io/etcd/etcdctl/v3@v3.6.18"}},
	{"3.7", []string{"go.etcd.io/etcd/server/v3@v3.7.5", "go.etcd.io/etcd/etcdctl/v3@v3.7.5"}},
}

// TornRecordRelease is a release that does not repair a write-ahead log whose last record is torn.
var TornRecordRelease = Release{"3.5.5", []string{"go.etcd.io/etcd/server/v3@v3.5.5"}}

// Releases are the releases whose source the tests search, oldest first. The module proxy lacks 2.2 and 3.0. The tags
// of 3.4 are not valid module versions, so it is pinned to the commits of 3.4.13 and 3.4.34. Both are needed, because
// many messages changed between them.
var Releases = append([]Release{
	{"2.3", []string{"go.etcd.io/etcd@v2.3.8+incompatible", "github.com/boltdb/bolt@v1.3.0"}},
	{"3.1", []string{"go.etcd.io/etcd@v3.1.20+incompatible", "github.com/coreos/bbolt@v1.3.1-coreos.6"}},
	{"3.2", []string{"go.etcd.io/etcd@v3.2.32+incompatible", "github.com/coreos/bbolt@v1.3.1-coreos.6"}},
	{"3.3", []string{"go.etcd.io/etcd@v3.3.27+incompatible", "github.com/coreos/bbolt@v1.3.1-coreos.6"}},
	{"3.4", []string{
		"go.etcd.io/etcd@v0.5.0-alpha.5.0.20200910180754-dd1b699fc489", "go.etcd.io/etcd@v0.0.0-20240911181550-c123b3ea3db3",
		"go.etcd.io/bbolt@v1.3.11",
	}},
}, Servers...)

const mainFile = `package main

import (
	"os"

	"go.etcd.io/etcd/server/v3/etcdmain"
)

func main() { etcdmain.Main(os.Args) }
`

// Folder returns the folder for everything that the tests make: .build/etcd in the repository.
func Folder() (string, error) {
	goMod, err := runGo(".", "env", "GOMOD")
	return filepath.Join(filepath.Dir(goMod), ".build", "etcd"), err
}

// Build builds the server, unless it is up to date, and returns the path of the program.
func (r Release) Build() (string, error) {
	dir, err := r.module()
	if err != nil {
		return "", err
	}
	_, err = runGo(dir, "build", "-trimpath", "-o", "etcd", ".")
	return filepath.Join(dir, "etcd"), err
}

// BuildTool builds etcdctl or etcdutl, unless it is up to date, and returns the path of the program. r must be one of
// Servers.
func (r Release) BuildTool(name string) (string, error) {
	dir, err := r.module()
	if err != nil {
		return "", err
	}
	_, version, _ := strings.Cut(r.modules[0], "@")
	path := "go.etcd.io/etcd/" + name + "/v3"
	if _, err := runGo(dir, "list", "-deps", path); err != nil { // The module doesn't require the tool yet.
		if _, err := runGo(dir, "get", path+"@"+version); err != nil {
			return "", err
		}
	}
	_, err = runGo(dir, "build", "-trimpath", "-o", name, path)
	return filepath.Join(dir, name), err
}

// module returns the folder of a module that requires the release's server, and makes it if there is none.
func (r Release) module() (string, error) {
	root, err := Folder()
	if err != nil {
		return "", err
	}
	path, version, _ := strings.Cut(r.modules[0], "@")
	dir := filepath.Join(root, version)
	if _, err := os.Stat(filepath.Join(dir, "go.sum")); err == nil {
		return dir, nil
	}
	if err := errors.Join(os.RemoveAll(dir), os.MkdirAll(dir, 0o755)); err != nil {
		return "", err
	}
	if err := os.WriteFile(filepath.Join(dir, "main.go"), []byte(mainFile), 0o644); err != nil {
		return "", err
	}
	if _, err := runGo(dir, "mod", "init", "etcd"); err != nil {
		return "", err
	}
	_, err = runGo(dir, "get", path+"/etcdmain@"+version)
	return dir, err
}

// runGo runs the go command and returns its output.
func runGo(dir string, args ...string) (string, error) {
	var stderr bytes.Buffer
	cmd := exec.Command("go", args...)
	cmd.Dir, cmd.Stderr = dir, &stderr
	cmd.Env = append(os.Environ(), "GOFLAGS=-buildvcs=false", "GOWORK=off")
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("go %s: %w\n%s", strings.Join(args, " "), err, &stderr)
	}
	return strings.TrimSpace(string(out)), nil
}
