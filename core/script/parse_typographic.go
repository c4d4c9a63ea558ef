package script

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"glassraft/core/internal/syntax"
)

// diagnoseTypography returns a more helpful error than err if the statement at index start probably failed because of
// how it was typed: with typographic quotes or dashes, enclosed in quotes, or with capitals in its verb. Otherwise it
// returns err.
func (p *fileParser) diagnoseTypography(start int, err error) error {
	var plain []string
	for i := start; p.line(i) != ""; i++ {
		plain = append(plain, strings.Map(syntax.ToASCII, p.lines[i]))
	}
	end, valid := p.tryStatement(plain)
	isSeparator := strings.Trim(plain[0], "- ") == ""
	if valid || isSeparator {
		for i, line := range p.lines[start : start+end] {
			column := 0
			for _, c := range line {
				column++
				if ascii := syntax.ToASCII(c); ascii != c {
					return LineError{start + i + 1, fmt.Errorf("column %d: replace %c (U+%04X) with a plain %c", column, c, c, ascii)}
				}
			}
		}
	}
	if strings.HasPrefix(plain[0], `"`) {
		return errors.New("the line is in quotes, perhaps because a spreadsheet saved it; remove the quotes, or save the script as plain text")
	}
	verb, _ := firstWord(plain[0])
	lower := strings.ToLower(verb)
	_, isVerb := verbIndex[lower]
	startsStatement := isVerb || lower == configVerb || lower == versionVerb
	if lower == verb || !startsStatement {
		return err
	}
	plain[0] = strings.Replace(plain[0], verb, lower, 1)
	if _, valid := p.tryStatement(plain); valid || verb == strings.ToUpper(verb) {
		return LineError{start + 1, fmt.Errorf("commands are lower case; replace %q with %s", verb, lower)}
	}
	return err
}

// tryStatement reports whether lines begin with a statement that would be valid in the parser's current
// state, and how many lines it takes. It leaves the parser unchanged.
func (p *fileParser) tryStatement(lines []string) (end int, valid bool) {
	again := fileParser{
		file:  &File{Config: p.file.Config, Interaction: p.file.Interaction, StartsFromEtcd: p.file.StartsFromEtcd, Commands: p.file.Commands},
		lines: lines, started: p.started, settings: slices.Clone(p.settings), step: p.step,
	}
	err := again.parseStatement()
	return again.at, err == nil
}
