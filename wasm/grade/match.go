package grade

import (
	"path"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"glassraft/core/say"
)

// roster finds the students of a class by their addresses, ids and names. The values are indexes of students.
type roster struct {
	*class
	byMail   map[string][]int
	byID     map[string][]int // also by the part of an address before the @, which is often the user name
	byNumber map[string][]int
	byName   map[string][]int // by nameKeys
	byWord   map[string][]int
}

// participant matches the identifier in Moodle's grading worksheet, such as "Participant 17".
var participant = regexp.MustCompile(`^(?:\p{Lu}\D{5,}|\p{Lo}{3,} ?)(\d+)$`)

func newRoster(k *class) *roster {
	r := &roster{k, map[string][]int{}, map[string][]int{}, map[string][]int{}, map[string][]int{}, map[string][]int{}}
	for i, s := range k.students {
		add := func(index map[string][]int, keys ...string) {
			for _, key := range keys {
				if list := index[key]; key != "" && (len(list) == 0 || list[len(list)-1] != i) {
					index[key] = append(list, i)
				}
			}
		}
		add(r.byMail, strings.ToLower(s.mail))
		add(r.byID, idKeys(s)...)
		add(r.byName, nameKeys(s.name)...)
		add(r.byWord, words(s.name)...)
		if match := participant.FindStringSubmatch(s.id()); match != nil {
			add(r.byNumber, match[1])
		}
	}
	return r
}

// idKeys returns a student's ids and user name in a form for comparing. Spreadsheets drop leading zeros, and Brightspace puts a # in front.
func idKeys(s student) (keys []string) {
	user, _, _ := strings.Cut(s.mail, "@")
	for _, id := range append(slices.Clip(s.ids), user) {
		keys = append(keys, strings.ToLower(strings.TrimLeft(id, "#'0")))
	}
	return keys
}

// lookUp returns the students who have one of some keys.
func lookUp(index map[string][]int, keys ...string) (list []int) {
	for _, key := range keys {
		list = append(list, index[key]...)
	}
	slices.Sort(list)
	return slices.Compact(list)
}

// match is the student that an entry belongs to.
type match struct {
	index int      // -1 if it belongs to nobody
	doubt say.Text // why it belongs to nobody, or what the teacher should check
}

const matchedByFile say.Text = "It was matched only by the file name or an unlabelled column."

func nobody(why say.Text) match { return match{-1, why} }

// match returns the student of an entry. What the platform says comes first, then the name in the result, and then the name of the file.
func (r *roster) match(e entry) match {
	if !e.student.isZero() {
		return r.matchStudent(e.student, e.typedName())
	}
	byFile := r.matchPath(e)
	if e.typedName() == "" {
		if byFile >= 0 {
			return match{byFile, matchedByFile}
		}
		return nobody("It has no name.")
	}
	m := r.matchStudent(studentCalled(e.typedName()), "")
	switch {
	case byFile >= 0 && m.index >= 0 && byFile != m.index:
		return nobody(say.Fill("The result names {student}, but its file names {other}.", r.nameOf(m.index), r.nameOf(byFile)))
	case byFile >= 0 && m.index < 0:
		return match{byFile, matchedByFile}
	}
	return m
}

// studentCalled returns the student who has typed a name, an id or an address.
func studentCalled(text string) student {
	switch {
	case looksLikeAddress(text):
		return student{mail: text}
	case looksLikeID(text):
		return student{ids: []string{text}}
	}
	return student{name: text}
}

// matchPath returns the only student whose name or id is the name of an entry's file or folder, or -1.
func (r *roster) matchPath(e entry) int {
	var found []int
	for _, name := range []string{e.fileName, path.Base(path.Dir(e.path))} {
		found = append(found, lookUp(r.byName, nameKeys(name)...)...)
		if looksLikeID(name) || looksLikeAddress(name) {
			found = append(found, lookUp(r.byID, idKeys(studentCalled(name))...)...)
		}
	}
	if found = slices.Compact(found); len(found) == 1 {
		return found[0]
	}
	return -1
}

func (r *roster) nameOf(i int) say.Verbatim {
	return quoted(r.students[i].String())
}

// quoted returns a name or an id as the value of a note.
func quoted(text string) say.Verbatim { return say.Verbatim(clean(text, nameLengthMax)) }

// matchStudent goes by the address, then by the id, and then by the name. typed is the name in the result.
func (r *roster) matchStudent(s student, typed string) match {
	if found := r.byMail[strings.ToLower(s.mail)]; len(found) == 1 {
		return r.matchByAddress(s, found[0])
	}
	named, isExact := r.withName(s.name)
	if isExact && !s.isFromCanvas {
		alike := slices.DeleteFunc(slices.Clone(named), func(i int) bool { return !isSpeltAlike(s.name, r.students[i].name) })
		isExact = len(alike) > 0
		if isExact {
			named = alike
		}
	}
	found := slices.Concat(lookUp(r.byID, idKeys(s)...), r.byNumber[s.number])
	found = slices.Compact(slices.Sorted(slices.Values(found)))
	both := slices.DeleteFunc(slices.Clone(found), func(i int) bool { return !slices.Contains(named, i) })
	switch {
	case len(both) == 1:
		return r.matchByID(s, both[0])
	case len(found) > 1:
		return nobody("Its id or address fits several students.")
	case len(found) == 1 && len(named) > 0:
		return nobody(say.Fill("The id or address is that of {student}, but the name is that of {other}.", r.nameOf(found[0]), r.nameOf(named[0])))
	case len(found) == 1:
		return r.matchByID(s, found[0])
	case s.isFromCanvas && r.isCanvas: // Canvas's ids are exact, so a student of the same name is somebody else.
		return nobody("The class list has no student with this id.")
	case len(named) > 1:
		return nobody("Several students have this name, and it has no id or address from the class list.")
	case len(named) == 1:
		return r.matchByName(s, named[0], isExact)
	}
	if byTyped, _ := r.withName(typed); s.name == "" && len(byTyped) == 1 {
		return r.matchByName(student{name: typed, mail: s.mail, ids: s.ids}, byTyped[0], false)
	}
	return nobody("The class list has no such student.")
}

// isCalled reports whether a name could be that of a student in the class list.
func (r *roster) isCalled(i int, name string) bool {
	listed := r.students[i]
	named, _ := r.withName(name)
	return listed.name == "" || listed.mayBeCalled(name) || slices.Contains(named, i)
}

// matchByAddress returns the match with the owner of an address. A form may have verified that, but not the name or the id.
func (r *roster) matchByAddress(s student, i int) match {
	withID := lookUp(r.byID, idKeys(student{ids: s.ids})...)
	switch {
	case !r.isCalled(i, s.name):
		return match{i, say.Fill("It came from this student's address, but under the name “{name}”.", quoted(s.name))}
	case len(withID) > 0 && !slices.Contains(withID, i):
		return match{i, say.Fill("It came from this student's address, but with the id of {other}.", r.nameOf(withID[0]))}
	}
	return match{index: i}
}

// matchByID returns the match with the only student who has an id, or a user name that an address begins with.
func (r *roster) matchByID(s student, i int) match {
	hasID := s.number != "" || slices.Contains(lookUp(r.byID, idKeys(student{ids: s.ids})...), i)
	user, _, _ := strings.Cut(s.mail, "@")
	mayBeCoincidence := r.students[i].mail != "" || !strings.ContainsFunc(user, unicode.IsLetter)
	switch {
	case !r.isCalled(i, s.name):
		return match{i, say.Fill("It has this student's id, but the name “{name}”.", quoted(s.name))}
	case !hasID && mayBeCoincidence:
		return match{i, say.Fill("It was matched only by the first part of the address {address}.", quoted(s.mail))}
	}
	return match{index: i}
}

// matchByName returns the match with the only student of a name. It has a doubt if the name is only similar, or if the address or the id suggests a
// namesake. Canvas's own ids are in no other class list, so they suggest nothing.
func (r *roster) matchByName(s student, i int, isExact bool) match {
	listed := r.students[i]
	hasOtherMail := s.mail != "" && listed.mail != ""
	hasOtherID := len(s.ids) > 0 && len(listed.ids) > 0 && !s.isFromCanvas
	switch {
	case hasOtherMail:
		return match{i, say.Fill("It was matched only by the name “{name}”: the class list doesn't have {id}.", quoted(s.name), quoted(s.mail))}
	case hasOtherID:
		return match{i, say.Fill("It was matched only by the name “{name}”: the class list doesn't have {id}.", quoted(s.name), quoted(s.id()))}
	case !isExact:
		return match{i, say.Fill("It was matched only by the similar name “{name}”.", quoted(s.name))}
	}
	return match{index: i}
}

// withName returns the students with a name. Failing that, it returns those with a similar name: the two share at least two words, and
// one contains all the words of the other.
func (r *roster) withName(name string) (list []int, isExact bool) {
	if list := lookUp(r.byName, nameKeys(name)...); len(list) > 0 {
		return list, true
	}
	const sharedMin = 2
	parts := slices.Compact(slices.Sorted(slices.Values(words(name))))
	shared := map[int]int{}
	for _, word := range parts {
		for _, i := range r.byWord[word] {
			shared[i]++
		}
	}
	for i, count := range shared {
		if count >= sharedMin && (count == len(parts) || count == len(words(r.students[i].name))) {
			list = append(list, i)
		}
	}
	slices.Sort(list)
	return list, false
}
