package grade_test

import (
	"archive/zip"
	"bytes"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app/link"
	"glassraft/wasm/grade"
	"glassraft/wasm/grade/table"
)

const (
	best   = "campaign 2; deliver 2>1; deliver 1>2; deliver 2>3; deliver 3>2"
	longer = "campaign 2; drop 2>1; deliver 2>4; deliver 4>2; deliver 2>3; deliver 3>2"
)

func sample(t testing.TB, name string) string {
	content, err := os.ReadFile("testdata/version1/" + name)
	require.NoError(t, err)
	return string(content)
}

// homework returns the teacher's challenge, with pairs of old and new texts replaced.
func homework(t testing.TB, changes ...string) string {
	return strings.NewReplacer(changes...).Replace(sample(t, "challenge.txt"))
}

// resultOf returns a result with moves that are separated by semicolons.
func resultOf(challenge, name, moves string) string {
	challenge, _, _ = strings.Cut(challenge, "solution\n")
	return challenge + "result " + name + "\n  " + strings.ReplaceAll(moves, "; ", "\n  ") + "\n"
}

func linkTo(t testing.TB, result string) string {
	fragment, err := link.WrapResult(result)
	require.NoError(t, err)
	return "https://example.org/raft/#" + fragment
}

// files returns files from pairs of names and contents.
func files(pairs ...string) (list []grade.File) {
	for i := 0; i < len(pairs); i += 2 {
		list = append(list, grade.Text(pairs[i], pairs[i+1]))
	}
	return list
}

func zipOf(t testing.TB, pairs ...string) string {
	var b bytes.Buffer
	w := zip.NewWriter(&b)
	for i := 0; i < len(pairs); i += 2 {
		f, err := w.Create(pairs[i])
		require.NoError(t, err)
		_, err = f.Write([]byte(pairs[i+1]))
		require.NoError(t, err)
	}
	require.NoError(t, w.Close())
	return b.String()
}

// graded grades files against the homework.
func graded(t testing.TB, pairs ...string) *table.Table {
	result, err := grade.Grade(grade.Input{Challenges: files("homework.txt", homework(t)), Results: files(pairs...)})
	require.NoError(t, err)
	return result
}

// lines returns some columns of each row, separated by bars.
func lines(t *table.Table, headings ...string) (list []string) {
	for _, row := range t.Rows {
		var cells []string
		for i, cell := range row.Cells() {
			for _, heading := range headings {
				if table.Headings[i] == heading {
					cells = append(cells, cell)
				}
			}
		}
		list = append(list, strings.Join(cells, "|"))
	}
	return list
}
