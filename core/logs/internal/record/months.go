package record

import (
	"bytes"
	"strconv"
	"strings"
	"time"
)

// monthNames are the abbreviations that the journal writes, which follow the locale of whoever runs journalctl: English,
// German, Dutch, the Romance and Scandinavian languages, Polish, Czech, Hungarian, Finnish, Turkish, Russian, Ukrainian and
// Chinese.
var monthNames = [...]string{
	time.January:   "jan jän janv ene gen ian sty led tammi oca янв січ 一月",
	time.February:  "feb févr fév fev febr lut úno helmi şub фев февр лют 二月",
	time.March:     "mar mär mrz märz mars mrt bře márc maalis мар март бер 三月",
	time.April:     "apr avr avril abr kwi dub ápr huhti nis апр кві 四月",
	time.May:       "may mai mag mei maj kvě máj touko мая май тра 五月",
	time.June:      "jun juin juni giu iun cze čen jún kesä haz июн июня чер 六月",
	time.July:      "jul juil juli lug iul lip čec júl heinä tem июл июля лип 七月",
	time.August:    "aug août ago sie srp elo ağu авг сер 八月",
	time.September: "sep sept set wrz zář szept syys eyl сен сент вер 九月",
	time.October:   "oct okt ott out paź říj loka eki окт жов 十月",
	time.November:  "nov lis marras kas ноя нояб лис 十一月",
	time.December:  "dec dez déc dic des gru pro joulu ara дек гру 十二月",
}

const monthBytesMax = 10

var monthsByName = func() map[string]time.Month {
	all := map[string]time.Month{}
	for month := time.January; month <= time.December; month++ {
		number := strconv.Itoa(int(month))
		for _, name := range append(strings.Fields(monthNames[month]), number+"月", number+"월") {
			letters := []rune(name)
			all[name], all[strings.ToUpper(string(letters[:1]))+string(letters[1:])] = month, month
		}
	}
	return all
}()

// parseSyslogTime parses Jan _2 15:04:05, the journal's short form, in any of the languages of monthNames.
func parseSyslogTime(b []byte) (at timestamp, n int) {
	if len(b) < len("Jan 2 15:04:05") {
		return timestamp{}, 0
	}
	if b[0] == ' ' && b[1] >= '1' && b[1] <= '9' { // A numeric month, as in Chinese, is padded with a space.
		n++
	}
	end := bytes.IndexByte(b[n:n+monthBytesMax+1], ' ')
	if end < 0 {
		return timestamp{}, 0
	}
	name := b[n : n+end]
	for n += end; n < len(b) && n < 2*monthBytesMax && b[n] == ' '; {
		n++
	}
	day, ok := parseDigits(b[n:], 2)
	if n += 2; !ok {
		n--
		day, ok = parseDigits(b[n-1:], 1)
	}
	if !ok || day < 1 || day > 31 || n == len(b) || b[n] != ' ' {
		return timestamp{}, 0
	}
	clock, coarse, length := parseClock(b[n+1:])
	month := monthsByName[string(bytes.TrimSuffix(name, []byte(".")))]
	if length == 0 || month == 0 {
		return timestamp{}, 0
	}
	return timestamp{at: Date(NoYear, month, day, clock), coarse: coarse, noYear: true}, n + 1 + length
}
