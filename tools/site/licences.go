package site

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"glassraft/tools/internal/licences"
)

const (
	// licencesName is the file with the licences of everything in the site.
	licencesName = "licences.txt"

	licencesIntro = "Glassraft's own licence comes first. The others belong to what it contains: the Go modules in its programs,\n" +
		"etcd/raft's interaction scripts, and Go's runtime, standard library and wasm_exec.js.\n\n==== Glassraft: LICENSE ====\n\n"
)

// Programs returns the programs of the site, for a list of licences.
func Programs() []licences.Program {
	var list []licences.Program
	for _, p := range programs {
		list = append(list, licences.Program{Package: p.folder, Tags: p.tags, Env: neutral})
	}
	return list
}

// licencesFile returns the file with the licences.
func licencesFile(ctx context.Context, root string) (content, error) {
	own, err := os.ReadFile(filepath.Join(root, "LICENSE"))
	if err != nil {
		return content{}, fmt.Errorf("site: %w", err)
	}
	others, err := licences.Of(ctx, root, Programs()...)
	if err != nil {
		return content{}, fmt.Errorf("site: %w", err)
	}
	return content{licencesName, licencesName, slices.Concat([]byte(licencesIntro), own, []byte("\n"), others)}, nil
}
