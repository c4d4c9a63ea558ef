package main

import (
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
	"glassraft/tools/glassraft/internal/cli"
)

const (
	elected      = "glassraft 1\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize\n"
	ownChallenge = elected + "challenge Crash S2.\nreach S2 is down | not S2.up\nallow crash any\n"
)

func fileWith(t *testing.T, text string) string {
	file := filepath.Join(t.TempDir(), "mine.txt")
	require.NoError(t, os.WriteFile(file, []byte(text), 0o600))
	return file
}

func savedElection(t *testing.T) string {
	f, err := script.Parse(elected)
	require.NoError(t, err)
	r, err := script.NewRunner(f)
	require.NoError(t, err)
	r.Run()
	return string(script.Save(r.History()))
}

func TestBuildRefusesToOpenAFileThatDoesNotPlay(t *testing.T) {
	t.Parallel()
	saved := savedElection(t)
	for text, want := range map[string]string{
		"":                                     "mine.txt is empty",
		"# Only a comment.\n":                  "no commands",
		"\x00\x01\x02\xff":                     "binary data",
		elected + "crsh 1\n":                   "mine.txt:5: unknown command",
		elected + "restart 1\nheal\n":          "mine.txt:5: ",
		elected + "say A.\nexpect leader = S2": "mine.txt:6: ",
		elected + "say A.\ntry B?\n  - C | up = 3\n    crash 1\n  - D\n    crash 2\nsay E.\n": `mine.txt:7: option "C"`,
		elected + "log-level none\nrun for 200s\nsay A.\n":                                    "the limit for running in one go",
		ownChallenge + "restart 1\n":                                                          "mine.txt:8: ",
		saved[:len(saved)/2]:                                                                  "mine.txt: ",
	} {
		page := filepath.Join(t.TempDir(), "demo.html")
		var errs strings.Builder
		status := program.Run(t.Context(), []string{"build", "-single", page, "-open", fileWith(t, text)}, io.Discard, &errs)
		require.Equal(t, cli.StatusUsage, status, text)
		require.Contains(t, errs.String(), want, text)
		require.NoFileExists(t, page)
	}
}

func TestBuildOpensWhatALinkWouldContain(t *testing.T) {
	t.Parallel()
	lesson := elected + "say S1 leads.\ncrash 1\nsay It is down.\n"
	marked, saved := script.WithMark(lesson, script.Meanings17), savedElection(t)
	for text, want := range map[string]string{elected: elected, lesson: script.WithMark(lesson, script.MeaningsToday), marked: marked, saved: saved} {
		opened, err := readOpened(t.Context(), fileWith(t, text), false)
		require.NoError(t, err)
		require.Equal(t, []string{"mine.txt", want}, []string{opened.Name, opened.Content})
	}
	opened, err := readOpened(t.Context(), fileWith(t, ownChallenge+"# Too easy?\nsolution\n  crash 2\n"), false)
	require.NoError(t, err)
	require.Contains(t, opened.Content, "challenge Crash S2.")
	require.Contains(t, opened.Content, script.Mark(script.MeaningsToday))
	require.NotRegexp(t, "solution|easy", opened.Content)
}

func TestBuildOmitsTheCommentsOfEveryScript(t *testing.T) {
	t.Parallel()
	const result = "result Kim\n  crash 2\n"
	for name, row := range map[string]struct{ text, want string }{
		"a lesson":              {elected + "# secret\nsay S1 leads.\n  # secret\n", script.WithMark(elected, script.MeaningsToday) + "say S1 leads.\n"},
		"no narration":          {"# secret\n" + elected + "  # secret\ncrash 1\n# secret", elected + "crash 1\n"},
		"a script of etcd/raft": {"# secret\nlog-level none\n----\nok\n\n# secret\n", "log-level none\n----\nok\n\n"},
		"a result":              {ownChallenge + "# secret\nsolution\n  crash 2 how=secret\n" + result + "  # secret\n", result},
	} {
		opened, err := readOpened(t.Context(), fileWith(t, row.text), false)
		require.NoError(t, err, name)
		require.NotContains(t, opened.Content, "secret", name)
		require.True(t, strings.HasSuffix(opened.Content, row.want), "%s: %s", name, opened.Content)
	}
}
