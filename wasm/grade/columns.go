package grade

import (
	"cmp"
	"slices"
	"strings"
	"unicode"
)

// role is what a column of a spreadsheet says about a student.
type role int

const (
	roleNone role = iota
	roleName
	roleFirstName
	roleLastName
	roleMail
	roleID
	roleOther // a usual heading that says nothing about the student
)

// headings are those of forms and learning platforms, as words returns them, but without spaces.
var headings = map[role][]string{
	roleName: {
		"name", "fullname", "yourname", "yourfullname", "whatisyourname", "displayname", "student", "studentname", "nameofstudent", "participant", "who",
		"vollständigername", "nom", "nomcomplet", "nombre", "nombrecompleto", "nome", "nomecompleto", "naam", "namn", "navn", "имя", "фио", "姓名", "氏名", "名前", "이름",
	},
	roleFirstName: {"firstname", "givenname", "forename", "first", "vorname", "prénom", "prenom", "voornaam", "imię"},
	roleLastName:  {"lastname", "surname", "familyname", "last", "nachname", "nomdefamille", "apellido", "apellidos", "cognome", "sobrenome", "achternaam", "nazwisko", "фамилия"},
	roleMail: {
		"email", "mail", "emailaddress", "youremail", "youremailaddress", "studentemail", "emailadresse", "adresseemail", "courriel", "adressedecourriel",
		"correo", "correoelectrónico", "direccióndecorreo", "direccióndecorreoelectrónico",
	},
	roleID:    {"id", "studentid", "studentnumber", "studentno", "idnumber", "userid", "username", "user", "login", "sisuserid", "sisloginid", "matrikelnummer"},
	roleOther: {"link", "links", "url", "result", "results", "resultlink", "yourresult", "answer", "response", "submission", "onlinetext", "timestamp", "zeitstempel", "horodateur"},
}

func roleOf(heading string) role {
	if len(heading) > 60 {
		return roleNone
	}
	key := strings.Join(words(heading), "")
	for r := roleName; r <= roleOther; r++ {
		if slices.Contains(headings[r], key) {
			return r
		}
	}
	return roleNone
}

// columns has the role of each column.
type columns []role

// findHeader returns the index of the header: the row above the first result that has the most known headings, or -1.
func findHeader(rows []sheetRow) int {
	header, best := -1, 0
	for i, row := range rows[:min(len(rows), 50)] {
		if row.hasResult() {
			break
		}
		known := 0
		for _, cell := range row.cells {
			if roleOf(cell) != roleNone {
				known++
			}
		}
		if known > best {
			header, best = i, known
		}
	}
	return header
}

// findColumns returns the roles of the columns, and the rows below the header. If no heading says who a student is, the
// content of the columns does.
func findColumns(rows []sheetRow) (columns, []sheetRow) {
	var roles columns
	if at := findHeader(rows); at >= 0 {
		header := rows[at].cells
		for _, cell := range header {
			roles = append(roles, roleOf(cell))
		}
		rows = slices.DeleteFunc(rows[at+1:], func(r sheetRow) bool { return slices.Equal(r.cells, header) })
	}
	if !slices.ContainsFunc(roles, func(r role) bool { return r != roleNone && r != roleOther }) {
		roles = guessColumns(rows)
	}
	return roles, rows
}

// guessColumns gives each column the role that most of its cells suggest.
func guessColumns(rows []sheetRow) columns {
	var votes [][roleOther]int
	count := 0
	for _, row := range rows {
		if !row.hasResult() {
			continue
		}
		count++
		votes = append(votes, make([][roleOther]int, max(len(row.cells)-len(votes), 0))...)
		for i, cell := range row.cells {
			votes[i][guessRole(cell)]++
		}
	}
	roles := make(columns, len(votes))
	for i := range votes {
		for r, n := range votes[i] {
			if 2*n > count && !slices.Contains(roles[:min(i, 100)], role(r)) {
				roles[i] = role(r)
			}
		}
	}
	return roles
}

func guessRole(cell string) role {
	digits := len(cell) - len(strings.TrimLeft(cell, "0123456789"))
	switch {
	case cell == "" || len(cell) > 100 || isResultCell(cell) || strings.Contains(cell, ":"): // an address or a time
		return roleNone
	case strings.Contains(cell, "@"):
		return roleMail
	case digits == len(cell):
		return roleID
	case digits == 0 && strings.ContainsFunc(cell, unicode.IsLetter):
		return roleName
	}
	return roleNone
}

// who returns a row's student. It has both the name and the address, since a form may verify only the address.
func (c columns) who(row sheetRow) string {
	var cells [roleOther + 1]string
	for i, cell := range row.cells[:min(len(row.cells), len(c))] {
		// A form that doesn't ask its users to sign in has the address "anonymous".
		if cells[c[i]] == "" && !isResultCell(cell) && (c[i] != roleMail || strings.Contains(cell, "@")) {
			cells[c[i]] = cell
		}
	}
	// Next to a column for one part of the name, "Name" or "Nombre" is the other part.
	name, first, last := cells[roleName], cells[roleFirstName], cells[roleLastName]
	if name == "" || !strings.Contains(name, first) || !strings.Contains(name, last) {
		name = strings.TrimSpace(cmp.Or(first, name) + " " + cmp.Or(last, name))
	}
	if name != "" && cells[roleMail] != "" {
		return clean(name, nameLengthMax/2) + " <" + cells[roleMail] + ">"
	}
	return cmp.Or(name, cells[roleMail], cells[roleID])
}
