package main

import (
	"bufio"
	"context"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/glassraft/internal/cli"
	"glassraft/tools/suite"
)

func TestRunWithoutWork(t *testing.T) {
	t.Parallel()
	tests := []struct {
		name       string
		args       []string
		wantStatus int
		wantOut    string
		wantErr    string
	}{
		{"nothing", nil, cli.StatusUsage, "", "usage: glassraft SUBCOMMAND"},
		{"help", []string{"help"}, cli.StatusOK, "build      write the web app into a folder", ""},
		{"help of no subcommand", []string{"help", "me"}, cli.StatusOK, "build      write the web app into a folder", ""},
		{"help as a flag", []string{"-h"}, cli.StatusOK, "serve the web app locally", ""},
		{"the version", []string{"version"}, cli.StatusOK, "\ngo.etcd.io/raft/v3 v3.", ""},
		{"the version as a flag", []string{"--version"}, cli.StatusOK, "page: built from the sources\n", ""},
		{"help of serve", []string{"serve", "-h"}, cli.StatusOK, "-addr host:port", ""},
		{"help of build", []string{"build", "-h"}, cli.StatusOK, "-brotli quality", ""},
		{"a slip", []string{"sevre"}, cli.StatusUsage, "", `unknown subcommand "sevre" (did you mean serve?)`},
		{"a slip in capitals", []string{"BULD"}, cli.StatusUsage, "", `unknown subcommand "BULD" (did you mean build?)`},
		{"nothing like it", []string{"frobnicate"}, cli.StatusUsage, "", `unknown subcommand "frobnicate"; glassraft help lists them`},
		{"an unknown flag", []string{"build", "-quick"}, cli.StatusUsage, "", "glassraft build: unknown flag -quick; -h lists the flags"},
		{"an option as a flag of play", []string{"play", "-seed", "7", "a.txt"}, cli.StatusUsage, "", `put "config seed=7" below the first line`},
		{"an option as a flag of find", []string{"find", "-prevote", "not safe"}, cli.StatusUsage, "", "write -config prevote=true"},
		{"an option as a flag of compare", []string{"compare", "-loss=5%"}, cli.StatusUsage, "", "write -with loss=5%"},
		{"another program's flag", []string{"build", "-output", "site"}, cli.StatusUsage, "", "did you mean -o?"},
		{"a folder without -o", []string{"build", "site"}, cli.StatusUsage, "", "use -o site"},
		{"-source without events", []string{"play", "-source", "first-election"}, cli.StatusUsage, "", "as in -source 12 first-election"},
		{"a flag that is no number", []string{"build", "-brotli", "best"}, cli.StatusUsage, "", `-brotli: expected a whole number, but found "best"`},
		{"a quality too high", []string{"build", "-brotli", "12"}, cli.StatusUsage, "", "glassraft build: -brotli must be from 0 to 11, but is 12"},
		{"no folder", []string{"build", "-o", ""}, cli.StatusUsage, "", "glassraft build: -o is empty; name a folder"},
		{"a file to open without a page", []string{"build", "-open", "a.txt"}, cli.StatusUsage, "", "glassraft build: -open needs -single"},
		{"a flag in place of a value", []string{"build", "-single", "-o", "a.html"}, cli.StatusUsage, "", "-single needs a value after it, but found the flag -o"},
		{"too much", []string{"serve", "now"}, cli.StatusUsage, "", `glassraft serve: unexpected argument "now"`},
		{"no port", []string{"serve", "-addr", "localhost"}, cli.StatusUsage, "", `glassraft serve: -addr needs a host and a port`},
		{"no such port", []string{"serve", "-addr", "127.0.0.1:99999"}, cli.StatusFailed, "", "glassraft serve: -addr 127.0.0.1:99999: "},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			t.Parallel()
			var out, errs strings.Builder
			require.Equal(t, test.wantStatus, program.Run(t.Context(), test.args, &out, &errs))
			requirePart(t, out.String(), test.wantOut)
			requirePart(t, errs.String(), test.wantErr)
		})
	}
}

// build reuses the files that serve has compressed.
func TestServeAndBuild(t *testing.T) {
	suite.FullOnly(t, "builds the site")
	t.Parallel()
	dir := t.TempDir()
	t.Run("serve serves until it is interrupted", func(t *testing.T) { testServe(t, dir) })
	require.NoError(t, os.Remove(filepath.Join(dir, "index.html")))
	t.Run("build prints sizes", func(t *testing.T) { testBuild(t, dir) })
}

func testBuild(t *testing.T, dir string) {
	var out, errs strings.Builder
	status := program.Run(t.Context(), []string{"build", "-brotli", "1", "-o", dir}, &out, &errs)
	require.Equal(t, cli.StatusOK, status, errs.String())
	require.Regexp(t, `(?m)^ +bytes +raw +brotli +gzip$`, out.String())
	require.Regexp(t, `(?m)^ *glassraft\.[0-9a-f]{12}\.wasm +\d+ +\d+ +\d+$`, out.String())
	require.Regexp(t, `(?m)^ *scripts/ \(29 files\) +\d+ +\d+ +\d+$`, out.String())
	require.Regexp(t, `(?m)^ *all +\d+ +\d+ +\d+$`, out.String())
	require.FileExists(t, filepath.Join(dir, "index.html"))
}

func TestBuildRefusesToOverwriteFilesOfOtherPeople(t *testing.T) {
	t.Parallel()
	tests := []struct {
		name  string
		file  string // the only file in the folder; its text is "mine"
		build string // the folder to build into
		want  string
	}{
		{"a page", "index.html", ".", "index.html was not written by an earlier build, or has changed since: move it away or choose another folder"},
		{"another tool's report", "build.json", ".", "build.json was not written by an earlier build, or has changed since: move it away or choose another folder"},
		{"a file instead of a folder", "dist", "dist", "dist is not a folder: choose another place for the site"},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			t.Parallel()
			dir := t.TempDir()
			file := filepath.Join(dir, test.file)
			require.NoError(t, os.WriteFile(file, []byte("mine"), 0o600))
			for _, args := range [][]string{{"build", "-o"}, {"serve", "-addr", "127.0.0.1:0", "-dir"}} {
				var out, errs strings.Builder
				require.Equal(t, cli.StatusFailed, program.Run(t.Context(), append(args, filepath.Join(dir, test.build)), &out, &errs))
				require.Empty(t, out.String())
				require.Contains(t, errs.String(), "glassraft "+args[0]+": site: "+filepath.Join(dir, test.want)+"\n")
				text, err := os.ReadFile(file)
				require.NoError(t, err)
				require.Equal(t, "mine", string(text))
				entries, err := os.ReadDir(dir)
				require.NoError(t, err)
				require.Len(t, entries, 1)
			}
		})
	}
}

func testServe(t *testing.T, dir string) {
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	reader, writer := io.Pipe()
	defer reader.Close()
	status := make(chan int, 1)
	var errs strings.Builder
	go func() {
		status <- program.Run(ctx, []string{"serve", "-addr", "127.0.0.1:0", "-dir", dir}, writer, &errs)
		writer.Close()
	}()

	line, err := bufio.NewReader(reader).ReadString('\n')
	require.NoError(t, err)
	require.Regexp(t, `^Glassraft is at http://127\.0\.0\.1:\d+/\n$`, line)
	url := strings.TrimSpace(strings.TrimPrefix(line, "Glassraft is at "))
	response, err := http.Get(url)
	require.NoError(t, err)
	text, err := io.ReadAll(response.Body)
	require.NoError(t, err)
	require.NoError(t, response.Body.Close())
	require.Contains(t, string(text), "<title>Glassraft</title>")

	// The page is served before the worker's program is built, so this waits.
	response, err = http.Get(url + regexp.MustCompile(`worker\.\w+\.wasm`).FindString(string(text)))
	require.NoError(t, err)
	text, err = io.ReadAll(response.Body)
	require.NoError(t, err)
	require.NoError(t, response.Body.Close())
	require.True(t, strings.HasPrefix(string(text), "\x00asm"))

	interrupt()
	require.Equal(t, cli.StatusOK, <-status, errs.String())
	_, err = net.Dial("tcp", strings.Trim(strings.TrimPrefix(url, "http://"), "/"))
	require.Error(t, err, "the port is still open")
}

func requirePart(t *testing.T, text, part string) {
	t.Helper()
	if part == "" {
		require.Empty(t, text)
		return
	}
	require.Contains(t, text, part)
}
