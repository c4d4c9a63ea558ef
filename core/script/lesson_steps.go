package script

import (
	"errors"
	"strconv"
	"strings"
)

// A link to a step of a lesson contains the step's name, so it must keep working when the lesson
// changes. A step without a name has a number as its name. Named steps are not counted, so a step that
// is inserted later needs a name. If a step is removed, its successor is given its own old number as a
// name, and the count continues from there.

const stepNameMax = 40

var errStepName = errors.New("a name has up to 40 letters, digits and hyphens")

// IsStepName reports whether a word is a valid step name.
func IsStepName(word string) bool {
	const legal = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-"
	return word != "" && len(word) <= stepNameMax && strings.Trim(word, legal) == ""
}

func (a *args) stepName(what string) string {
	name := a.word(what)
	if a.ok() && !IsStepName(name) {
		a.fail(what, errStepName)
	}
	return name
}

// StepNames returns the names of a lesson's steps, in order. If several steps have the same
// name, links lead to the first.
func (f *File) StepNames() []string {
	var names []string
	named, count := "", 0
	for _, c := range f.Commands {
		switch a := c.Action.(type) {
		case Step:
			named = a.Name
		case Say, Ask:
			n, err := strconv.Atoi(named)
			switch {
			case named == "":
				count++
				named = strconv.Itoa(count)
			case err == nil:
				count = n
			}
			names = append(names, named)
			named = ""
		}
	}
	return names
}
