package grade

import (
	"regexp"
	"slices"
	"strings"

	"glassraft/core/say"
)

var errSideBySide = say.Error("it has two lists side by side, so a grade could go to the wrong student; put one list below the other")

// hasSecondList reports whether other students stand to the right of the first ones.
func (c *columns) hasSecondList() bool {
	names := c.where(func(_ int, r role) bool { return r.isName() })
	first := slices.IndexFunc(c.roles, role.identifies)
	if len(names) == 0 {
		return first >= 0 && (c.isRepeated(first) || len(c.similarIDs(first)) > 0)
	}
	ids := slices.Concat(c.similarIDs(slices.Index(c.roles, roleID)), c.similarIDs(slices.Index(c.roles, roleMail)))
	isName := func(cell string) bool {
		isMark := len(cell) <= 2 && cell == strings.ToUpper(cell) // such as B+, or EX for excused
		return looksLikeName(cell) && !looksLikeLogin(cell) && !isMark
	}
	isApart := false // An empty column lies in between.
	for i := names[0] + 2; i < len(c.roles); i++ {
		isApart = isApart || c.heading(i-1) == "" && len(c.withValue(i-1).rows) == 0
		isNamePart := c.roles[i].isName() && slices.Index(c.roles, c.roles[i]) == i
		mayBeStudents := isApart || !isNamePart && !isAboutOthers(c.heading(i))
		hasIDs := slices.ContainsFunc(ids, func(id int) bool { return id >= i-2 && id <= i+2 })
		hasNames := c.withValue(i).mostly(i, isName) && c.namesOthers(names[0], i)
		if mayBeStudents && hasIDs && hasNames {
			return true
		}
	}
	return slices.ContainsFunc(names, c.isRepeated)
}

// similarIDs returns the columns further right whose ids or addresses look like those in the first, but are not among them.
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
		}) && c.namesOthers(first, i)
	})
}

var digit, nonDigits = regexp.MustCompile(`\d`), regexp.MustCompile(`[^\d@]+`)

// withValue returns the rows that have a value in a column.
func (c *columns) withValue(i int) *columns {
	return &columns{rows: slices.DeleteFunc(slices.Clone(c.rows), func(row sheetRow) bool { return isPlaceholder(row.cell(i)) })}
}

// isRepeated reports whether a column's heading comes again, above other students.
func (c *columns) isRepeated(first int) bool {
	for second := first + 2; second < len(c.roles); second++ {
		repeats := func(offset int) bool {
			return c.heading(first+offset) != "" && strings.EqualFold(c.heading(first+offset), c.heading(second+offset))
		}
		isSynonym := c.roles[first] == c.roles[second] && (repeats(-1) || repeats(1))
		if (repeats(0) || isSynonym) && c.namesOthers(first, second) {
			return true
		}
	}
	return false
}

// namesOthers reports whether most cells of the second column differ from the first, and from each other. A tutor's name repeats.
func (c *columns) namesOthers(first, second int) bool {
	rows := c.withValue(second).rows
	others := map[string]bool{}
	for _, row := range rows {
		if sortedWords(row.cell(first)) != sortedWords(row.cell(second)) {
			others[row.cell(second)] = true
		}
	}
	return 2*len(others) > len(rows)
}
