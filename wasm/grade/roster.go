package grade

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode"
)

// roster indexes a class list by email address, ID, name and group. It represents a student by an index into
// classList.students, and its lists of students are sorted.
type roster struct {
	*classList
	byMail    index
	byID      index // includes the part of an email address before the @, which is often the login
	byNumber  index // by Moodle's number for a participant
	byName    index // by nameKeys
	byWord    index
	groups    map[string]clue     // keyed by normalized name without spaces
	groupsOf  map[int][]group     // by student, including groups that are too large for teams
	members   index               // by group.key
	scanned   map[string][]clue   // caches scanAll
	spellings map[string]spelling // caches withSpelling
	closest   map[string]likeness // caches likenessOf

	wordsByFirstByte [256][]string
}

// group is a team or a section of the class list.
type group struct {
	name string // as listed
	key  string // equal for all spellings of the name in one column
}

type index map[string][]int

func (x index) add(student int, keys ...string) {
	for _, key := range keys {
		list := x[key]
		isKnown := len(list) > 0 && list[len(list)-1] == student
		if key != "" && !isKnown {
			x[key] = append(list, student)
		}
	}
}

// find returns the students who have any of the keys.
func (x index) find(keys ...string) (list []int) {
	for _, key := range keys {
		list = append(list, x[key]...)
	}
	return union(list)
}

func union(lists ...[]int) []int {
	all := slices.Concat(lists...)
	slices.Sort(all)
	return slices.Compact(all)
}

// intersection returns the students who are in two sorted lists.
func intersection(a, b []int) (both []int) {
	if len(a) > len(b) {
		a, b = b, a
	}
	for _, i := range a {
		if len(b) > 0 && b[0] < i {
			next, _ := slices.BinarySearch(b, i)
			b = b[next:]
		}
		if len(b) > 0 && b[0] == i {
			both, b = append(both, i), b[1:]
		}
	}
	return both
}

func without(list, others []int) []int {
	return slices.DeleteFunc(slices.Clone(list), func(i int) bool { return slices.Contains(others, i) })
}

func overlap(a, b []int) bool { return len(intersection(a, b)) > 0 }

// participant matches the identifier in Moodle's grading worksheet, such as "Participant 17".
var participant = regexp.MustCompile(`^(?:\p{Lu}\D{5,}|\p{Lo}{3,} ?)(\d+)$`)

func newRoster(k *classList) *roster {
	r := &roster{
		classList: k,
		byMail:    index{},
		byID:      index{},
		byNumber:  index{},
		byName:    index{},
		byWord:    index{},
		groups:    map[string]clue{},
		groupsOf:  map[int][]group{},
		members:   index{},
		scanned:   map[string][]clue{},
		spellings: map[string]spelling{},
		closest:   map[string]likeness{},
	}
	for i, s := range k.students {
		r.byMail.add(i, strings.ToLower(s.mail))
		r.byID.add(i, idKeys(s)...)
		r.byName.add(i, nameKeys(s.name)...)
		r.byWord.add(i, words(s.name)...)
		if match := participant.FindStringSubmatch(s.id()); match != nil {
			r.byNumber.add(i, match[1])
		}
	}
	for word := range r.byWord {
		r.wordsByFirstByte[word[0]] = append(r.wordsByFirstByte[word[0]], word)
	}
	for _, column := range k.logins {
		for i, row := range k.rows {
			if key := idKey(row.cell(column)); r.byID[key] == nil {
				r.byID.add(i, key)
			}
		}
	}
	for column, role := range k.roles {
		if !role.identifies() && len(r.groups) < groupsMax {
			r.addGroups(column)
		}
	}
	return r
}

// idKeys returns a student's IDs and user name in a form for comparing.
func idKeys(s student) (keys []string) {
	user, _, _ := strings.Cut(s.mail, "@")
	for _, id := range append(slices.Clip(s.ids), user) {
		keys = append(keys, idKey(id))
	}
	return keys
}

// idKey returns an ID in a form for comparing. Spreadsheets drop leading zeros or add ".0", and Brightspace puts a # in
// front.
func idKey(id string) string {
	return strings.ToLower(strings.TrimLeft(strings.TrimSuffix(id, ".0"), "#'0"))
}

const (
	// teamSizeMax is the size of the largest team. Larger groups are assumed to be sections.
	teamSizeMax = 12
	// Once there are groupsMax groups, no more columns are searched for groups.
	groupsMax = 20_000
)

// addGroups treats a column's values as group names if they divide the class into groups. Grades and remarks do that
// too, so the column header or the value must contain a word such as "team". The groups become clues only if none is
// larger than teamSizeMax or includes the whole class.
func (r *roster) addGroups(column int) {
	members, largest := index{}, 0
	for i, row := range r.rows {
		members.add(i, row.cell(column))
		largest = max(largest, len(members[row.cell(column)]))
	}
	isWholeClass := largest == len(r.rows)
	if isWholeClass && largest > teamSizeMax {
		return
	}
	areTeams := largest >= 2 && largest <= teamSizeMax && !isWholeClass
	hasGroups := groupHeading.MatchString(strings.Join(words(r.heading(column)), " "))
	for i, row := range r.rows {
		name := row.cell(column)
		if name == "" || !hasGroups && !groupName.MatchString(strings.Join(words(name), " ")) {
			continue
		}
		if !isPlaceholder(name) {
			own := group{name, letterOf(column) + " " + cmp.Or(groupKey(name), name)}
			r.groupsOf[i] = append(r.groupsOf[i], own)
			r.members.add(i, own.key)
		}
		if len(name) < idLengthMin || !strings.ContainsFunc(name, unicode.IsLetter) {
			name = r.label(column) + " " + name // as in "Group 3"
		}
		if key := strings.Join(words(name), ""); areTeams && r.groups[key].students == nil {
			r.groups[key] = clue{kind: kindGroup, text: name, students: members[row.cell(column)], column: column}
		}
	}
}
