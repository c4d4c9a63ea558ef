package main

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"glassraft/core/script"
	"glassraft/tools/glassraft/internal/cli"
	"glassraft/tools/glassraft/internal/scriptfile"
	"glassraft/wasm/grade"
	"glassraft/wasm/grade/table"
	"glassraft/web"
)

// gradeFiles finds the files that the command line of grade names.
type gradeFiles struct {
	grade.Input
	output   string          // the path of the file that grade writes, or ""
	assigned string          // the path of the file of -assign, or ""
	handedIn map[string]bool // the paths of the results
	warnings io.Writer
}

func gradeInput(settings table.Settings, challenges, results []string, classList, assigned, output string, warnings io.Writer) (grade.Input, error) {
	g := &gradeFiles{Settings: settings, handedIn: map[string]bool{}, warnings: warnings}
	if output != "" {
		g.output = resolvePath(output)
	}
	for _, name := range slices.Concat(challenges, results, []string{classList, assigned}) {
		if output != "" && name != "" && resolvePath(name) == g.output {
			return g.Input, cli.UsageError("-o would overwrite the input %s; name another file", name)
		}
	}
	if err := g.addClass(classList); err != nil {
		return g.Input, err
	}
	if err := g.addAssigned(assigned); err != nil {
		return g.Input, err
	}
	for i, name := range results {
		if err := g.addResults(name, i); err != nil {
			return g.Input, err
		}
	}
	for _, name := range challenges {
		if err := g.addChallenges(name); err != nil {
			return g.Input, err
		}
	}
	for _, c := range web.Challenges() {
		g.Course = append(g.Course, c.Text)
	}
	g.Linked = web.ChallengeText
	return g.Input, nil
}

// addClass adds the class list, if there is one. It may lie in the folder of the results.
func (g *gradeFiles) addClass(name string) error {
	if name == "" {
		return nil
	}
	info, err := os.Stat(name)
	if err != nil {
		return cli.UsageError("-class %s: %v", name, errors.Unwrap(err))
	}
	g.Class = []grade.File{gradeFile(name, info.Size())}
	return nil
}

// addAssigned reads the file that gives results to students, if there is one. It may lie in the folder of the results.
func (g *gradeFiles) addAssigned(name string) (err error) {
	if name == "" {
		return nil
	}
	g.assigned = resolvePath(name)
	if g.Assigned, err = grade.ReadAssigned(gradeFile(name, 0), g.Encoding); err != nil {
		return cli.UsageError("-assign %s: %v", name, err)
	}
	return nil
}

// resolvePath returns the same path for all names of a file.
func resolvePath(name string) string {
	if absolute, err := filepath.Abs(name); err == nil {
		name = absolute
	}
	if target, err := filepath.EvalSymlinks(name); err == nil {
		return target
	}
	return name
}

func gradeFile(name string, size int64) grade.File {
	return grade.File{Name: filepath.ToSlash(filepath.Clean(name)), Size: size, Read: func() ([]byte, error) {
		f, err := os.Open(name)
		if err != nil {
			return nil, errors.Unwrap(err)
		}
		defer f.Close()
		return readForGrading(f)
	}}
}

// readForGrading reads just enough of a pipe to tell that it is too long.
func readForGrading(r io.Reader) ([]byte, error) {
	return io.ReadAll(io.LimitReader(r, grade.FileBytesMax+1))
}

// addResults adds the index-th argument.
func (g *gradeFiles) addResults(name string, index int) error {
	info, err := os.Stat(name)
	switch {
	case name == cli.StdinArgument:
		read := func() ([]byte, error) { return readForGrading(os.Stdin) }
		g.Results = append(g.Results, grade.File{Name: "standard input", Read: read})
	case err != nil && (strings.Contains(name, "#result") || strings.HasPrefix(name, "result1.") && len(name) > 40):
		g.Results = append(g.Results, grade.Text(fmt.Sprint("link ", index+1), name))
	case err != nil:
		return cli.UsageError("cannot open %s: %v", name, errors.Unwrap(err))
	case info.IsDir():
		g.addFolder(name)
	default:
		g.addResult(name, gradeFile(name, info.Size()))
	}
	return nil
}

func (g *gradeFiles) addResult(name string, f grade.File) {
	path := resolvePath(name)
	isTeachers := path == g.output || path == g.assigned
	if !g.handedIn[path] && !isTeachers {
		g.handedIn[path] = true
		g.Results = append(g.Results, f)
	}
}

// addFolder adds all files in and below a folder. It doesn't follow symbolic links or read pipes: an unpacked archive may
// have a link to the teacher's own files.
func (g *gradeFiles) addFolder(folder string) {
	_ = filepath.WalkDir(folder+string(filepath.Separator), func(name string, entry fs.DirEntry, err error) error {
		var info fs.FileInfo
		if err == nil {
			info, err = entry.Info()
		}
		switch {
		case err == nil && entry.IsDir() && entry.Name() == ".git":
			return fs.SkipDir
		case err == nil && entry.IsDir():
			return nil
		case err == nil && info.Mode().IsRegular():
			g.addResult(name, gradeFile(name, info.Size()))
			return nil
		case err == nil:
			err = errors.New("it is a symbolic link, a pipe or a device")
		}
		f := gradeFile(name, 0)
		f.Read = func() ([]byte, error) { return nil, err }
		g.Results = append(g.Results, f)
		return nil
	})
}

func (g *gradeFiles) addChallenges(name string) error {
	info, err := os.Stat(name)
	switch {
	case err == nil && info.IsDir():
		return g.addChallengeFolder(name)
	case err == nil:
		g.Challenges = append(g.Challenges, gradeFile(name, info.Size()))
		return nil
	case strings.Contains(name, "lesson1.") && len(name) > 40, strings.Contains(name, "#challenge."):
		g.Challenges = append(g.Challenges, grade.Text("your link", name))
		return nil
	case web.ChallengeText(name) != "":
		g.Challenges = append(g.Challenges, grade.Text("the course", "#challenge."+name))
		return nil
	}
	if nearest, found := script.Nearest(name, scriptfile.ChallengeNames()); found {
		return cli.UsageError("-challenge %s: no such file, and no such challenge in the course (did you mean %s?)", name, nearest)
	}
	return cli.UsageError("-challenge %s: no such file, and no such challenge in the course", name)
}

// addChallengeFolder adds the challenges in a folder, but not those below it, where the results may be.
func (g *gradeFiles) addChallengeFolder(folder string) error {
	entries, err := os.ReadDir(folder)
	if err != nil {
		return cli.UsageError("%v", err)
	}
	before := len(g.Challenges)
	for _, entry := range entries {
		name := filepath.Join(folder, entry.Name())
		info, err := os.Stat(name)
		switch {
		case err != nil || !info.Mode().IsRegular() || strings.HasPrefix(entry.Name(), "."):
		case g.handedIn[resolvePath(name)]:
			return cli.UsageError("-challenge %s: the folder also has results, so a student may have put a challenge into it; name your files one by one", folder)
		case grade.HoldsChallenge(gradeFile(name, info.Size())):
			g.Challenges = append(g.Challenges, gradeFile(name, info.Size()))
		default:
			fmt.Fprintf(g.warnings, "skipped %s: not a challenge\n", name)
		}
	}
	if len(g.Challenges) == before {
		return cli.UsageError("-challenge %s: the folder has no challenges", folder)
	}
	return nil
}
