package grade

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
)

const (
	amount     = `(\d+(?:[.,]\d+)*)`
	pointsUnit = `(?:pts?|points?|marks?|punkte|puntos|分|点)`
)

var (
	// number matches 7, -2.5, 1,000.00 and 1.000,00.
	number = regexp.MustCompile(`^-?([.,]\d+|\d+([.,]\d+)?|[1-9]\d{0,2}((,\d{3})+(\.\d+)?|(\.\d{3})+(,\d+)?))$`)
	// thousand matches an ambiguous number such as 1,000, whose separator may or may not be the decimal sign.
	thousand = regexp.MustCompile(`^-?[1-9]\d{0,2}[.,]\d{3}$`)
	fraction = regexp.MustCompile(`^\d+([.,])\d\d?$`)

	// pointsInHeading matches "[Total Pts: 10 Score]", "<Numeric MaxPoints:10>", "(max. 10)", "(out of 10)", "(10 points)" and "(/10)". It doesn't
	// match a number that may mean something else: "[Total Pts: 10 Percentage]", "(max 3 attempts)", "Quiz 3 out of 5" or "Homework 3 / 2026".
	pointsInHeading = regexp.MustCompile(`(?i)(?:pts|points):(?: up to)? ?` + amount + `(?: score| \w+:|, | ?[)\]>;|]|$)` +
		`|(?:[(\[（,] ?(?:max\.?:?|out of)|\(/) ?` + amount + ` ?` + pointsUnit + `?(?:[)\]）]|$)` +
		`|[(\[（]` + amount + ` ?` + pointsUnit + `[)\]）]`)
)

// parseNumber parses a cell, and reports whether it is a number. decimalSign resolves ambiguous cases such as 1,000.
func parseNumber(text, decimalSign string) (float64, bool) {
	if !number.MatchString(text) {
		return 0, false
	}
	whole, decimals := text, ""
	if last := strings.LastIndexAny(text, ".,"); last >= 0 {
		sign := text[last : last+1]
		separatesThousands := strings.Count(text, sign) > 1 || thousand.MatchString(text) && sign != decimalSign
		if !separatesThousands {
			whole, decimals = text[:last], "."+text[last+1:]
		}
	}
	value, err := strconv.ParseFloat(strings.NewReplacer(".", "", ",", "").Replace(whole)+decimals, 64)
	if err != nil {
		return 0, false
	}
	return value, true
}

func formatPoints(points float64) string { return strconv.FormatFloat(points, 'f', -1, 32) }

// findDecimalSign returns the decimal sign that most of a sheet's numbers use, or "".
func findDecimalSign(rows sheet) string {
	counts := map[string]int{}
	for _, row := range rows[:min(len(rows), 1000)] {
		for _, cell := range row.cells {
			if match := fraction.FindStringSubmatch(cell); match != nil {
				counts[match[1]]++
			}
		}
	}
	switch {
	case counts[","] > counts["."]:
		return ","
	case counts["."] > 0:
		return "."
	}
	return ""
}

// statedPoints returns a column's maximum points according to the class list. They can be in a row such as "Points
// Possible", in the column's header, or in the next column, if that has a header such as "Maximum Grade".
func (k *classList) statedPoints(column int) (points float64, isStated bool) {
	if points, is := parseNumber(k.pointsRow.cell(column), k.decimalSign); is {
		return points, true
	}
	if match := pointsInHeading.FindStringSubmatch(k.heading(column)); match != nil {
		if text := strings.Join(match[1:], ""); !year.MatchString(text) {
			return parseNumber(text, k.decimalSign)
		}
	}
	maximum := k.rows[0].cell(column + 1)
	differs := func(row sheetRow) bool { return row.cell(column+1) != maximum }
	if !isMaximumOf(k.heading(column+1), k.heading(column)) || slices.ContainsFunc(k.rows, differs) {
		return 0, false
	}
	return parseNumber(maximum, k.decimalSign)
}

// isMaximumOf reports whether heading, such as "HW1 max points", labels the maximum for the column whose header is
// other. It must not mention anything else, such as another assignment.
func isMaximumOf(heading, other string) bool {
	saysSo := func(word string) bool {
		return word == "max" || strings.HasPrefix(word, "maxim") || slices.Contains(maximumWords, word)
	}
	allowed := slices.Concat(words(other), pointsWords)
	isForeign := func(word string) bool { return !saysSo(word) && !slices.Contains(allowed, word) }
	return slices.ContainsFunc(words(heading), saysSo) && !slices.ContainsFunc(words(heading), isForeign)
}
