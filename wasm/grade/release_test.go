package grade_test

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/grade"
	"glassraft/wasm/grade/table"
	"glassraft/web"
)

// release3 holds a result for each challenge of the course, as a file and as a link, from release 3 (commit 73d6d2e9).
// Each line of grades.txt has a challenge's name, its code and the number of moves. These files must never change.
const release3 = "testdata/release3/"

// rowsOfRelease3 reads a table, and returns the other fields of each line by the first.
func rowsOfRelease3(t *testing.T, name string) map[string][]string {
	text, err := os.ReadFile(release3 + name)
	require.NoError(t, err)
	rows := map[string][]string{}
	for line := range strings.Lines(string(text)) {
		fields := strings.Fields(line)
		rows[fields[0]] = fields[1:]
	}
	require.Len(t, rows, 49)
	return rows
}

// A challenge of the course may get other words and a better solution. If this fails, something else has changed.
func TestResultsOfRelease3StillCount(t *testing.T) {
	t.Parallel()
	var course []string
	for _, c := range web.Challenges() {
		course = append(course, c.Text)
	}
	links := rowsOfRelease3(t, "links.txt")
	for name, row := range rowsOfRelease3(t, "grades.txt") {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			result, err := os.ReadFile(release3 + "results/" + name + ".txt")
			require.NoError(t, err)
			handedIn := files("file", string(result), "link", "https://example.org/#"+links[name][0])
			got, err := grade.Grade(grade.Input{Course: course, Results: handedIn})
			require.NoError(t, err)

			code, moves := row[0], row[1]
			want := "Student A|yes|" + moves
			require.Equal(t, []string{want, want}, lines(got, "who", "solved", "moves"), lines(got, "note"))
			require.Len(t, got.Challenges, 1)
			require.Equal(t, code, got.Challenges[0].Code)
		})
	}
}

// release4 holds a challenge, its results, three class lists, and the gradebook that release 4 (commit 02a8bb3d) wrote for each list.
// These files must never change.
const release4 = "testdata/release4/"

func fileOfRelease4(t *testing.T, name string) string {
	content, err := os.ReadFile(release4 + name)
	require.NoError(t, err)
	return string(content)
}

func TestTheGradebookOfRelease4IsWrittenAgain(t *testing.T) {
	t.Parallel()
	bookFor := func(class, results string) *table.Gradebook {
		got, err := grade.Grade(grade.Input{
			Challenges: files("challenge.txt", fileOfRelease4(t, "challenge.txt")),
			Class:      files(class, fileOfRelease4(t, class)),
			Results:    files(results, fileOfRelease4(t, results)),
		})
		require.NoError(t, err)
		return got.Gradebook
	}
	// Row 6 of the form names two students, so it waits for the teacher. See docs/upgrading.md.
	const note = `"form.csv, row 6 may be this student's. It names both “Réka Kovács <rkovacs@uni.example>” and “Zoë Ødegård”, so choose whose it is."`
	want := strings.NewReplacer(
		"zodeg@uni.example,1,1,", "zodeg@uni.example,1,1,"+note,
		"rkovacs@uni.example,1,1,Homework 4: The minority's entry: The result names “Zoë Ødegård”.", "rkovacs@uni.example,,0,"+note,
	).Replace(fileOfRelease4(t, "list-gradebook.csv"))
	plain := bookFor("list.csv", "form.csv")
	require.Equal(t, want, plain.CSV)

	// For an LMS, the same students are credited, but only a filled class list can be saved.
	moodle, canvas := bookFor("moodle.csv", "form.csv"), bookFor("canvas.csv", "submissions.zip")
	require.Equal(t, plain.Students, moodle.Students)
	require.Equal(t, []int{0, 1, 3, 4}, credited(canvas))
	require.Empty(t, moodle.CSV+canvas.CSV)
}
