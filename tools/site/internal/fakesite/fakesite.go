package fakesite

import (
	"context"
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/site/internal/dist"
)

// Quality is the brotli quality of the site that [New] builds.
const Quality = dist.BrotliQuick

// Site is a fake site in a folder.
type Site struct {
	Dir    string
	Report dist.Report
}

// New builds the fake site in a temporary folder.
func New(t testing.TB) Site {
	t.Helper()
	dir := t.TempDir()
	report, err := Build(t.Context(), dir, Quality)
	require.NoError(t, err)
	return Site{dir, report}
}

// Name returns the name that a source has in the site.
func (s Site) Name(t testing.TB, source string) string {
	t.Helper()
	file, found := s.Report.Of(source)
	require.True(t, found, source)
	return file.Name
}

// Build writes the fake site into dir. It has all files with fixed names, and a few with hashes.
func Build(ctx context.Context, dir string, quality int) (dist.Report, error) {
	builder, err := dist.NewBuilder(ctx, dir, quality)
	if err != nil {
		return dist.Report{}, err
	}
	var program []byte // long enough for the quality to matter
	for i := range 2000 {
		program = fmt.Appendf(program, "function %d returns %d\n", i, i*i%97)
	}
	assets := []dist.Asset{dist.Hashed(dist.ProgramSource, program)}
	for _, source := range []string{"boot.js", "style.css", "scripts/single_node.txt"} {
		assets = append(assets, dist.Hashed(source, []byte("the text of "+source)))
	}
	for _, name := range dist.FixedNames {
		assets = append(assets, dist.Fixed(name, []byte("the text of "+name)))
	}
	if err := builder.Add(ctx, assets...); err != nil {
		return dist.Report{}, err
	}
	return builder.Commit(ctx)
}
