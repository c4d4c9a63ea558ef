package grade

import (
	"cmp"
	"errors"
	"fmt"
	"strconv"
	"strings"

	"glassraft/core/challenge"
	"glassraft/core/script"
)

// scriptBytesMax limits a result. It is twice what a link can hold.
const scriptBytesMax = 128 << 10

// paper is a challenge or a result that was parsed, but not run. Running a script can take seconds.
type paper struct {
	text     string
	title    string
	titleKey string // the words of the title
	terms    terms
	result   *script.Moves // nil for a challenge
}

// terms is everything in a script that decides whether moves solve it. Equal terms imply challenge.Challenge.SameAs.
type terms [len(termNames)]string

const (
	termConfig = iota
	termStart
	termGoals
	termAllowed
	termBudget
	termReason
)

var termNames = [...]string{"its configuration", "its start", "its goals", "the allowed moves", "its budget", "the right reason"}

var errNoChallenge = errors.New("it is a script, but neither a challenge nor a result")

func parsePaper(text string) (*paper, error) {
	if len(text) > scriptBytesMax {
		return nil, fmt.Errorf("it has %d bytes (legal: up to %d)", len(text), scriptBytesMax)
	}
	f, err := script.Parse(text)
	if err != nil {
		return nil, err
	}
	if !challenge.Is(f) {
		return nil, errNoChallenge
	}
	p := &paper{text: text}
	var title, task string
	lines := [len(termNames)][]string{termConfig: {script.Format(f.Config, nil)}}
	add := func(term int, line string) { lines[term] = append(lines[term], line) }
	for _, command := range f.Commands {
		switch a := command.Action.(type) {
		case script.Title:
			title = a.Text
		case script.Challenge:
			task = a.Task
		case script.Grade, script.See, script.Hint, script.Teaches, script.Expect, script.Answer:
		case script.Reach:
			add(termGoals, script.Reach{Condition: a.Condition, Keep: a.Keep}.String())
		case script.Allow:
			add(termAllowed, script.Allow{Pattern: a.Pattern, Times: a.Times}.String())
		case script.Budget:
			add(termBudget, a.String())
		case script.Impossible:
			for i, reason := range a.Reasons {
				if reason.Right {
					add(termReason, strconv.Itoa(i))
				}
			}
		case script.Moves:
			if a.Verb == "result" && p.result != nil {
				return nil, script.LineError{Line: command.Line, Err: errors.New("result: given twice")}
			}
			if a.Verb == "result" {
				p.result = &a
			}
		default:
			add(termStart, a.String())
		}
	}
	for i := range lines {
		p.terms[i] = strings.Join(lines[i], "\n")
	}
	p.title = clean(cmp.Or(title, task), nameLengthMax)
	p.titleKey = strings.Join(words(p.title), " ")
	return p, nil
}

// describe returns the text of an error for people who don't program.
func describe(err error) string {
	if at, is := errors.AsType[script.LineError](err); is {
		return fmt.Sprintf("line %d: %v", at.Line, at.Err)
	}
	return err.Error()
}

// differences lists the terms that differ.
func (t terms) differences(other terms) string {
	var names []string
	for i := range t {
		if t[i] != other[i] {
			names = append(names, termNames[i])
		}
	}
	return strings.Join(names, " and ")
}

// hasTitleOf reports whether two titles differ at most in case and punctuation.
func (p *paper) hasTitleOf(other *paper) bool { return p.titleKey == other.titleKey }
