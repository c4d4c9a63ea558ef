package script

import (
	"errors"
	"strconv"
	"strings"
)

// Links identify a step of a lesson by its name, so names must stay the same when the lesson changes. Unnamed steps get
// consecutive numbers as names, and named steps are not counted. So if you insert a step, name it. If you remove step
// 4, write "step 5" above the step that followed it: a numeric name also sets the counter.

const stepNameMax = 40

var errStepName = errors.New("the name can only have letters, digits and hyphens, and at most 40 of them")

// IsStepName reports whether a word is a valid step name.
func IsStepName(word string) bool {
	const legal = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-"
	return word != "" && len(word) <= stepNameMax && strings.Trim(word, legal) == ""
}

func (a *args) stepName(argument string) string {
	name := a.word(argument)
	if a.ok() && !IsStepName(name) {
		a.fail(argument, errStepName)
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
			named = a.name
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
