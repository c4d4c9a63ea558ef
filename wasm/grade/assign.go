package grade

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"glassraft/core/say"
	"glassraft/wasm/grade/table"
)

// assignedHeadings is the header row of the file of manual matches. The name column is ignored when reading.
var assignedHeadings = []string{"source", "student", "name"}

// ReadAssigned parses the file in which a teacher matches submissions to students by hand. Each row pairs one
// submission with one student. encoding is like Settings.Encoding.
func ReadAssigned(f File, encoding string) (list []table.Assigned, err error) {
	sheets, _, err := newReader(table.Settings{Encoding: encoding}).readSheets(f)
	if err := cmp.Or(validateEncoding(encoding), err); err != nil {
		return nil, err
	}
	rows := slices.Concat(sheets...)
	hasHeader := len(rows) > 0 && strings.EqualFold(rows[0].cell(0)+","+rows[0].cell(1), "source,student")
	if !hasHeader {
		return nil, say.Error("its first row must be “source,student”")
	}
	if len(rows) > itemsMax {
		return nil, say.Error("it has more than {limit} rows", itemsMax)
	}
	places := map[string]int{}
	for _, row := range rows[1:] {
		source := row.cell(0)
		if _, is := places[source]; !is {
			places[source] = len(list)
			list = append(list, table.Assigned{Source: source})
		}
		if a := &list[places[source]]; row.cell(1) != "" {
			a.Students = append(a.Students, row.cell(1))
		}
	}
	return list, nil
}

// formatAssigned returns the file that ReadAssigned parses, or "" if there are no manual matches.
func formatAssigned(book *table.Gradebook) string {
	var lines [][]string
	for _, u := range book.Uploads {
		if u.IsAssigned {
			lines = append(lines, assignedLines(book, u.Key, u.Students)...)
		}
	}
	return formatAssignedLines(lines)
}

// formatAnswers is like formatAssigned, but for the matches that say yes to every question. A manual match replaces the
// automatic one, so they include the students who are already credited.
func formatAnswers(book *table.Gradebook) string {
	var lines [][]string
	for _, u := range book.Questions() {
		lines = append(lines, assignedLines(book, u.Key, slices.Concat(u.Students, u.Likely))...)
	}
	return formatAssignedLines(lines)
}

func assignedLines(book *table.Gradebook, source string, students []int) (lines [][]string) {
	if len(students) == 0 {
		return [][]string{{asText(source), "", ""}}
	}
	for _, i := range students {
		lines = append(lines, []string{asText(source), asID(book.Students[i].Key), asText(book.Students[i].Who)})
	}
	return lines
}

func formatAssignedLines(lines [][]string) string {
	if len(lines) == 0 {
		return ""
	}
	return formatCSV(slices.Insert(lines, 0, assignedHeadings))
}

// resolveAssigned maps submission keys to the students that the teacher has chosen. It skips a source or a student that
// doesn't have exactly one match, and adds a note.
func (r *reader) resolveAssigned(students *roster, submissions []checked) map[string][]int {
	given := map[string][]int{}
	if len(r.Assigned) == 0 {
		return given
	}
	sources := newSourceIndex(submissions)
	for _, a := range r.Assigned {
		keys := sources.find(a.Source)
		if len(keys) != 1 {
			source := say.Verbatim(clean(a.Source, sourceLengthMax))
			r.note(table.AboutAssigned, true, say.Fill("Your choice for {source} was not used: it must fit one result, and fits {count}.", source, len(keys)))
			continue
		}
		chosen := given[keys[0]] // Two lines may spell one source differently.
		for _, name := range a.Students {
			found := students.withKey(name)
			if len(found) != 1 {
				r.note(table.AboutAssigned, true, say.Fill("Your choice of “{name}” was not used: it must fit one student, and fits {count}.", quoted(name), len(found)))
			} else if !slices.Contains(chosen, found[0]) {
				chosen = append(chosen, found[0])
			}
		}
		if len(chosen) > 0 || len(a.Students) == 0 {
			given[keys[0]] = chosen
		}
	}
	return given
}

// sourceIndex looks up submission keys by path. It compares suffixes, because the web app and the command may see the
// same file under different leading folders.
type sourceIndex struct {
	byWhole map[string][]string
	byEnd   map[string][]string
}

func newSourceIndex(submissions []checked) sourceIndex {
	x := sourceIndex{map[string][]string{}, map[string][]string{}}
	for _, each := range submissions {
		key := fromText(each.key)
		if x.byWhole[key] != nil {
			continue // another member of a group
		}
		x.byWhole[key] = []string{each.key}
		for _, end := range endsOf(key) {
			x.byEnd[end] = append(x.byEnd[end], each.key)
		}
	}
	return x
}

func (x sourceIndex) find(source string) []string {
	source = fromText(clean(source, keyLengthMax))
	if x.byWhole[source] == nil && x.byEnd[source] != nil {
		return x.byEnd[source]
	}
	for _, end := range endsOf(source) {
		if keys := x.byWhole[end]; keys != nil {
			return keys
		}
	}
	return nil
}

// endsOf returns the suffixes of a path: a/b/c, b/c and c.
func endsOf(path string) (ends []string) {
	const foldersMax = 30
	for more := true; more && len(ends) <= foldersMax; _, path, more = strings.Cut(path, "/") {
		ends = append(ends, path)
	}
	return ends
}

// positionPrefix begins a key such as "student no. 7", for a student who has no unique identifier.
const positionPrefix = "student no. "

// withKey looks up students by position in the class list, email address, ID or name.
func (r *roster) withKey(key string) []int {
	key = fromText(key)
	number, hasPrefix := strings.CutPrefix(key, positionPrefix)
	n, _ := strconv.Atoi(number)
	if hasPrefix && n >= 1 && n <= len(r.students) {
		return []int{n - 1}
	}
	if found := r.byMail[strings.ToLower(key)]; found != nil {
		return found
	}
	if found := r.byID[idKey(key)]; found != nil {
		return found
	}
	if found, isExact := r.withSpelling(key); isExact {
		return found
	}
	return nil
}

// keyOf returns a text for which withKey finds only this student.
func (r *roster) keyOf(i int) string {
	s := r.students[i]
	for _, key := range append(slices.Clip(s.ids), s.mail, s.name) {
		key = clean(key, nameLengthMax)
		if slices.Equal(r.withKey(key), []int{i}) {
			return key
		}
	}
	return positionPrefix + strconv.Itoa(i+1)
}
