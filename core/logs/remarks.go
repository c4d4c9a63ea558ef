package logs

import (
	"bytes"
	"cmp"
	"maps"
	"slices"
	"strings"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/quote"
	"glassraft/core/logs/internal/record"
)

// remark is what some worrying lines have in common. They differ only in numbers, ids, addresses, paths and quoted text.
type remark struct {
	shape   string // the same for all of them
	weight  weight
	message []string // words; varies stands for those that differ
	cause   []string // the same of the field "error"
}

// weight says how bad a line is, the worst first.
type weight uint8

const (
	weightFatal weight = iota
	weightError
	weightWarning
	weightInfo    // see fact.Judge
	weightUnknown // the line has no level
	weightTrace   // a line of a stack trace
)

// varies stands for a word that differs from line to line.
const varies = "..."

// tally counts lines with the same remark.
type tally struct {
	remark

	count  int
	places []place // of the first lines
}

type place struct{ file, line int }

// origin is where lines come from. A line without a record belongs to no stream.
type origin struct{ file, stream int }

const noStream = -1

type tallyKey struct {
	origin

	shape string
}

// remarks keeps the worrying lines of all logs, in bounded memory.
type remarks struct {
	ofFacts []*remark // fact.Fact.Remark counts from 1
	numbers map[string]uint16
	tallies map[tallyKey]*tally // of lines that are unexplained whatever else happened
	dropped map[origin]int      // rare ones among them, which had to make room
	kinds   [fact.Kinds]bool    // of their facts

	shape          []byte // of the line at hand
	message, cause [][]byte
}

// Limits for remarks. Real logs have a few dozen kinds of warnings.
const (
	remarksMax = 2000
	talliesMax = 4000
	wordsMax   = 40
	wordBytes  = 80
	placesMax  = 12 // as many as the page shows
)

// judge decides whether a record is a sign of trouble, and remembers it if so. It may turn f into an aside.
func (r *Reader) judge(rec *record.Record, f *fact.Fact, from origin) {
	verdict := fact.Judge(rec, f)
	if verdict == fact.Harmless {
		return
	}
	file := &r.files[from.file]
	file.worries = true
	file.etcds = file.etcds || verdict == fact.Depends || rec.FromEtcd()
	m := &r.remarks
	w := m.split(rec)
	if verdict == fact.Depends {
		if f.Remark = m.number(w); f.Remark > 0 {
			return
		}
	}
	m.count(w, from, rec.Line)
	m.kinds[f.Kind] = true
}

// split makes a record the line at hand.
func (m *remarks) split(rec *record.Record) weight {
	w := weightOf(rec)
	m.message, m.cause = m.message[:0], m.cause[:0]
	if w != weightTrace {
		m.message, m.cause = splitWords(m.message, rec.Message), splitWords(m.cause, rec.Cause())
	}
	m.shape = append(m.shape[:0], byte(w))
	for _, words := range [][][]byte{m.message, m.cause} {
		for _, word := range words {
			if len(word) <= wordBytes && !bytes.ContainsAny(word, `0123456789/"`) {
				m.shape = append(m.shape, word...)
			}
			m.shape = append(m.shape, ' ')
		}
		m.shape = append(m.shape, '\n')
	}
	return w
}

func weightOf(rec *record.Record) weight {
	switch {
	case rec.Fatal():
		return weightFatal
	case rec.Level == 'E':
		return weightError
	case rec.Level == 'W':
		return weightWarning
	case rec.Quiet():
		return weightInfo
	case rec.InTrace():
		return weightTrace
	}
	return weightUnknown
}

// splitWords appends the words of a text. Quoted text is one word, and so is all that follows the first wordsMax.
func splitWords(words [][]byte, text []byte) [][]byte {
	for text = bytes.TrimSpace(text); len(text) > 0; text = bytes.TrimSpace(text) {
		end, quoted := 0, false
		for ; end < len(text) && (quoted || len(words) == wordsMax || text[end] != ' ' && text[end] != '\t' && text[end] != '\n'); end++ {
			if text[end] == '\\' && quoted && end+1 < len(text) {
				end++
			} else if text[end] == '"' {
				quoted = !quoted
			}
		}
		words, text = append(words, text[:end]), text[end:]
	}
	return words
}

// remark returns the remark of the line at hand.
func (m *remarks) remark(w weight) remark {
	keep := func(words [][]byte) (kept []string) {
		for _, word := range words {
			kept = append(kept, quote.Clip(string(word), wordBytes))
		}
		return kept
	}
	return remark{string(m.shape), w, keep(m.message), keep(m.cause)}
}

// blur replaces the words that another line of the same shape does not have.
func blur[Word string | []byte](words []string, other []Word) {
	for i, word := range words {
		if word != varies && word != string(other[i]) && word != quote.Clip(string(other[i]), wordBytes) {
			words[i] = varies
		}
	}
}

// number returns the number of the line at hand for a fact, or 0 if there is no room for another remark.
func (m *remarks) number(w weight) uint16 {
	if n := m.numbers[string(m.shape)]; n > 0 {
		blur(m.ofFacts[n-1].message, m.message)
		blur(m.ofFacts[n-1].cause, m.cause)
		return n
	}
	if len(m.ofFacts) == remarksMax {
		return 0
	}
	if m.numbers == nil {
		m.numbers = map[string]uint16{}
	}
	first := m.remark(w)
	m.ofFacts = append(m.ofFacts, &first)
	m.numbers[first.shape] = uint16(len(m.ofFacts))
	return uint16(len(m.ofFacts))
}

// count counts the line at hand as unexplained.
func (m *remarks) count(w weight, from origin, line int) {
	t := m.tallies[tallyKey{from, string(m.shape)}]
	if t == nil {
		m.makeRoom()
		t = &tally{remark: m.remark(w)}
		m.tallies[tallyKey{from, t.shape}] = t
	}
	blur(t.message, m.message)
	blur(t.cause, m.cause)
	if t.count++; len(t.places) < placesMax {
		t.places = append(t.places, place{from.file, line})
	}
}

// makeRoom drops the less important half of the tallies if there are too many, so that a flood of different
// lines cannot hide a frequent or fatal one that comes later.
func (m *remarks) makeRoom() {
	if m.tallies == nil {
		m.tallies, m.dropped = map[tallyKey]*tally{}, map[origin]int{}
	}
	if len(m.tallies) < talliesMax {
		return
	}
	for _, key := range m.sorted()[talliesMax/2:] {
		m.dropped[key.origin] += m.tallies[key].count
		delete(m.tallies, key)
	}
}

// sorted returns the keys of the tallies, the most important first.
func (m *remarks) sorted() []tallyKey {
	return slices.SortedFunc(maps.Keys(m.tallies), func(a, b tallyKey) int { return m.tallies[a].compare(m.tallies[b]) })
}

// compare puts fatal errors first, then warnings and errors, then the rest; among these, the most frequent.
func (t *tally) compare(o *tally) int {
	rank := func(w weight) weight {
		if w == weightError {
			return weightWarning
		}
		return w
	}
	a, b := t.places[0], o.places[0]
	if order := cmp.Or(cmp.Compare(rank(t.weight), rank(o.weight)), cmp.Compare(o.count, t.count), cmp.Compare(t.weight, o.weight)); order != 0 {
		return order
	}
	return cmp.Or(cmp.Compare(a.file, b.file), cmp.Compare(a.line, b.line), strings.Compare(t.shape, o.shape))
}
