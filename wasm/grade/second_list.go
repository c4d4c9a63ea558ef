package grade

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
)

type sideBySideError struct{ error }

// secondList detects two lists of students side by side. It returns a column of the right-hand list, or -1.
func (c *columns) secondList() int {
	names := c.where(func(_ int, r role) bool { return r.isName() })
	first := max(slices.IndexFunc(c.roles, role.identifies), slices.IndexFunc(c.roles, role.isName))
	ids := slices.Concat(c.similarIDs(slices.Index(c.roles, roleID)), c.similarIDs(slices.Index(c.roles, roleMail)))
	isName := func(cell string) bool {
		isMark := len(cell) <= 2 && cell == strings.ToUpper(cell) // such as B+, or EX for excused
		return looksLikeName(cell) && !looksLikeLogin(cell) && !isMark
	}
	isApart := false // An empty column lies in between.
	for i := first + 1; first >= 0 && i < len(c.roles); i++ {
		isApart = isApart || c.heading(i-1) == "" && len(c.withValue(i-1).rows) == 0
		isNamePart := c.roles[i].isName() && slices.Index(c.roles, c.roles[i]) == i
		mayBeStudents := i > first+1 && (isApart || !isNamePart && !isAboutOthers(c.heading(i)))
		hasIDs := slices.ContainsFunc(ids, func(id int) bool { return id >= i-2 && id <= i+2 })
		hasNames := mayBeStudents && c.withValue(i).mostly(i, isName) && c.hasOtherPeople(first, i)
		hasOtherIDs := hasNames && hasIDs || len(names) == 0 && slices.Contains(ids, i)
		isRepeated := slices.ContainsFunc(append(names, first), func(earlier int) bool { return c.repeats(earlier, i) })
		if hasOtherIDs || isRepeated || c.haveFullNames(first, i) {
			return i
		}
	}
	return -1
}

// haveFullNames reports whether two columns could both be lists of students, and hold the full names of different
// people.
func (c *columns) haveFullNames(first, second int) bool {
	hasOnlyGuessedNames := roleOf(c.heading(first)) == roleNone && !c.has(func(r role) bool { return r == roleID || r == roleMail })
	mayBeStudents := !isAboutOthers(c.heading(second)) && c.count(second, isAboutOthers) == 0 && c.mostly(second, looksLikeName)
	areAlike := c.roles[first] == c.roles[second] || hasOnlyGuessedNames && mayBeStudents
	rows := c.withValue(second).rows
	others := slices.DeleteFunc(slices.Clone(rows), func(row sheetRow) bool {
		return !areAlike || !areTwoPeople(row.cell(first), row.cell(second), roleOf(c.heading(second)) == roleName)
	})
	return 2*len(others) > len(rows) && c.hasOtherPeople(first, second)
}

// areTwoPeople reports whether two cells are full names in the same writing system, with no word in common.
func areTwoPeople(a, b string, areHeadedAsFull bool) bool {
	isFull := func(name string) bool {
		mayBeShortName := len([]rune(name)) == 2 && strings.ContainsFunc(name, isEastAsian) && areHeadedAsFull
		return looksLikeName(name) && (mayBeShortName || !isPartOfName(name))
	}
	differIn := func(script *unicode.RangeTable) bool {
		return unicode.Is(script, []rune(a)[0]) != unicode.Is(script, []rune(b)[0])
	}
	areComparable := isFull(a) && isFull(b) && !differIn(unicode.Latin) && !differIn(unicode.Han)
	return areComparable && !slices.ContainsFunc(words(a), func(word string) bool { return slices.Contains(words(b), word) })
}

// similarIDs returns the columns to the right of column first that hold different IDs or email addresses in the same
// format.
func (c *columns) similarIDs(first int) []int {
	if first < 0 {
		return nil
	}
	shape := func(id string) string { return digit.ReplaceAllString(nonDigits.ReplaceAllString(id, "a"), "0") }
	isListed, isUsual := map[string]bool{}, map[string]bool{}
	for _, row := range c.rows {
		isListed[row.cell(first)], isUsual[shape(row.cell(first))] = true, true
	}
	return c.where(func(i int, r role) bool {
		mayIdentify := i > first+1 && !isAboutOthers(c.heading(i))
		return mayIdentify && c.withValue(i).mostly(i, func(cell string) bool {
			isID := r == c.roles[first] || c.roles[first] == roleID && looksLikeLogin(cell)
			return isID && !isListed[cell] && isUsual[shape(cell)]
		}) && c.hasOtherPeople(first, i)
	})
}

var digit, nonDigits = regexp.MustCompile(`\d`), regexp.MustCompile(`[^\d@]+`)

// withValue returns the rows that have a value in a column.
func (c *columns) withValue(i int) *columns {
	return &columns{rows: slices.DeleteFunc(slices.Clone(c.rows), func(row sheetRow) bool { return isPlaceholder(row.cell(i)) })}
}

// repeats reports whether column second has the same header as column first, or an equivalent one, but lists other
// students.
func (c *columns) repeats(first, second int) bool {
	isSame := func(offset int) bool {
		return c.heading(first+offset) != "" && strings.EqualFold(c.heading(first+offset), c.heading(second+offset))
	}
	next := func(i int) string { return remark.ReplaceAllString(c.heading(i+1), "") }
	haveOwnGrades := next(first) != "" && next(first) == next(second) && !roleOf(next(first)).identifies() // "HW (Mon)" and "HW (Thu)"
	isSynonym := c.roles[first] == c.roles[second] && (isSame(-1) || isSame(1) || haveOwnGrades)
	return second > first+1 && (isSame(0) || isSynonym) && c.hasOtherPeople(first, second)
}

// hasOtherPeople reports whether most cells in column second differ from column first and from each other. That
// excludes a column of tutors, whose names repeat.
func (c *columns) hasOtherPeople(first, second int) bool {
	rows := c.withValue(second).rows
	others := map[string]bool{}
	for _, row := range rows {
		if sortedWords(row.cell(first)) != sortedWords(row.cell(second)) {
			others[row.cell(second)] = true
		}
	}
	return 2*len(others) > len(rows)
}
