package main

import (
	"os"
	"slices"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"
)

const entry = "bug a\nwhat It is wrong.\nharm It hurts.\nin a.go f\nfind x + 1\nput x\n"

func TestEveryBugFitsTheLibrary(t *testing.T) {
	bugs, err := readSets()
	require.NoError(t, err)
	folder, err := moduleFolder(t.Context(), libraryModule)
	require.NoError(t, err)
	_, err = seed(os.DirFS(folder), bugs)
	require.NoError(t, err)
}

func TestParseSet(t *testing.T) {
	bugs, err := parseSet("s", "# A comment.\nrequired\n\n"+entry+"find y\nput\n")
	require.NoError(t, err)
	require.Equal(t, []bug{{"s", "a", true, "It is wrong.", "It hurts.", []site{{"a.go", "f", []edit{{"x + 1", "x"}, {"y", ""}}}}}}, bugs)

	for name, row := range map[string]struct{ text, want string }{
		"no bug":          {"", "ends too early"},
		"no put":          {entry + "find y", "ends too early: want put"},
		"no harm":         {"bug a\nwhat b\nin a.go f", "line 3: in: want harm"},
		"nothing to find": {entry + "find", "line 7: find: want a value"},
		"a name twice":    {entry + entry, "line 7: bug: the set has a already"},
		"a path as name":  {"bug ../a", "want a name"},
		"a file outside":  {entry + "in ../a.go f", "want a file of the library"},
	} {
		_, err := parseSet("s", row.text)
		require.ErrorContains(t, err, row.want, name)
	}
}

func FuzzParseSet(f *testing.F) {
	f.Add("required\n" + entry)
	f.Fuzz(func(t *testing.T, text string) {
		bugs, err := parseSet("s", text)
		require.NotEqual(t, err == nil, len(bugs) == 0)
	})
}

func TestSeed(t *testing.T) {
	library := fstest.MapFS{"a.go": {Data: []byte("package a\nfunc (t *T) f(x int) int { return x /* and */ +\n1 + x + 10 }\n")}}
	seedAt := func(function, find string) (map[string]string, error) {
		return seed(library, []bug{{set: "s", name: "a", sites: []site{{"a.go", function, []edit{{find, "0"}}}}}})
	}
	files, err := seedAt("T.f", "x+1")
	require.NoError(t, err)
	require.Contains(t, files["a.go"], `if seededBug == "s/a" { return func() int { return 0 + x + 10 }() }`)
	require.Contains(t, files["a.go"], "return x /* and */ +\n1 + x + 10 }\n")
	require.Contains(t, files["seeded_bug.go"], "package a\n")

	for name, row := range map[string]struct{ function, find, want string }{
		"no such function":  {"g", "x", "s/a doesn't fit a.go, g: the file has 0 functions"},
		"only in a comment": {"f", "and", "occurs 0 times"},
		"ambiguous":         {"f", "x +", "occurs 2 times"},
	} {
		_, err := seedAt(row.function, row.find)
		require.ErrorContains(t, err, row.want, name)
	}
}

func TestJudge(t *testing.T) {
	for name, row := range map[string]struct {
		hits   int
		last   outcome
		passes bool
	}{
		"nine of ten":                {9, outcome{verdict: missed}, true},
		"eight of nine":              {8, outcome{verdict: outOfTime}, false},
		"a required bug is missed":   {20, outcome{bug: bug{required: true}, verdict: missed}, false},
		"a script needs no bug":      {20, outcome{verdict: needless}, false},
		"a script doesn't reach it":  {20, outcome{verdict: unreachable}, false},
		"only a required bug, found": {0, outcome{bug: bug{required: true}, verdict: found}, true},
	} {
		err := judge(append(slices.Repeat([]outcome{{verdict: found}}, row.hits), row.last))
		require.Equal(t, row.passes, err == nil, name)
	}
}

func TestOnlyCommandsThatDriveTheRunCount(t *testing.T) {
	t.Parallel()
	const script = "glassraft 1\nconfig seed=1\ntitle A\n\nadd-nodes 1\ncampaign 1\n# why\nsay So.\nexpect not recovers\nquiet all\n"
	require.Equal(t, 3, countCommands(script))
}

// An undecided search has missed its bug, which is no reason to end the measurement.
func TestOnlyAnUnexpectedStatusIsAnError(t *testing.T) {
	t.Parallel()
	h := hunter{program: "sh", secondsMax: 20}
	for status, isError := range map[string]bool{"0": false, "1": false, "2": true, "3": false} {
		_, err := h.start(t.Context(), "", "-c", "exit "+status)
		require.Equal(t, isError, err != nil, "status %s", status)
	}
}
