//go:build npm

package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/require"
)

// make check-js runs this test, because make test-full needs no Node.js.
func TestNodeResolvesThePlayer(t *testing.T) {
	t.Parallel()
	name, archive, err := playerArchive(fstest.MapFS{"embed.html": {}}, "1.2.3", nil, time.Unix(1e9, 0))
	require.NoError(t, err)
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, name), archive, 0o600))
	require.NoError(t, os.WriteFile(filepath.Join(dir, "package.json"), []byte("{}"), 0o600))
	output := func(program string, args ...string) string {
		cmd := exec.CommandContext(t.Context(), program, args...)
		cmd.Dir = dir
		out, err := cmd.CombinedOutput()
		require.NoError(t, err, "%s", out)
		return string(out)
	}
	output("npm", "install", "--offline", "--no-audit", "--cache", t.TempDir(), "./"+name)
	for imported, want := range map[string]string{
		"glassraft-player":                 "player.js",
		"glassraft-player/player.js":       "player.js",
		"glassraft-player/package.json":    "package.json",
		"glassraft-player/site/embed.html": "site/embed.html",
	} {
		address := output("node", "--input-type=module", "-e", "console.log(await import.meta.resolve('"+imported+"'))")
		require.True(t, strings.HasSuffix(address, "/node_modules/glassraft-player/"+want+"\n"), address)
		require.FileExists(t, filepath.Join(dir, "node_modules", "glassraft-player", want))
	}
}
