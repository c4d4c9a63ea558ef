package script

import (
	"errors"
	"slices"
	"strings"
)

// This file finds a card or show line in the middle of a say, an ask or a try. The parser takes such a line for a part
// of that block, or for its end, so its own error would point to the wrong line and give the wrong advice.

// diagnoseDirection returns a more helpful error than err if the statement at index start failed because of a misplaced
// direction, and then moves past the whole block. Otherwise it returns err.
func (p *fileParser) diagnoseDirection(start int, err error) error {
	if isDirection(p.lines[start]) && !isIndented(p.lines[start]) {
		return err
	}
	first, end := start, start+1
	for first > 0 && isInBlock(p.lines[first]) {
		first--
	}
	for end < len(p.lines) && isInBlock(p.lines[end]) {
		end++
	}
	i, advice := findMisplacedDirection(p.lines[first:end])
	if advice == "" {
		return err
	}
	p.at = max(p.at, end)
	return LineError{first + i + 1, errors.New(advice)}
}

// findMisplacedDirection returns the index of the first misplaced direction among the lines of a block, and says where
// it belongs. The advice is "" if there is none.
func findMisplacedDirection(block []string) (index int, advice string) {
	blockVerb, _ := firstWord(block[0])
	lastOwn := len(block) - 1 // Directions and indented commands may follow the block's own lines.
	for lastOwn > 0 && !isOwnLine(block[lastOwn], blockVerb) {
		lastOwn--
	}
	for i, line := range block {
		if !isDirection(line) || !isIndented(line) && i > lastOwn {
			continue
		}
		switch verb, _ := firstWord(line); {
		case blockVerb == "say":
			return i, verb + ": put this line below the last line of the narration, and don't indent it"
		case blockVerb == "ask":
			return i, verb + ": put this line below the question's last answer and its why, and don't indent it"
		case blockVerb != "try":
		case verb != cardVerb:
			return i, verb + ": put this line above the try, and don't indent it"
		case !isIndented(line) || !slices.ContainsFunc(block[:i], beginsOption):
			return i, verb + ": for an option, indent this line below that option's commands; for the step, put it above the try"
		}
	}
	return 0, ""
}

// isOwnLine reports whether a line can only be a part of a block with the given verb.
func isOwnLine(line, blockVerb string) bool {
	word, _ := firstWord(line)
	_, isCommand := verbIndex[word]
	return isIndented(line) && !beginsComment(line) && (!isCommand || blockVerb == "try")
}

func isInBlock(line string) bool { return isIndented(line) || isDirection(line) }

func isIndented(line string) bool { return continuationIndented.accepts(line) }

func beginsOption(line string) bool {
	word, _ := firstWord(line)
	return isAnswerMark(word)
}

// isDirection reports whether a line is a card or show command. An indented one must be valid, since narration may begin
// with either word.
func isDirection(line string) bool {
	if verb, _ := firstWord(line); verb != cardVerb && verb != "show" {
		return false
	}
	_, err := ParseCommand(strings.TrimSpace(line))
	return err == nil || !isIndented(line)
}
