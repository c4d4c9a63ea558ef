package panel

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"glassraft/core/say"
	"glassraft/wasm/source/probe"
)

const (
	queryLengthMax   = 100 // in characters; the longest question fits
	answersMax       = 5   // the most questions, and the most rules, to list; later ones match poorly
	matchingLinesMax = 100 // nobody reads more, and the list is drawn again after each key
)

// search returns the questions, rules, functions and lines that match a query, and the number of matching lines that
// were left out. The list is nil if the query has no words. A query such as "raft.go:100" finds that line.
func search(query string) (list []entry, hidden int) {
	words := strings.Fields(strings.ToLower(query))
	if len(words) == 0 {
		return nil, 0
	}
	lines := matchingLines(words)
	shown := min(len(lines), matchingLinesMax)
	return append([]entry{}, slices.Concat(
		matchingFiles(words),
		bestAnswers("Questions", questionEntries(), query),
		bestAnswers("Rules of Figure 2", ruleEntries(), query),
		matchingFunctions(words),
		lineEntries(lines[:shown]),
	)...), len(lines) - shown
}

func containsAll(text string, words []string) bool {
	text = strings.ToLower(text)
	return !slices.ContainsFunc(words, func(word string) bool { return !strings.Contains(text, word) })
}

// matchingFiles returns the matching files if the query is a single file name, with an optional line number.
func matchingFiles(words []string) (list []entry) {
	name, number, _ := strings.Cut(words[0], ":")
	if len(words) > 1 || !strings.HasSuffix(name, ".go") {
		return nil
	}
	for _, file := range filesInOrder() {
		if !strings.HasSuffix("/"+file.Name, "/"+name) {
			continue
		}
		e := entry{key: file.Name, group: "Files", title: file.Name, isCode: true, at: position{file: file}}
		if n, err := strconv.Atoi(number); err == nil && n >= 1 && n <= strings.Count(file.Text, "\n") {
			e.title, e.at = fmt.Sprint(file.Name, ":", n), positionOfLine(file, n)
		}
		list = append(list, e)
	}
	return list
}

// bestAnswers returns the entries that best match the stems of a query's words. Not all words have to match, because a
// user who doesn't know the library tends to type a whole question.
func bestAnswers(group say.Text, list []entry, query string) (best []entry) {
	asked, scores := stems(query), map[string]int{}
	for _, e := range list {
		title, keywords, found := stems(withTranslation(e.title)), stems(e.keywords), 0
		for _, word := range asked {
			first, size := utf8.DecodeRuneInString(word)
			isSingle := isUnspaced(first) && size == len(word) // A lone character may match either half of a bigram.
			matches := func(stem string) bool {
				return strings.HasPrefix(stem, word) || isSingle && strings.HasSuffix(stem, word)
			}
			switch {
			case slices.ContainsFunc(title, matches):
				found++
				scores[e.key] += 3
			case slices.ContainsFunc(keywords, matches):
				found++
				scores[e.key] += 2
			}
		}
		if found > 0 && found >= min(len(asked), 2) {
			e.group = group
			best = append(best, e)
		}
	}
	slices.SortStableFunc(best, func(a, b entry) int { return scores[b.key] - scores[a.key] })
	return best[:min(len(best), answersMax)]
}

// withTranslation returns a text followed by its translation, so that a search finds it in both languages.
func withTranslation(text string) string {
	if shown := say.Shown(text); shown != text {
		return text + " " + shown
	}
	return text
}

// isUnspaced reports whether a character is Chinese or Japanese. Those languages have no spaces between their words.
func isUnspaced(r rune) bool { return r >= 0x3040 && r <= 0x9fff && unicode.IsLetter(r) }

// toBigrams replaces each sequence of Chinese or Japanese characters with its overlapping pairs, which serve as words.
// A lone character is kept.
func toBigrams(text string) string {
	var out []rune
	runes := []rune(" " + text + " ")
	for i, r := range runes {
		switch {
		case !isUnspaced(r):
			out = append(out, r)
		case isUnspaced(runes[i+1]):
			out = append(out, ' ', r, runes[i+1], ' ')
		case !isUnspaced(runes[i-1]):
			out = append(out, ' ', r, ' ')
		}
	}
	return string(out)
}

// fillers are the words of a question that say nothing about its subject.
var fillers = strings.Fields("a an and are at be because by can do does doesn for from how i if in is isn it its make makes not of on only or s t that the this to " +
	"what when where which who why with")

// synonyms maps a stem to the equivalent stem that the questions and rules use.
var synonyms = map[string]string{"reject": "refus", "rejection": "refus", "refusal": "refus", "deny": "refus", "deni": "refus", "reply": "respons", "answer": "respons",
	"respond": "respons", "sent": "send", "written": "writ", "committ": "commit", "old": "earlier", "older": "earlier", "previou": "earlier"}

// stems returns the words of a text without their endings, and without fillers.
func stems(text string) (list []string) {
	separates := func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }
	for word := range strings.FieldsFuncSeq(toBigrams(strings.ToLower(text)), separates) {
		if slices.Contains(fillers, word) {
			continue
		}
		for _, ending := range []string{"ing", "ed", "es", "s", "e"} {
			if stem, has := strings.CutSuffix(word, ending); has && len(stem) >= 3 {
				word = stem
				break
			}
		}
		list = append(list, cmp.Or(synonyms[word], word))
	}
	return list
}

// matchingFunctions returns the functions whose names have all the words. One with exactly that name comes first.
func matchingFunctions(words []string) []entry {
	var exact, others []entry
	for _, file := range filesInOrder() {
		for _, site := range file.Sites {
			if site.Parent != nil || !containsAll(site.Name, words) {
				continue
			}
			e := functionEntry(site, "Functions", site.Place())
			name := strings.Join(words, "")
			if strings.EqualFold(site.ShortName(), name) || strings.EqualFold(site.Name, name) {
				exact = append(exact, e)
			} else {
				others = append(others, e)
			}
		}
	}
	return append(exact, others...)
}

type matchingLine struct {
	file   *probe.File
	number int
	text   string
}

func matchingLines(words []string) (list []matchingLine) {
	for _, file := range filesInOrder() {
		number := 0
		for text := range strings.Lines(file.Text) {
			number++
			if containsAll(text, words) {
				list = append(list, matchingLine{file, number, text})
			}
		}
	}
	return list
}

func lineEntries(lines []matchingLine) (list []entry) {
	for _, l := range lines {
		place := fmt.Sprint(l.file.Name, ":", l.number)
		code := strings.Join(strings.Fields(l.text), " ")
		at := positionOfLine(l.file, l.number)
		list = append(list, entry{key: place, group: "Lines", title: code, isCode: true, place: place, at: at})
	}
	return list
}

// positionOfLine returns the position of the function or statement at a line number. If there is none, as in a comment
// or a type declaration, the position has no site.
func positionOfLine(file *probe.File, number int) position {
	for _, site := range file.Sites {
		if (site.Parent == nil || site.Kind.IsLine()) && site.Line <= number && number <= lastLine(site) {
			return positionOf(site)
		}
	}
	return position{file: file, lineNumber: number}
}
