package grade

import (
	"cmp"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
)

// numberFormat says what kind of number a cell of a workbook holds. The zero value is for a plain number.
type numberFormat struct {
	isPercentage, isDate, isDuration bool
	idParts                          []string // the placeholders and literals of an ID format such as "S"00-0000
}

const (
	paddedID   = `(?:"[\pL\d#(][^"]*"|\\[\d#]|\\?[\pL(][\\ -]*)*#*0(?:(?:"[^"]*"|\\.|[ ()-])*[#0])+(?:"-?\pL"|\\[\pL-])*`
	prefixedID = `(?:"[\pL\d][^" ]*"|\\[\pL\d-]|\pL)+#*[#0]`
)

var (
	builtInDate = regexp.MustCompile(`^(1[4-9]|2[0-27-9]|3[0-6]|4[57]|5[0-8]|7[1-8]|8[01])$`)
	// decoration matches the parts of a format code that don't affect the kind of number: literals, padding, colours,
	// locales and everything after the first semicolon.
	decoration = regexp.MustCompile(`"[^"]*"|[\\_*].|\[([^hms]|ma).*?\]|general|standard|;.*`)
	// idCode matches a format code for IDs: one that pads with zeros and has no unit, or that adds a prefix to an
	// integer.
	idCode = regexp.MustCompile(`^(?:\[.*?\]|_.)*(?:(` + paddedID + `)(?:[.;_]|$)|(` + prefixedID + `)(?:[;_]|$))`)
	idPart = regexp.MustCompile(`"[^"]*"|\\?.`)
)

// parseNumberFormat parses an .xlsx number format, given its numFmtId and its code, such as 0.0%. Built-in formats have
// no code.
func parseNumberFormat(id, code string) (f numberFormat) {
	builtIn := map[string]string{"9": "%", "10": "%", "67": "%", "68": "%", "46": "[h]", "79": "[h]"}
	code = cmp.Or(code[:min(len(code), 255)], builtIn[id])
	bare := decoration.ReplaceAllString(strings.ToLower(code), "")
	f.isPercentage = strings.Contains(bare, "%")
	f.isDate = strings.ContainsAny(bare, "ymdhs") || code == "" && builtInDate.MatchString(id)
	f.isDuration = strings.Contains(bare, "[")
	if match := idCode.FindStringSubmatch(code); match != nil {
		f.idParts = idPart.FindAllString(match[1]+match[2], -1)
	}
	return f
}

// text returns a stored number with all its digits, even those that the format hides. Dates count the days since epoch.
func (f numberFormat) text(value string, epoch time.Time) string {
	const daysMin, daysMax = 61, 2_957_000 // Programs disagree about dates before March 1900, and have none after 9999.
	n, err := strconv.ParseFloat(value, 64)
	ms := int64(math.Round(n * 24 * 60 * 60 * 1000))
	isTime := f.isDate && n >= 0 && n < daysMax
	switch {
	case err != nil || !(math.Abs(n) < 1<<53):
		return value
	case isTime && (f.isDuration || n < 1):
		return fmt.Sprintf("%02d:%s", ms/hourMs, addMs(epoch, ms).Format("04:05.999"))
	case isTime && n >= daysMin:
		return strings.TrimSuffix(addMs(epoch, ms).Format("2006-01-02 15:04:05.999"), " 00:00:00")
	case f.isPercentage:
		return formatNumber(100*n) + "%"
	case n >= 0 && n == math.Trunc(n):
		return f.padID(formatNumber(math.Abs(n)))
	}
	return formatNumber(n)
}

// padID fills the placeholders in idParts with digits, from the right. The leftmost takes all remaining digits.
func (f numberFormat) padID(digits string) (id string) {
	first := slices.IndexFunc(f.idParts, func(part string) bool { return part == "0" || part == "#" })
	for i, part := range slices.Backward(f.idParts) {
		switch {
		case digits == "" && part == "#":
			part = ""
		case i == first:
			part, digits = cmp.Or(digits, "0"), ""
		case digits != "" && (part == "0" || part == "#"):
			part, digits = digits[len(digits)-1:], digits[:len(digits)-1]
		}
		id = strings.Trim(part, `"\`) + id
	}
	return digits + id
}

// formatNumber rounds a fraction to the 15 significant digits of a spreadsheet, which stores 8.2 as 8.1999999999999993.
func formatNumber(n float64) string {
	if n != math.Trunc(n) {
		n, _ = strconv.ParseFloat(strconv.FormatFloat(n, 'g', 15, 64), 64)
	}
	return strconv.FormatFloat(n, 'f', -1, 64)
}

const hourMs = 3_600_000

// addMs adds milliseconds to a midnight. A time.Duration holds only 292 years.
func addMs(day time.Time, ms int64) time.Time {
	return time.Date(day.Year(), day.Month(), day.Day(), int(ms/hourMs), 0, int(ms%hourMs/1000), int(ms%1000)*1e6, time.UTC)
}
