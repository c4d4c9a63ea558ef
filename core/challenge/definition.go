package challenge

import (
	"cmp"
	"fmt"
	"hash/crc32"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"glassraft/core/say"
	"glassraft/core/script"
)

// Definition is everything in a script that decides whether moves solve its challenge, and the title. It is read from the
// commands without running them, so a copy from anyone can be compared at no risk.
type Definition struct {
	Title string // the task, if the script has no title

	normalizedTitle string
	parts           [len(partNames)]string
}

const (
	partConfig = iota
	partSetup
	partGoals
	partAllowed
	partBudget
	partReason
)

var partNames = [...]say.Text{"its configuration", "its start", "its goals", "the allowed moves", "its budget", "the right reason"}

// DefinitionOf returns the definition of a challenge, or of the copy of it in a result.
func DefinitionOf(f *script.File) *Definition {
	var title, task string
	lines := [len(partNames)][]string{partConfig: {script.Format(f.Config, nil)}}
	add := func(part int, line string) { lines[part] = append(lines[part], line) }
	for _, command := range f.Commands {
		switch a := command.Action.(type) {
		case script.Title:
			title = a.Text
		case script.Challenge:
			task = a.Task
		case script.Grade, script.See, script.Hint, script.Teaches, script.Expect, script.Answer, script.Moves:
		case script.Reach:
			add(partGoals, script.Reach{Condition: a.Condition, Keep: a.Keep}.String())
		case script.Allow:
			add(partAllowed, script.Allow{Pattern: a.Pattern, Times: a.Times}.String())
		case script.Budget:
			add(partBudget, a.String())
		case script.Impossible:
			for i, reason := range a.Reasons {
				if reason.Right {
					add(partReason, strconv.Itoa(i))
				}
			}
		default:
			add(partSetup, a.String())
		}
	}
	d := &Definition{Title: cmp.Or(title, task)}
	separates := func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }
	d.normalizedTitle = strings.Join(strings.FieldsFunc(strings.ToLower(d.Title), separates), " ")
	for i := range lines {
		d.parts[i] = strings.Join(lines[i], "\n")
	}
	return d
}

// SameAs reports whether the same moves solve two challenges, because they have the same configuration, start, goals, allowed
// moves, budget and right reason. Their words don't matter, so a teacher can correct a hint after handing a challenge out.
func (d *Definition) SameAs(other *Definition) bool { return d.parts == other.parts }

// HasTitleOf reports whether two titles differ at most in case and punctuation.
func (d *Definition) HasTitleOf(other *Definition) bool {
	return d.normalizedTitle == other.normalizedTitle
}

// Differences names what keeps two challenges from being the same, as in "its goals and its budget".
func (d *Definition) Differences(other *Definition) string {
	var names []string
	for i, name := range partNames {
		if d.parts[i] != other.parts[i] {
			names = append(names, name)
		}
	}
	return say.Join("{items} and {last}", names...)
}

// Original returns the index of the challenge that d is a copy of, or -1. It prefers a challenge that is the same and has
// the same title, then any that is the same. Failing that, it takes one with the same title: the copy was then altered.
func (d *Definition) Original(among []*Definition) int {
	isIdentical := func(other *Definition) bool { return d.HasTitleOf(other) && d.SameAs(other) }
	if i := slices.IndexFunc(among, isIdentical); i >= 0 {
		return i
	}
	if i := slices.IndexFunc(among, d.SameAs); i >= 0 {
		return i
	}
	return slices.IndexFunc(among, d.HasTitleOf)
}

// Code returns eight characters by which people can tell challenges apart. Programs must use SameAs, since a code can be forged.
func (d *Definition) Code() string {
	return fmt.Sprintf("%08x", crc32.ChecksumIEEE([]byte(strings.Join(d.parts[:], "\n\n"))))
}
