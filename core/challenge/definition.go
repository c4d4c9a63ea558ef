package challenge

import (
	"cmp"
	"fmt"
	"hash/crc32"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/script"
)

// Definition identifies a challenge, so that a result can be matched to the original. It consists of the title and
// everything that decides which moves solve the challenge. Building it runs no commands, so it is safe for untrusted
// scripts. It doesn't depend on the script's meanings.
type Definition struct {
	Title string // the task, if the script has no title

	normalizedTitle string
	code            string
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
			add(partSetup, setupLine(a))
		}
	}
	d := &Definition{Title: cmp.Or(title, task)}
	separates := func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }
	d.normalizedTitle = strings.Join(strings.FieldsFunc(strings.ToLower(d.Title), separates), " ")
	for i := range lines {
		d.parts[i] = oldBlockingWrites.Replace(strings.Join(lines[i], "\n"))
	}
	d.code = fmt.Sprintf("%08x", crc32.ChecksumIEEE([]byte(strings.Join(d.parts[:], "\n\n"))))
	// Release 1.6 left this out of its results, because it was the default.
	d.parts[partSetup] = strings.ReplaceAll(d.parts[partSetup], " keep-links=false", "")
	return d
}

// oldBlockingWrites undoes what the meanings of release 1.7 do to the option.
var oldBlockingWrites = strings.NewReplacer("blocking-writes=1.7", "blocking-writes=true")

// setupLine returns a command as release 1.7 wrote it into a result, which was without the options of add-nodes that
// have their usual values.
func setupLine(a script.Action) string {
	if do, is := a.(script.Do); is && do.Event.Kind() == core.KindAddNodes {
		if old, err := script.ParseCommandAs(script.Meanings17, a.String()); err == nil {
			return old.String()
		}
	}
	return a.String()
}

// SameAs reports whether two challenges have the same configuration, setup, goals, allowed moves, budget and right
// reason, so that the same moves solve both. It ignores the texts shown to the player, so a teacher can correct a hint
// after handing a challenge out.
func (d *Definition) SameAs(other *Definition) bool { return d.parts == other.parts }

// HasTitleOf reports whether two titles differ at most in case and punctuation.
func (d *Definition) HasTitleOf(other *Definition) bool {
	return d.normalizedTitle == other.normalizedTitle
}

// Differences lists the parts in which two challenges differ, as in "its goals and its budget".
func (d *Definition) Differences(other *Definition) string {
	var names []string
	for i, name := range partNames {
		if d.parts[i] != other.parts[i] {
			names = append(names, name)
		}
	}
	return say.Join("{items} and {last}", names...)
}

// Original returns the index of the challenge that d is a copy of, or -1. It prefers one that matches by both SameAs
// and HasTitleOf, and then one that matches by SameAs. As a last resort it matches by title, which means that the copy
// was altered.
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
func (d *Definition) Code() string { return d.code }
