package web

import (
	"embed"
	"fmt"
	"io/fs"
	"slices"
	"strings"
)

// challengeFiles are the built-in challenges, which are scripts with goals for the player.
//
//go:embed challenges/*.txt
var challengeFiles embed.FS

// challengesText lists the chapters and their challenges. Its first lines explain the format.
//
//go:embed challenges.txt
var challengesText string

// ChallengeTemplate is the script that a new challenge starts from.
//
//go:embed challenges/builtin/template.txt
var ChallengeTemplate string

// ChallengesIndex is the path of the list of challenges, relative to the page.
const ChallengesIndex = "challenges/index.json"

// Challenge is one of the page's own challenges. tools/site writes them all to ChallengesIndex, and the page reads that list
// when the user wants a challenge.
type Challenge struct {
	Name    string `json:"name"`    // its file's name, without the extension
	Number  int    `json:"number"`  // its position in the list, from 1
	Chapter string `json:"chapter"` // the chapter's title
	Title   string `json:"title"`
	Task    string `json:"task"`
	Level   string `json:"level"` // one of script.Grades, or ""
	After   string `json:"after"` // the name of the lesson that prepares for it; "" if there is none
	Kind    string `json:"kind"`  // one of the Kind constants
	// Best is the number of moves in the best known solution. It is 0 if solving it takes a reason or answers instead of moves.
	Best int    `json:"best"`
	Text string `json:"text"` // the script
}

// The kinds of challenges, for their pictures. None says whether a challenge is possible.
const (
	KindVotes = "votes" // it has no writes
	KindLogs  = "logs"
	KindRule  = "rule" // a rule of Raft is switched off, or the driver breaks its contract
	KindNode  = "node" // the player decides for one node
)

func challengeKind(script string) string {
	switch config := headerValue(script, "config"); {
	case strings.Contains(script, "\nbe-a-node "):
		return KindNode
	case strings.Contains(config, "without=") || strings.Contains(config, "break="):
		return KindRule
	case strings.Contains(script, "\npropose ") || strings.Contains(script, " propose "):
		return KindLogs
	}
	return KindVotes
}

// countBestMoves returns Challenge.Best for a script.
func countBestMoves(script string) (moves int) {
	_, solution, _ := strings.Cut(script, "\nsolution\n")
	for line := range strings.Lines(solution) {
		if !strings.HasPrefix(line, " ") {
			break
		}
		if strings.Contains(line, "impossible") || challengeKind(script) == KindNode {
			return 0
		}
		moves++
	}
	return moves
}

// Challenges lists the challenges in their order. The page's program must not call it: that would put every challenge into the
// program.
func Challenges() []Challenge {
	list, _ := parseChallenges(challengesText, challengeFiles, lessonFiles)
	return list
}

// CheckChallenges returns an error if challenges.txt cannot be read, does not list exactly the files in the folder of the
// challenges, or names a lesson that does not exist.
func CheckChallenges() error {
	_, err := parseChallenges(challengesText, challengeFiles, lessonFiles)
	return err
}

// parseChallenges parses a text in the format of challenges.txt. It returns the valid challenges and the first error.
func parseChallenges(text string, files, lessons fs.FS) (list []Challenge, first error) {
	fail := func(format string, a ...any) {
		if first == nil {
			first = fmt.Errorf("web/challenges.txt: "+format, a...)
		}
	}
	isListed := func(name string) bool {
		return slices.ContainsFunc(list, func(c Challenge) bool { return c.Name == name })
	}
	chapter := ""
	for line := range strings.Lines(text) {
		words := strings.Fields(line)
		switch {
		case len(words) == 0 || strings.HasPrefix(line, "#"):
		case len(words) > 1 && words[0] == "chapter":
			chapter = strings.Join(words[1:], " ")
		case words[0] == "challenge" && (len(words) == 2 || len(words) == 3 && strings.HasPrefix(words[2], "after=")):
			name, after := words[1], strings.TrimPrefix(strings.Join(words[2:], ""), "after=")
			content, err := fs.ReadFile(files, "challenges/"+name+".txt")
			if err != nil {
				fail("there is no challenges/%s.txt", name)
				continue
			}
			if _, err := fs.Stat(lessons, "lessons/"+after+".txt"); err != nil && len(words) == 3 {
				fail("%s: there is no lesson %q", name, after)
			}
			if isListed(name) {
				fail("%s is listed twice", name)
			}
			script := string(content)
			list = append(list, Challenge{
				Name:    name,
				Number:  len(list) + 1,
				Chapter: chapter,
				After:   after,
				Text:    script,
				Kind:    challengeKind(script),
				Best:    countBestMoves(script),
				Title:   headerValue(script, "title"),
				Task:    headerValue(script, "challenge"),
				Level:   headerValue(script, "level"),
			})
		default:
			fail("want chapter TITLE or challenge NAME [after=LESSON], not %q", strings.TrimSpace(line))
		}
	}
	for _, name := range scriptNames(files, "challenges") {
		if !isListed(name) {
			fail("challenges/%s.txt is missing: add a line “challenge %s” to its chapter", name, name)
		}
	}
	return list, first
}

// ChallengeText returns the script of the challenge with a name, or "".
func ChallengeText(name string) string {
	for _, c := range Challenges() {
		if c.Name == name {
			return c.Text
		}
	}
	return ""
}
