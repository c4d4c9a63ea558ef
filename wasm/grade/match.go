package grade

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"

	"glassraft/core/say"
)

// roster finds the students of a class by their addresses, ids and names. The values are indexes of students.
type roster struct {
	students []student
	byMail   map[string][]int
	byID     map[string][]int // also by the part of an address before the @, which is often the user name
	byNumber map[string][]int
	byName   map[string][]int // by nameKeys
	byWord   map[string][]int
}

// participant matches the identifier in Moodle's grading worksheet, such as "Participant 17".
var participant = regexp.MustCompile(`^\D{6,}(\d+)$`)

func newRoster(students []student) *roster {
	r := &roster{students, map[string][]int{}, map[string][]int{}, map[string][]int{}, map[string][]int{}, map[string][]int{}}
	for i, s := range students {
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

// match is the student to whom an entry belongs.
type match struct {
	index int      // -1 if it belongs to nobody
	doubt say.Text // why it belongs to nobody, or what the teacher should check
}

func nobody(why say.Text) match { return match{-1, why} }

// match returns the student of an entry. What the platform says comes first, then the name in the result, and then the name of the file.
func (r *roster) match(e entry) match {
	if !e.student.isZero() {
		return r.matchStudent(e.student, e.typedName())
	}
	byFile := r.matchPath(e)
	if e.typedName() == "" {
		if byFile >= 0 {
			return match{byFile, "Only the name of the file or a column without a heading says whose it is."}
		}
		return nobody("It has no name.")
	}
	m := r.matchStudent(studentCalled(e.typedName()), "")
	switch {
	case byFile >= 0 && m.index >= 0 && byFile != m.index:
		return nobody(say.Fill("The result names {student}, but its file names {other}.", r.nameOf(m.index), r.nameOf(byFile)))
	case byFile >= 0 && m.index < 0:
		return match{byFile, "Only the name of the file or a column without a heading says whose it is."}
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
	return say.Verbatim(clean(r.students[i].String(), nameLengthMax))
}

// matchStudent goes by the address, then by the id, and then by the name. typed is the name in the result.
func (r *roster) matchStudent(s student, typed string) match {
	named, isExact := r.withName(s.name)
	isNamed := func(i int) bool { return slices.Contains(named, i) }
	if found := lookUp(r.byMail, strings.ToLower(s.mail)); len(found) == 1 {
		if len(named) > 0 && !isNamed(found[0]) {
			return match{found[0], say.Fill("It came from this student's address, but under the name “{name}”.", say.Verbatim(clean(s.name, nameLengthMax)))}
		}
		return match{index: found[0]}
	}
	found := slices.Concat(lookUp(r.byID, idKeys(s)...), r.byNumber[s.number])
	both := slices.Compact(slices.DeleteFunc(slices.Clone(found), func(i int) bool { return !isNamed(i) }))
	switch {
	case len(both) == 1:
		return match{index: both[0]}
	case len(found) > 1:
		return nobody("Its id or address fits several students.")
	case len(found) == 1 && len(named) > 0:
		return nobody(say.Fill("The id or address is that of {student}, but the name is that of {other}.", r.nameOf(found[0]), r.nameOf(named[0])))
	case len(found) == 1 && !r.students[found[0]].mayBeCalled(s.name) && r.students[found[0]].name != "":
		return match{found[0], say.Fill("It has this student's id, but the name “{name}”.", say.Verbatim(clean(s.name, nameLengthMax)))}
	case len(found) == 1:
		return match{index: found[0]}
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

// matchByName returns the match with the only student of a name, unless the address or the id says that it is a namesake.
func (r *roster) matchByName(s student, i int, isExact bool) match {
	listed := r.students[i]
	hasOtherMail := s.mail != "" && listed.mail != ""
	hasOtherID := len(s.ids) > 0 && len(listed.ids) > 0 && !s.isRunTogether
	if isExact && !hasOtherMail && !hasOtherID {
		return match{index: i}
	}
	who := say.Verbatim(clean(s.name, nameLengthMax))
	if key := cmp.Or(s.mail, s.id()); key != "" && (len(s.ids) > 0 || s.mail != "") {
		return match{i, say.Fill("It was matched only by the name “{name}”: the class list doesn't have {id}.", who, say.Verbatim(clean(key, nameLengthMax)))}
	}
	return match{i, say.Fill("It was matched only by the similar name “{name}”.", who)}
}

// withName returns the students with a name. If there are none, it returns those whose names have at least two of its words, and more or fewer others.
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
