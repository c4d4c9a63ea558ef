package grade

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"glassraft/core/say"
)

// This file looks for signs that a match is wrong. For example, somebody who is not in the class list can have the same
// name as a listed student, or a login that contains that student's login.

var (
	extensions = regexp.MustCompile(`(?i)\.(txt|zip|html?|docx|odt|md|pdf|eml|mbox|csv|xlsx|ods)\b`)
	idWord     = regexp.MustCompile(`[\p{Latin}\d]+([.@][\p{Latin}\d]+)*`)
	idStart    = regexp.MustCompile(`([\p{Latin}\d]+[.@])+$`)
	idEnd      = regexp.MustCompile(`^([.@][\p{Latin}\d-]+)+`)
)

// contraryName returns a name in a submission that suggests that it isn't from the given student, or "".
func (r *roster) contraryName(v evidence, student int) string {
	for _, name := range []string{v.sender.name, v.typedName()} {
		if r.contradicts(name, student, v.all) || r.hasClassmatesOrder(name, student) {
			return name
		}
	}
	for _, c := range v.all {
		if c.kind == kindName && r.hasClassmatesOrder(strings.Join(wordsOfPath(c.text), " "), student) {
			return c.text
		}
	}
	return ""
}

// hasClassmatesOrder reports whether a name has the same words as the student's, but in the order of a classmate's
// name, as with Ana Ruiz Gil and Ana Gil Ruiz.
func (r *roster) hasClassmatesOrder(name string, student int) bool {
	spaced := func(text string) string { return " " + strings.Join(words(text), " ") + " " }
	isInOrder := func(i int) bool {
		twice := r.students[i].name + " " + r.students[i].name // The surname may come first or last.
		return strings.Contains(spaced(twice), spaced(name))
	}
	closest := r.closestTo(name)
	return slices.Contains(closest, student) && !isInOrder(student) && slices.ContainsFunc(closest, isInOrder)
}

// contradicts reports whether a name rules out student i, whom the clues match. If a clue has the student's ID, the
// name must resemble theirs more than any classmate's. Without an ID, it must not be the student's name with extra
// words, which could belong to somebody else.
func (r *roster) contradicts(name string, i int, clues []clue) bool {
	fits := func(c clue) bool { return slices.Contains(c.students, i) }
	found := r.scanTypedName(name)
	own := slices.IndexFunc(found, fits)
	isPair := own >= 0 && slices.ContainsFunc(found, func(c clue) bool { return !fits(c) && c.kind == found[own].kind })
	switch {
	case studentCalled(name).name == "", r.students[i].mayBeCalled(name), isPair:
		return false
	case slices.ContainsFunc(clues, func(c clue) bool { return c.hasID && fits(c) }):
		return shareAlphabet(name, r.students[i].name) && !slices.Equal(r.closestTo(name), []int{i})
	}
	similar, _ := r.withSpelling(name)
	return own >= 0 || slices.Contains(similar, i)
}

func shareAlphabet(a, b string) bool {
	for _, script := range unicode.Scripts {
		isLetter := func(r rune) bool { return unicode.IsLetter(r) && unicode.Is(script, r) }
		if strings.ContainsFunc(a, isLetter) && strings.ContainsFunc(b, isLetter) {
			return true
		}
	}
	return false
}

// describeLongerID returns a doubt if a clue is only part of a longer login or email address. A domain after the clue
// is accepted if the class list has no email address for the student.
func (r *roster) describeLongerID(c clue) doubt {
	before, after, _ := strings.Cut(extensions.ReplaceAllString(c.context, " "), c.text)
	start, end := idStart.FindString(before), idEnd.FindString(after)
	hasDomain := strings.HasPrefix(end, "@")
	if hasDomain && r.students[c.students[0]].mail == "" {
		end = ""
	}
	if start+end == "" || c.kind == kindNumber && !hasDomain {
		return noDoubt
	}
	return describePartialMatch(start + c.text + end)
}

// unlistedID returns a word near a student's name that looks like an ID, a login or an email address but is not in the
// class list. It returns "" if there is none.
func (r *roster) unlistedID(name clue, student int) string {
	s := r.students[student]
	ids := slices.Concat(s.ids, idKeys(s), r.rows[student].filled(r.logins))
	for _, word := range idWord.FindAllString(extensions.ReplaceAllString(name.context, " "), -1) {
		isKnown := r.byID[idKey(word)] != nil || strings.Contains(name.text, word)
		isInBrackets := strings.Contains(name.context, "("+word+")") || strings.Contains(name.context, "["+word+"]")
		isAlike := slices.ContainsFunc(ids, func(id string) bool {
			return shapeOf(id) == shapeOf(word) || isInBrackets && strings.ContainsFunc(id, unicode.IsLetter)
		})
		isAddress := s.mail != "" && strings.Contains(word, "@")
		if len(word) >= idLengthMin && !isKnown && (isAlike || isAddress) {
			return word
		}
	}
	return ""
}

// shapeOf reduces an ID to its letters or, if it has none, to its length, so that IDs of the same format are equal.
func shapeOf(id string) string {
	letters := strings.FieldsFunc(strings.ToLower(id), func(r rune) bool { return !unicode.IsLetter(r) })
	return cmp.Or(strings.Join(letters, "."), strings.Repeat("0", len(strings.TrimLeft(id, "#'"))))
}

func describePartialMatch(whole string) doubt {
	return newWeakMatch("It was matched only by a part of “{id}”.", quoted(whole))
}

func describeUnlistedID(name, id string) doubt {
	d := newWeakMatch("It was matched only by the name “{name}”: the class list doesn't have {id}.", quoted(name), quoted(id))
	d.textAfterFirst = say.Fill("The class list doesn't have {id}.", quoted(id))
	return d
}
