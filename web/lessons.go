package web

import (
	"embed"
	"fmt"
	"io/fs"
	"slices"
	"strings"
)

// lessonFiles are the built-in lessons, which are scripts with text for the reader.
//
//go:embed lessons/*.txt
var lessonFiles embed.FS

// courseText lists the chapters and their lessons. Its first lines explain the format.
//
//go:embed course.txt
var courseText string

// Template is the script that a new lesson starts from.
//
//go:embed lessons/builtin/template.txt
var Template string

// Intro is the script of the introduction that new visitors see.
//
//go:embed lessons/builtin/intro.txt
var Intro string

// LessonsIndex is the path of the list of lessons, relative to the page.
const LessonsIndex = "lessons/index.json"

// Lesson is one of the page's own lessons. tools/site writes them all to LessonsIndex, and the
// page reads that list when the user wants a lesson.
type Lesson struct {
	Name       string `json:"name"`    // its file's name, without the extension
	Number     int    `json:"number"`  // its position in the course, from 1
	Chapter    string `json:"chapter"` // the chapter's title
	Topics     string `json:"topics"`  // what the chapter is about, in one short line
	Title      string `json:"title"`
	Goal       string `json:"goal"`    // what the reader can do afterwards; continues "You can"
	Minutes    int    `json:"minutes"` // without its challenge
	Questions  int    `json:"questions"`
	Challenge  string `json:"challenge"`          // the name of the challenge in which it ends, if it has one
	IsShort    bool   `json:"short"`              // the lesson is on the one-hour path
	IsAppendix bool   `json:"appendix,omitempty"` // its chapter is one
	Recap      Recap  `json:"recap,omitzero"`
	LogsLink   string `json:"logs,omitempty"` // the fragment of a link to logs that occur in it
	// Was lists the lesson's former names, such as "02a-election", so that old links keep working. An entry of the form
	// NAME=STEP redirects a removed lesson, or one of its steps, to a step of this lesson: "08e-two-nodes=two
	// 08e-two-nodes.7=three". ".5=6" redirects a step that this lesson no longer has.
	Was  string `json:"was"`
	Text string `json:"text"` // the script
	// Listing is the part of the example driver that the lesson is about, in the format of Figure; "" if there is none.
	Listing string `json:"listing,omitempty"`
}

// Recap is a moment of a lesson, with which the ending of the one-hour path recalls it.
type Recap struct {
	Step   string `json:"step"`   // the step's name; "" if the ending doesn't recall the lesson
	Option int    `json:"option"` // the option of that step's try, from 1; 0 for the step itself
	Title  string `json:"title"`
	Reason string `json:"reason"`
}

// Lessons lists the lessons in the order of the course. The page's program must not call it:
// that would put every lesson into the program.
func Lessons() []Lesson {
	list, _ := parseCourse(courseText, lessonFiles)
	for _, c := range slices.Backward(Challenges()) {
		if i := slices.IndexFunc(list, func(l Lesson) bool { return l.Name == c.After }); i >= 0 {
			list[i].Challenge = c.Name
		}
	}
	return list
}

// CheckCourse returns an error if course.txt cannot be read, or does not list exactly the
// files in the folder of the lessons.
func CheckCourse() error {
	_, err := parseCourse(courseText, lessonFiles)
	return err
}

// parseCourse parses a text in the format of course.txt. It returns the valid lessons and the first error.
func parseCourse(course string, files fs.FS) (list []Lesson, first error) {
	fail := func(format string, a ...any) {
		if first == nil {
			first = fmt.Errorf("web/course.txt: "+format, a...)
		}
	}
	chapter, topics, isAppendix := "", "", false
	for line := range strings.Lines(course) {
		words := strings.Fields(line)
		switch {
		case len(words) == 0 || strings.HasPrefix(line, "#"):
		case strings.HasPrefix(line, " ") && len(list) > 0:
			l := &list[len(list)-1]
			l.Was = strings.TrimSpace(l.Was + " " + strings.Join(words, " "))
		case words[0] == "recap" && len(list) > 0:
			recap, ok := parseRecap(strings.Join(words[1:], " "))
			if !ok {
				fail("want recap STEP [LETTER]: TITLE: REASON, not %q", strings.TrimSpace(line))
			}
			list[len(list)-1].Recap = recap
		case words[0] == "logs" && len(words) == 2 && len(list) > 0:
			list[len(list)-1].LogsLink = words[1]
		case words[0] == "chapter" || words[0] == "appendix":
			isAppendix = words[0] == "appendix"
			chapter, topics, _ = strings.Cut(strings.Join(words[1:], " "), ": ")
		case len(words) > 1 && (words[0] == "lesson" || words[0] == "short"):
			text, err := fs.ReadFile(files, "lessons/"+words[1]+".txt")
			if err != nil {
				fail("there is no lessons/%s.txt", words[1])
				continue
			}
			script := string(text)
			list = append(list, Lesson{
				Name: words[1], Number: len(list) + 1, Chapter: chapter, Topics: topics,
				Title: headerValue(script, "title"), Goal: headerValue(script, "goal"),
				Minutes: estimateMinutes(script), Questions: strings.Count(script, "\nask "),
				IsShort: words[0] == "short", Was: strings.Join(words[2:], " "), Text: script,
				Listing: listing(words[1]), IsAppendix: isAppendix,
			})
		default:
			fail("want chapter, appendix, lesson, short, recap or logs with its words, not %q", strings.TrimSpace(line))
		}
	}
	for _, name := range scriptNames(files, "lessons") {
		if !slices.ContainsFunc(list, func(l Lesson) bool { return l.Name == name }) {
			fail("lessons/%s.txt is missing: add a line “lesson %s” to its chapter", name, name)
		}
	}
	return list, first
}

func parseRecap(text string) (r Recap, ok bool) {
	parts := strings.SplitN(text, ": ", 3)
	if len(parts) < 3 {
		return r, false
	}
	step, letter, _ := strings.Cut(parts[0], " ")
	option := slices.Index([]string{"", "A", "B", "C", "D"}, letter)
	return Recap{step, option, parts[1], parts[2]}, option >= 0
}

// scriptNames returns the names of the scripts in a folder, without their extension.
func scriptNames(files fs.FS, folder string) []string {
	names, err := fs.Glob(files, folder+"/*.txt")
	if err != nil {
		panic("invariant: the pattern is valid: " + err.Error())
	}
	for i, file := range names {
		names[i] = strings.TrimSuffix(strings.TrimPrefix(file, folder+"/"), ".txt")
	}
	return names
}

// headerValue returns the rest of the first line that begins with the given word, and the indented lines that continue it.
func headerValue(script, word string) string {
	_, after, _ := strings.Cut("\n"+script, "\n"+word+" ")
	text, after, _ := strings.Cut(after, "\n")
	for line := range strings.Lines(after) {
		if !strings.HasPrefix(line, " ") {
			break
		}
		text += " " + strings.TrimSpace(line)
	}
	return strings.TrimSpace(text)
}

// estimateMinutes estimates how long a lesson takes, rounded up to whole minutes.
func estimateMinutes(script string) int {
	const secondsPerStep, secondsPerTry, secondsPerMinute = 20, 30, 60
	steps := strings.Count(script, "\nsay ") + strings.Count(script, "\nask ")
	seconds := steps*secondsPerStep + strings.Count(script, "\ntry ")*secondsPerTry
	return (seconds + secondsPerMinute - 1) / secondsPerMinute
}
