package main

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/glassraft/internal/cli"
	"glassraft/wasm/grade"
	"glassraft/web"
)

const homeworkFolder = "../../wasm/grade/testdata/version1/"

func TestGrade(t *testing.T) {
	t.Parallel()
	read := func(name string) string {
		content, err := os.ReadFile(name)
		require.NoError(t, err)
		return string(content)
	}
	homework, result := homeworkFolder+"challenge.txt", read(homeworkFolder+"result.txt")
	own, course := t.TempDir(), web.Challenges()
	results, csv := filepath.Join(own, "results"), filepath.Join(own, "results", "grades.csv")
	require.NoError(t, os.MkdirAll(filepath.Join(results, "week 3"), 0o755))
	easier := strings.NewReplacer("budget 12", "budget 99", "Student A", "Student X")
	for name, content := range map[string]string{
		"homework.txt": read(homework), "notes.txt": "Week 3", "class.csv": "Name,Student ID\nStudent A,007\nStudent B,008\n",
		"marks.csv":            "Name;Student ID;HW 3 (max 10);HW 4\r\nStudent A;007;;\r\nStudent B;008;2,5;\r\n",
		"canvas.csv":           "Student,ID,Section,HW (12)\nStudent A,101,1,EX\n",
		"excel.csv":            "Name,HW (2 points)\nStudent A,\nZo\xeb,\n",
		"text.xls":             "Name\tHW (2 points)\nStudent A\t\n",
		"assigned.csv":         "source,student\nweek 3/a.txt,007\nweek 3/a.txt,Student B\n",
		"form.csv":             "Hópur,Nafn,Tengill\nTuesday,Student B," + read(homeworkFolder+"result-link.txt"),
		"results/week 3/a.txt": result,
		"results/x.txt":        easier.Replace(result), "results/0.txt": easier.Replace(read(homework)),
	} {
		require.NoError(t, os.WriteFile(filepath.Join(own, name), []byte(content), 0o644))
	}
	class, form := filepath.Join(own, "class.csv"), filepath.Join(own, "form.csv")
	canvas, filled := filepath.Join(own, "canvas.csv"), filepath.Join(t.TempDir(), "filled.csv")
	marks := func(args ...string) []string {
		return append([]string{"-challenge", homework, "-class", filepath.Join(own, "marks.csv"), results}, args...)
	}
	const oneSolved = "1 solved, 0 not solved, 2 not counted."
	for _, test := range []struct {
		args             []string
		status           int
		wantOut, wantErr string
	}{
		{[]string{"-challenge", homework, results}, cli.StatusOK, "Student A  Homework: a quiet election  yes          6", oneSolved},
		{[]string{"-challenge", own, results, "-csv"}, cli.StatusOK, "\nStudent X,Homework: a quiet election,not counted,,,The challenge was altered", oneSolved},
		{[]string{"-challenge", read(homeworkFolder + "challenge-link.txt"), read(homeworkFolder + "result-link.txt")}, cli.StatusOK, "link 1\n", "from your link."},
		{[]string{results}, cli.StatusOK, "Grading this result needs your challenge", "0.txt. If it is your own, give it with -challenge."},
		{[]string{"-challenge", course[0].Name, results}, cli.StatusOK, "Unknown challenge", "Checked against “" + course[0].Title},
		{[]string{"-challenge", results, results}, cli.StatusUsage, "", "the folder also has results"},
		{[]string{"-challenge", filepath.Join(results, "x.txt"), results}, cli.StatusUsage, "", "x.txt: it is a result"},
		{[]string{"-challenge", course[0].Name + "x", results}, cli.StatusUsage, "", "(did you mean " + course[0].Name + "?)"},
		{[]string{"-challenge", homework, "-class", class, results}, cli.StatusUndecided, "These match nobody, and don't count:\n", "2 students: 1 without a result"},
		{[]string{"-challenge", homework, "-class", class, "-csv", results}, cli.StatusUndecided, "\nStudent A,007,1,1,\n", "Student B (008): No result was found, but "},
		{marks("-class", canvas), cli.StatusUndecided, "Student A  101  1", "choose a column with -fill"},
		{marks("-class", canvas, "-csv"), cli.StatusUsage, "", "into Canvas could erase grades, so it can't be saved as CSV; fill in a column with -fill"},
		{marks("-class", canvas, "-o", filled), cli.StatusUsage, "", "fill in a column with -fill"},
		{marks("-fill", "C"), cli.StatusOK, "", "\nBefore you import your file:\n  If you have changed a grade"},
		{[]string{"-challenge", homework, form}, cli.StatusUndecided, "\nStudent A ", "Choose the columns with -name-column"},
		{[]string{"-challenge", homework, "-name-column", "B", form}, cli.StatusOK, "\nStudent B ", "the name comes from “Nafn”"},
		{[]string{"-challenge", "https://example.org/#challenge." + course[0].Name, results}, cli.StatusOK, "Unknown challenge", "from the course."},
		{marks(), cli.StatusUndecided, "Student A", "choose a column with -fill:\n  C “HW 3 (max 10)”, worth 10\n"},
		{marks("-fill", "HW 3"), cli.StatusOK, "", "Nothing was written."},
		{marks("-fill", "C", "-assign", filepath.Join(own, "assigned.csv")), cli.StatusOK, "", "Student B  2,5        10         C3"},
		{marks("-fill", "HW 4", "-points", "1.5", "-o", filled), cli.StatusUndecided, "", "a solution is worth 1.5."},
		{marks("-fill", "C", "-o", filepath.Join(own, "a.XLSX")), cli.StatusUsage, "", "a.csv"},
		{marks("-fill", "C", "-o", filepath.Join(own, "a.xls")), cli.StatusUsage, "", "not workbooks"},
		{marks("-csv", "-o", filepath.Join(own, "a.ods")), cli.StatusUsage, "", "not workbooks"},
		{marks("-class", filepath.Join(own, "text.xls"), "-fill", "B", "-o", filepath.Join(own, "b.xls")), cli.StatusUndecided, "", "1 cell of your file"},
		{marks("-class", filepath.Join(own, "excel.csv"), "-fill", "B", "-o", filled), cli.StatusUsage, "", "give its encoding with -encoding"},
		{marks("-class", filepath.Join(own, "excel.csv"), "-encoding", "windows-1252"), cli.StatusUndecided, "Zoë", "excel.csv was read as windows-1252."},
		{marks("-fill", "HW 4"), cli.StatusUsage, "", "what “HW 4” is worth"},
		{marks("-fill", "HW"), cli.StatusUsage, "", "fits several columns"},
		{marks("-fill", ""), cli.StatusUsage, "", "name a column"},
		{marks("-fill", "C", "-fill", "D"), cli.StatusUsage, "", "once for each challenge"},
		{marks("-fill", "C", "-points", "1", "-points", "2"), cli.StatusUsage, "", "-points was given 2 times"},
		{marks("-points", "1"), cli.StatusUsage, "", "-points needs -fill"},
		{marks("-assign", class), cli.StatusUsage, "", "its first row must be"},
		{marks("-assign", "missing"), cli.StatusUsage, "", "-assign missing: "},
		{[]string{"-fill", "C", results}, cli.StatusUsage, "", "-fill needs -class"},
		{[]string{"-class", class, results}, cli.StatusUsage, "", "-class needs -challenge"},
		{[]string{"-challenge", homework, "-class", class, "-o", class, results}, cli.StatusUsage, "", "-o would overwrite"},
		{[]string{"-encoding", "x", results}, cli.StatusUsage, "", "x is not a known encoding"},
		{[]string{"-o", csv, csv}, cli.StatusUsage, "", "-o would overwrite"},
		{[]string{"missing"}, cli.StatusUsage, "", "open missing: "},
		{[]string{t.TempDir()}, cli.StatusUsage, "", "no results in "},
		{nil, cli.StatusUsage, "", "name the results to grade"},
		{[]string{"-h"}, cli.StatusOK, "Use this for homework, not exams", ""},
		{[]string{"-challenge", homework, "-o", csv, results}, cli.StatusOK, "", oneSolved},
		{[]string{"-challenge", homework, "-o", csv, results}, cli.StatusOK, "", oneSolved}, // Its own output is no result.
	} {
		var out, errs strings.Builder
		require.Equal(t, test.status, program.Run(t.Context(), append([]string{"grade"}, test.args...), &out, &errs), "%v: %s", test.args, &errs)
		requirePart(t, out.String(), test.wantOut)
		requirePart(t, errs.String(), test.wantErr)
	}
	require.Equal(t, "Name;Student ID;HW 3 (max 10);HW 4\r\nStudent A;007;;1,5\r\nStudent B;008;2,5;\r\n", read(filled))
	require.True(t, strings.HasPrefix(read(csv), "\ufeffwho,challenge,solved,moves,identical,note,source,id,email\n"))
}

func TestAGradebookMentionsIdenticalMoves(t *testing.T) {
	t.Parallel()
	const line = "2 results have identical moves or quiz questions. To see which, run grade again with only the -challenge flag.\n"
	result, err := os.ReadFile(homeworkFolder + "result.txt")
	require.NoError(t, err)
	folder := t.TempDir()
	write := func(name, content string) string {
		path := filepath.Join(folder, name)
		require.NoError(t, os.WriteFile(path, []byte(content), 0o644))
		return path
	}
	class := write("class.csv", "Name,HW (max 10)\nStudent A,\nStudent B,\n")
	original, copied := write("a.txt", string(result)), write("b.txt", strings.ReplaceAll(string(result), "Student A", "Student B"))
	run := func(args ...string) (table, summary string) {
		var out, errs strings.Builder
		command := append([]string{"grade", "-challenge", homeworkFolder + "challenge.txt"}, args...)
		require.Equal(t, cli.StatusOK, program.Run(t.Context(), command, &out, &errs), errs.String())
		return out.String(), errs.String()
	}
	for _, flags := range [][]string{{"-class", class}, {"-class", class, "-csv"}, {"-class", class, "-fill", "HW"}} {
		table, summary := run(append(flags, original, copied)...)
		require.Contains(t, summary, line, flags)
		require.NotContains(t, table, "identical", flags)
		_, summary = run(append(flags, original)...)
		require.NotContains(t, summary, "identical", flags)
	}
	table, summary := run(original, copied)
	require.Contains(t, table, "group 1 (2 results")
	require.NotContains(t, summary, line)
}

func TestGradeSaysWhatAnswersItsQuestions(t *testing.T) {
	t.Parallel()
	result, err := os.ReadFile(homeworkFolder + "result.txt")
	require.NoError(t, err)
	folder := t.TempDir()
	write := func(name, content string) string {
		path := filepath.Join(folder, name)
		require.NoError(t, os.WriteFile(path, []byte(content), 0o644))
		return path
	}
	const list = "Name,ID,HW (max 10)\nStudent A,0041901,\n"
	class, namesake, filled := write("class.csv", list), write("Student A 0049999.txt", string(result)), filepath.Join(folder, "filled.csv")
	fill := func(status int, flags ...string) (content, summary string) {
		var out strings.Builder
		command := []string{"grade", "-challenge", homeworkFolder + "challenge.txt", "-class", class, "-fill", "HW", "-o", filled, namesake}
		require.Equal(t, status, program.Run(t.Context(), append(command, flags...), &out, &out), out.String())
		saved, err := os.ReadFile(filled)
		require.NoError(t, err)
		return string(saved), out.String()
	}
	content, summary := fill(cli.StatusUndecided)
	require.Equal(t, list, content)
	require.Contains(t, summary, "0049999.txt count for Student A (0041901)? It was matched only by the name")
	require.True(t, strings.HasSuffix(summary, "1 result still needs your decision, so a grade may be missing.\n"), summary)

	_, answers, _ := strings.Cut(summary, "with -assign FILE:\n")
	answers, _, _ = strings.Cut(answers, "\n\n")
	content, summary = fill(cli.StatusOK, "-assign", write("answers.csv", answers))
	require.Equal(t, strings.Replace(list, "0041901,", "0041901,10", 1), content)
	require.NotContains(t, summary, "Should ")
	require.NotContains(t, summary, "your decision")
}

func TestGradeWritesTheFileAndExitsWith3WhileAQuestionIsOpen(t *testing.T) {
	t.Parallel()
	const homework = "glassraft 1\nchallenge Elect S2.\nadd-nodes 3 voters=(1,2,3)\nreach S2 leads | leader = S2\n" +
		"keep every node stays up | every.up\nallow crash any\nallow campaign any\nallow stabilize\n"
	dir := t.TempDir()
	at := func(name string) string { return filepath.Join(dir, name) }
	for name, text := range map[string]string{
		"homework.txt": homework,
		"class.csv":    "Name,HW\nMaria Garcia Soto,\n",
		"old.txt":      homework + "result Maria Garcia Soto\n  crash 1\n  campaign 2\n  stabilize\n",
		"doubtful.txt": homework + "result Maria Soto\n  campaign 2\n  stabilize\n",
	} {
		require.NoError(t, os.WriteFile(at(name), []byte(text), 0o600))
	}
	for _, row := range []struct {
		args        []string
		status      int
		grade, says string
	}{
		{[]string{at("old.txt")}, cli.StatusUndecided, "", "add -also-meanings 1.7. To refuse them, add -also-meanings none."},
		{[]string{at("old.txt"), "-also-meanings", "1.7"}, cli.StatusOK, "10", ""},
		{[]string{at("old.txt"), "-also-meanings", "none"}, cli.StatusOK, "0", ""},
		{[]string{at("doubtful.txt")}, cli.StatusUndecided, "", "run grade again with -assign"},
	} {
		var out strings.Builder
		command := []string{"grade", "-challenge", at("homework.txt"), "-class", at("class.csv"), "-fill", "HW", "-points", "10", "-o", at("graded.csv")}
		require.Equal(t, row.status, program.Run(t.Context(), append(command, row.args...), &out, &out), out.String())
		require.Contains(t, out.String(), row.says)
		graded, err := os.ReadFile(at("graded.csv"))
		require.NoError(t, err)
		require.Equal(t, "Name,HW\nMaria Garcia Soto,"+row.grade+"\n", string(graded))
		require.NoError(t, os.Remove(at("graded.csv")))
	}
}

func TestInParallelDoesEachIndexOnce(t *testing.T) {
	t.Parallel()
	calls := make([]int, 100)
	inParallel(len(calls), func(i int) { calls[i]++ })
	require.Equal(t, slices.Repeat([]int{1}, len(calls)), calls)
}

// BenchmarkGradeAThousandQuizzes grades the results that cost most: each seed draws its own twelve runs.
func BenchmarkGradeAThousandQuizzes(b *testing.B) {
	const quiz = "glassraft 1\nchallenge Be a node.\nbe-a-node votes appends commits rounds=12\n"
	in := grade.Input{Challenges: []grade.File{grade.Text("quiz", quiz)}, Each: inParallel}
	for seed := range 1000 {
		in.Results = append(in.Results, grade.Text("result", fmt.Sprintf("%sresult\n  seed %d\n%s", quiz, seed, strings.Repeat("  answer 1 1 1\n", 12))))
	}
	for b.Loop() {
		graded, err := grade.Grade(in)
		require.NoError(b, err)
		require.Equal(b, 12, graded.Rows[999].Moves)
	}
}
