package editor

import (
	"strings"

	"glassraft/core/script"
)

// trimAllowPrefix returns the command in an allow line: "allow once crash 1" becomes "crash 1". It returns any other
// line unchanged.
func trimAllowPrefix(line string) string {
	command, is := strings.CutPrefix(line, "allow ")
	if !is {
		return line
	}
	if _, after, found := strings.Cut(command, " times "); found {
		return after
	}
	return strings.TrimPrefix(command, "once ")
}

// WithSolution returns a challenge's text with moves as its solution, replacing any previous one. Comments and all other
// lines stay as they are.
func WithSolution(text string, moves []string) string {
	solution := script.Moves{Verb: "solution", Lines: moves}.String() + "\n"
	var b strings.Builder
	inSolution := false
	for line := range strings.Lines(strings.TrimRight(text, "\r\n") + "\n") {
		words := strings.Fields(line)
		switch {
		case script.IsIndentedComment(line):
			b.WriteString(line)
		case inSolution && len(words) > 0 && (line[0] == ' ' || line[0] == '\t'):
		case strings.HasPrefix(line, "solution") && words[0] == "solution":
			b.WriteString(solution)
			inSolution, solution = true, ""
		default:
			b.WriteString(line)
			inSolution = false
		}
	}
	if solution != "" {
		b.WriteString("\n" + solution)
	}
	return b.String()
}
