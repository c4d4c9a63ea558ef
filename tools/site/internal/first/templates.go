package first

import (
	"encoding/json"
	"slices"
)

// Templates holds texts of which many differ only in their numbers. It stores the rest once.
type Templates struct {
	Templates [][]string `json:"templates"` // for each template, the parts of the text around the numbers that vary
	Fillings  []Filling  `json:"fillings"`  // one for each text
}

// Filling holds the numbers that make a text of a template.
type Filling struct {
	Template int           `json:"template"`
	Numbers  []json.Number `json:"numbers"`
}

func newTemplates(texts []string) Templates {
	t := Templates{Fillings: make([]Filling, len(texts))}
	numbers := make([][]string, len(texts))
	var users [][]int // for each template, the indexes of its texts
	for i, text := range texts {
		var parts []string
		parts, numbers[i] = splitAtNumbers(text)
		template := slices.IndexFunc(t.Templates, func(other []string) bool { return slices.Equal(other, parts) })
		if template < 0 {
			template, t.Templates, users = len(t.Templates), append(t.Templates, parts), append(users, nil)
		}
		users[template] = append(users[template], i)
		t.Fillings[i] = Filling{Template: template, Numbers: []json.Number{}}
	}
	for template, parts := range t.Templates {
		merged := []string{parts[0]}
		for place, number := range numbers[users[template][0]] {
			varies := slices.ContainsFunc(users[template], func(i int) bool { return numbers[i][place] != number })
			if !varies {
				merged[len(merged)-1] += number + parts[place+1]
				continue
			}
			merged = append(merged, parts[place+1])
			for _, i := range users[template] {
				t.Fillings[i].Numbers = append(t.Fillings[i].Numbers, json.Number(numbers[i][place]))
			}
		}
		t.Templates[template] = merged
	}
	return t
}

// splitAtNumbers returns the numbers in a text, and the parts before, between and after them. A regular expression would double
// the time for drawing the screens.
func splitAtNumbers(text string) (parts, numbers []string) {
	partStart := 0
	for i := 0; i < len(text); {
		end := numberEnd(text, i)
		if end == i {
			i++
			continue
		}
		parts, numbers = append(parts, text[partStart:i]), append(numbers, text[i:end])
		partStart, i = end, end
	}
	return append(parts, text[partStart:]), numbers
}

// numberEnd returns the end of the number that begins at start, in a form that JSON allows. It returns start if there is none.
func numberEnd(text string, start int) int {
	isDigit := func(i int) bool { return i < len(text) && '0' <= text[i] && text[i] <= '9' }
	skipDigits := func(i int) int {
		for isDigit(i) {
			i++
		}
		return i
	}
	first := start
	if text[first] == '-' {
		first++
	}
	if !isDigit(first) {
		return start
	}
	end := first + 1
	if text[first] != '0' { // JSON allows no leading zeros.
		end = skipDigits(end)
	}
	if isDigit(end+1) && text[end] == '.' {
		end = skipDigits(end + 1)
	}
	return end
}
