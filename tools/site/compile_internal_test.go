package site

import (
	"os"
	"path/filepath"
	"testing"

	"glassraft/tools/suite"

	"github.com/stretchr/testify/require"
)

// A package's build ID changes if anything that goes into the package changes.
func TestStoredGoEnvChangesNoProgram(t *testing.T) {
	suite.FullOnly(t, "compiles a package")
	buildID := func(settings string) string {
		file := filepath.Join(t.TempDir(), "env")
		require.NoError(t, os.WriteFile(file, []byte(settings), 0o600))
		t.Setenv("GOENV", file)
		id, err := goCommand(t.Context(), ".", "list", "-export", "-f", "{{.BuildID}}", "glassraft/fsm")
		require.NoError(t, err)
		return string(id)
	}
	want := buildID("")
	for _, setting := range []string{
		"GOFLAGS=-gcflags=all=-N", "GOOS=windows", "GOARCH=386", "GOWASM=satconv", "GOEXPERIMENT=nodwarf5", "GOFIPS140=latest", "GOWORK=/none/go.work",
	} {
		require.Equal(t, want, buildID(setting+"\n"), setting)
	}
}
