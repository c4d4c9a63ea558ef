package grade

import (
	"fmt"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
)

// numberFormat says how a workbook shows a number. It holds the parts of a code such as 0.0% or dd.mm.yyyy.
type numberFormat []string

// builtInFormats are those that a workbook names only by their number. Where the reader's country decides, they have the order of ISO 8601.
var builtInFormats = map[string]string{
	"1": "0", "2": "0.00", "3": "0", "4": "0.00", "9": "0%", "10": "0.00%",
	"14": "yyyy-mm-dd", "15": "d-mmm-yy", "16": "d-mmm", "17": "mmm-yy", "22": "yyyy-mm-dd h:mm", "31": "yyyy-mm-dd", "57": "yyyy-mm", "58": "mm-dd",
	"18": "h:mm AM/PM", "19": "h:mm:ss AM/PM", "20": "h:mm", "21": "h:mm:ss", "45": "mm:ss",
}

// dateLayouts translates the parts of a date for package time.
var dateLayouts = map[string]string{
	"yyyy": "2006", "yy": "06", "mmmm": "January", "mmm": "Jan", "mm": "01", "m": "1", "dddd": "Monday", "ddd": "Mon", "dd": "02", "d": "2",
	"hh": "15", "h": "15", "ss": "05", "s": "5", "am/pm": "PM",
}

var (
	formatPart = regexp.MustCompile(`"[^"]*"|[\\_*].|\[.*?\]|(?i:am/pm|y+|m+|d+|h+|s+)|[#0?]+(,[#0?]+)*(\.[#0?]*)?|.`)
	// literalPart captures the text of a part that shows one: in quotes, escaped, a currency, or a sign that needs no quotes.
	literalPart = regexp.MustCompile(`^(?:"(.*)"|\\(.)|\[\$([^-\]]*).*|([ $()%+-]|[^[:ascii:]])|[_*].|\[[A-Z]\w\w+\])$`)
)

// parseNumberFormat returns the first section of a code. The others are for negative numbers, zero and text.
func parseNumberFormat(code string) numberFormat {
	const partsMax = 40
	section, _, _ := strings.Cut(code, ";")
	return formatPart.FindAllString(section[:min(len(section), 255)], partsMax)
}

// show returns a value as a spreadsheet program shows it, but without separators between thousands, which would spoil an id. If the format has
// a part that it doesn't know, it returns the plain number. Dates count the days since epoch.
func (f numberFormat) show(value string, epoch time.Time) string {
	n, err := strconv.ParseFloat(value, 64)
	if err != nil || !(math.Abs(n) < 1<<53) {
		return value
	}
	const daysMax = 3_000_000 // after the year 9999
	isOfDate := func(part string) bool { return dateLayouts[strings.ToLower(part)] != "" }
	isUnknown := func(part string) bool {
		return !isOfDate(part) && !literalPart.MatchString(part) && !strings.Contains(":/.,", part)
	}
	isInRange := n >= 0 && n < daysMax
	if slices.ContainsFunc(f, isOfDate) && !slices.ContainsFunc(f, isUnknown) && isInRange {
		days, fraction := math.Modf(n)
		seconds := int(math.Round(fraction * 24 * 60 * 60))
		return f.showDate(time.Date(epoch.Year(), epoch.Month(), epoch.Day()+int(days), 0, 0, seconds, 0, time.UTC))
	}
	text, numbers := "", 0
	for _, part := range f {
		literal, isLiteral := literalOf(part)
		if !isLiteral {
			literal, numbers = f.showDigits(math.Abs(n), part), numbers+1
		}
		text += literal
	}
	switch {
	case numbers != 1 || !strings.ContainsAny(text, "0123456789"):
		return strconv.FormatFloat(withoutNoise(n), 'f', -1, 64)
	case n < 0:
		return "-" + text
	}
	return text
}

func literalOf(part string) (text string, isLiteral bool) {
	if match := literalPart.FindStringSubmatch(part); match != nil {
		return strings.Join(match[1:], ""), true
	}
	return part, false
}

// showDigits returns a number in a pattern such as #,##0.0#, or "" for any other part.
func (f numberFormat) showDigits(n float64, pattern string) string {
	if strings.IndexAny(pattern, "#0?") != 0 {
		return ""
	}
	if slices.Contains(f, "%") {
		n *= 100
	}
	before, after, _ := strings.Cut(pattern, ".")
	scale := math.Pow10(min(len(after), 15))
	rounded := math.Round(withoutNoise(n*scale)) / scale // Unlike strconv, a spreadsheet rounds 8.25 up.
	whole, decimals, _ := strings.Cut(strconv.FormatFloat(withoutNoise(rounded), 'f', -1, 64), ".")
	decimals += strings.Repeat("0", max(strings.Count(after, "0")-len(decimals), 0))
	return strings.TrimSuffix(fmt.Sprintf("%0*s.%s", strings.Count(before, "0"), whole, decimals), ".")
}

func (f numberFormat) showDate(t time.Time) (text string) {
	hasHalfDays := slices.ContainsFunc(f, func(part string) bool { return strings.EqualFold(part, "am/pm") })
	followsHour := false
	for i, part := range f {
		layout := dateLayouts[strings.ToLower(part)]
		isMonth, precedesColon := layout == "01" || layout == "1", i+1 < len(f) && f[i+1] == ":"
		switch {
		case layout == "":
			literal, _ := literalOf(part)
			text += literal
			continue
		case isMonth && (followsHour || precedesColon): // The same letter stands for minutes.
			layout = "04"
		case layout == "15" && hasHalfDays:
			layout = "3"
		}
		text, followsHour = text+t.Format(layout), layout == "15" || layout == "3"
	}
	return text
}

// withoutNoise rounds a fraction to the 15 digits that a spreadsheet shows. A workbook stores 8.2 as 8.1999999999999993.
func withoutNoise(n float64) float64 {
	if n != math.Trunc(n) {
		n, _ = strconv.ParseFloat(strconv.FormatFloat(n, 'g', 15, 64), 64)
	}
	return n
}
