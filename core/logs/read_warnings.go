package logs

import (
	"bytes"
	"cmp"
	"maps"
	"slices"
	"strings"

	"glassraft/core/internal/english"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// template is the pattern of warnings that differ only in numbers, ids, addresses, paths and quoted text.
type template struct {
	key      string // identifies the template by its severity and constant words
	severity severity
	message  []string // the words of the message, with wildcard for those that differ
	cause    []string // the words of the "error" field, also with wildcards
}

// severity ranks lines, the worst first.
type severity uint8

const (
	severityFatal severity = iota
	severityError
	severityWarning
	severityInfo    // an info line that indicates a problem; see fact.Classify
	severityUnknown // the line has no level
	severityTrace   // a line of a stack trace
)

// wildcard stands for a word that differs from line to line.
const wildcard = "..."

// templateCount counts the lines that match a template.
type templateCount struct {
	template

	count     int
	positions []position // the positions of the first positionsMax matching lines
}

// clone returns a copy that can be generalised by itself.
func (t *template) clone() template {
	return template{t.key, t.severity, slices.Clone(t.message), slices.Clone(t.cause)}
}

// add counts further lines with the same key.
func (t *templateCount) add(lines *template, count int, places []position) {
	generalise(t.message, lines.message)
	generalise(t.cause, lines.cause)
	t.count += count
	t.positions = append(t.positions, places[:min(len(places), positionsMax-len(t.positions))]...)
}

// position is the place of a line: the index of its file, and its number in the order of writing.
type position struct{ file, line int }

// origin is the file and the stream of a line. A line without a record belongs to no stream.
type origin struct{ file, stream int }

const noStream = -1

type countKey struct {
	origin

	template string
}

// warningStore groups the warnings of all logs by template, in bounded memory.
type warningStore struct {
	templates []*template // the templates that facts refer to; fact.Fact.Template is the index plus 1
	numbers   map[string]uint16
	counts    map[countKey]*templateCount // the counts of lines that no known cause can explain
	dropped   map[origin]int              // the number of lines whose entries were evicted from counts
	kinds     [fact.KindCount]bool        // the kinds of facts that occur among the counted lines

	key            []byte // the template key of the current line; see setCurrent
	message, cause [][]byte
}

// Limits for templates. Real logs have a few dozen kinds of warnings.
const (
	templatesMax      = 2000
	templateCountsMax = 4000
	wordsMax          = 40
	wordBytesMax      = 80
	positionsMax      = 12 // the page shows at most this many lines for a claim
)

// noteWarning classifies a record, and stores it if it may be a sign of trouble. It may turn f into a
// secondary fact.
func (r *logSet) noteWarning(rec *record.Record, f *fact.Fact, from origin) {
	verdict, ofEtcd := fact.MatchSign(rec, f, fact.Classify(rec, f))
	file := &r.files[from.file]
	if !file.fromEtcd && (ofEtcd || rec.FromEtcd() || isEtcdMessage(rec, f)) {
		file.fromEtcd, file.source = true, rec.Source()
	}
	if verdict == fact.Harmless || rec.Foreign && f.Kind == fact.None {
		return
	}
	if rec.Level == 0 && f.Kind == fact.KnownSign && f.EndsProcess() { // The journal has lost the level.
		f.Kind, f.Text = fact.FatalError, f.Quote
	}
	file.hasWarnings = true
	file.fromEtcd = file.fromEtcd || ofEtcd || verdict == fact.NeedsExplanation || rec.FromEtcd()
	m := &r.warnings
	w := m.setCurrent(rec)
	if verdict == fact.NeedsExplanation {
		if f.Template = m.templateNumber(w); f.Template > 0 {
			return
		}
	}
	if f.Sign == 0 {
		m.countUnexplained(w, from, rec.Line)
		m.kinds[f.Kind] = true
	}
}

// isEtcdMessage reports whether a message is known from etcd or raft, and is too special for other programs to write.
func isEtcdMessage(rec *record.Record, f *fact.Fact) bool {
	switch f.Kind {
	case fact.None, fact.Named, fact.ElectionTimeout, fact.FatalError:
		return false
	case fact.Routine: // These include the journal's own lines.
		return len(rec.Message) > len("Starting etcd...") && rec.Message[0] != '-'
	}
	return !f.Kind.IsSecondary()
}

// setCurrent splits a record into words, makes it the current line, and returns its severity.
func (ws *warningStore) setCurrent(rec *record.Record) severity {
	w := recordSeverity(rec)
	ws.message, ws.cause = ws.message[:0], ws.cause[:0]
	if w != severityTrace {
		ws.message, ws.cause = splitWords(ws.message, rec.Message), splitWords(ws.cause, rec.ErrorText())
	}
	ws.key = append(ws.key[:0], byte(w))
	for _, words := range [][][]byte{ws.message, ws.cause} {
		for _, word := range words {
			if len(word) <= wordBytesMax && !bytes.ContainsAny(word, `0123456789/"`) {
				ws.key = append(ws.key, word...)
			}
			ws.key = append(ws.key, ' ')
		}
		ws.key = append(ws.key, '\n')
	}
	return w
}

func recordSeverity(rec *record.Record) severity {
	switch {
	case rec.Fatal():
		return severityFatal
	case rec.Level == 'E':
		return severityError
	case rec.Level == 'W':
		return severityWarning
	case rec.BelowWarning():
		return severityInfo
	case rec.InStackTrace():
		return severityTrace
	}
	return severityUnknown
}

// splitWords splits a text into words and appends them to words. Quoted text counts as one word, and so
// does everything after the first wordsMax words.
func splitWords(words [][]byte, text []byte) [][]byte {
	for text = bytes.TrimSpace(text); len(text) > 0; text = bytes.TrimSpace(text) {
		end, quoted := 0, false
		for ; end < len(text) && (quoted || len(words) == wordsMax || !isBlank(text[end])); end++ {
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

func isBlank(c byte) bool { return c == ' ' || c == '\t' || c == '\n' }

// currentTemplate returns the template of the current line.
func (ws *warningStore) currentTemplate(w severity) template {
	keep := func(words [][]byte) (kept []string) {
		for _, word := range words {
			kept = append(kept, english.ClipMiddle(string(word), wordBytesMax))
		}
		return kept
	}
	return template{string(ws.key), w, keep(ws.message), keep(ws.cause)}
}

// generalise replaces each of a template's words with wildcard if another line has a different word in that
// position.
func generalise[Word string | []byte](words []string, other []Word) {
	for i, word := range words {
		if word != wildcard && word != string(other[i]) && word != english.ClipMiddle(string(other[i]), wordBytesMax) {
			words[i] = wildcard
		}
	}
}

// templateNumber returns the number of the current line's template, or 0 if there is no room for another
// template.
func (ws *warningStore) templateNumber(w severity) uint16 {
	if n := ws.numbers[string(ws.key)]; n > 0 {
		generalise(ws.templates[n-1].message, ws.message)
		generalise(ws.templates[n-1].cause, ws.cause)
		return n
	}
	if len(ws.templates) == templatesMax {
		return 0
	}
	if ws.numbers == nil {
		ws.numbers = map[string]uint16{}
	}
	first := ws.currentTemplate(w)
	ws.templates = append(ws.templates, &first)
	ws.numbers[first.key] = uint16(len(ws.templates))
	return uint16(len(ws.templates))
}

// countUnexplained counts the current line as unexplained.
func (ws *warningStore) countUnexplained(w severity, from origin, line int) {
	t := ws.counts[countKey{from, string(ws.key)}]
	if t == nil {
		ws.evict()
		t = &templateCount{template: ws.currentTemplate(w)}
		ws.counts[countKey{from, t.key}] = t
	}
	generalise(t.message, ws.message)
	generalise(t.cause, ws.cause)
	if t.count++; len(t.positions) < positionsMax {
		t.positions = append(t.positions, position{from.file, line})
	}
}

// evict drops the less important half of the counts if there are too many, so that a flood of different
// lines cannot hide a frequent or fatal one that comes later.
func (ws *warningStore) evict() {
	if ws.counts == nil {
		ws.counts, ws.dropped = map[countKey]*templateCount{}, map[origin]int{}
	}
	if len(ws.counts) < templateCountsMax {
		return
	}
	for _, key := range ws.sorted()[templateCountsMax/2:] {
		ws.dropped[key.origin] += ws.counts[key].count
		delete(ws.counts, key)
	}
}

// sorted returns the keys of the counts, the most important first.
func (ws *warningStore) sorted() []countKey {
	return slices.SortedFunc(maps.Keys(ws.counts), func(a, b countKey) int { return ws.counts[a].compare(ws.counts[b]) })
}

// compare orders templates by importance: fatal errors first, then warnings and errors, then the rest.
// Within each group, more frequent templates come first.
func (t *templateCount) compare(o *templateCount) int {
	rank := func(w severity) severity {
		if w == severityError {
			return severityWarning
		}
		return w
	}
	a, b := t.positions[0], o.positions[0]
	if order := cmp.Or(cmp.Compare(rank(t.severity), rank(o.severity)), cmp.Compare(o.count, t.count), cmp.Compare(t.severity, o.severity)); order != 0 {
		return order
	}
	return cmp.Or(cmp.Compare(a.file, b.file), cmp.Compare(a.line, b.line), strings.Compare(t.key, o.key))
}
