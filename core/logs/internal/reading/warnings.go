package reading

import (
	"bytes"
	"cmp"
	"maps"
	"slices"
	"strings"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/quote"
	"glassraft/core/logs/internal/record"
	"glassraft/core/say/english"
)

// Template is the pattern of warnings that differ only in numbers, ids, addresses, paths and quoted text.
type Template struct {
	Key      string // identifies the template by its severity and constant words
	Severity severity
	Message  []string // the words of the message, with Wildcard for those that differ
	Cause    []string // the words of the "error" field, also with wildcards
}

// severity ranks lines, the worst first.
type severity uint8

const (
	SeverityFatal severity = iota
	SeverityError
	SeverityWarning
	SeverityInfo    // an info line that indicates a problem; see fact.Classify
	SeverityUnknown // the line has no level
	SeverityTrace   // a line of a stack trace
)

// Wildcard stands for a word that differs from line to line.
const Wildcard = "..."

// TemplateCount counts the lines that match a template.
type TemplateCount struct {
	Template

	Count     int
	Positions []Position // the positions of the first positionsMax matching lines
	LastLine  int        // the Record.Line of the last matching line; 0 if the lines are from several files
}

// Clone returns a deep copy.
func (t *Template) Clone() Template {
	return Template{t.Key, t.Severity, slices.Clone(t.Message), slices.Clone(t.Cause)}
}

// Add counts further lines with the same key.
func (t *TemplateCount) Add(lines *Template, count int, places []Position) {
	generalise(t.Message, lines.Message)
	generalise(t.Cause, lines.Cause)
	t.Count += count
	t.Positions = append(t.Positions, places[:min(len(places), positionsMax-len(t.Positions))]...)
}

// Position identifies a line by its file's index in Logs.Files and by its Record.Line.
type Position struct{ File, Line int }

// Origin is the file and the stream of a line. For a stray line, Stream is NoStream.
type Origin struct{ File, Stream int }

const NoStream = -1

type countKey struct {
	Origin

	template string
}

// warningStore groups the warnings of all logs by template, in bounded memory.
type warningStore struct {
	Templates []*Template // the templates that facts refer to; fact.Fact.Template is the index plus 1
	numbers   map[string]uint16
	Counts    map[countKey]*TemplateCount // the counts of lines that no known cause can explain
	Dropped   map[Origin]int              // the number of lines whose entries were evicted from Counts

	key                 []byte // the template key of the current line; see setCurrent
	message, errorWords [][]byte
}

// Limits for templates. Real logs have a few dozen kinds of warnings.
const (
	templatesMax      = 2000
	templateCountsMax = 4000
	wordsMax          = 40
	wordBytesMax      = 80
	positionsMax      = 12 // the web app shows at most this many lines as evidence for one statement
)

// noteWarning classifies a record, and stores its template if it may indicate a problem. It may update f, for example
// with a secondary kind or a known cause.
func (r *Logs) noteWarning(rec *record.Record, f *fact.Fact, from Origin) {
	verdict, ofEtcd := fact.MatchSign(rec, f, fact.Classify(rec, f))
	file := &r.Files[from.File]
	if !file.FromEtcd && (ofEtcd || rec.FromEtcd() || isEtcdMessage(rec, f)) {
		file.FromEtcd, file.Source = true, rec.Source()
		file.noteDistribution(rec)
	}
	if verdict == fact.Harmless || rec.Foreign && f.Kind == fact.None && !rec.IsUnattributed() {
		return
	}
	r.HasUnattributed = r.HasUnattributed || f.Kind == fact.None && rec.IsUnattributed()
	// Lines in the journal may lack a level, so recognise a fatal error by its cause.
	if rec.Level == 0 && f.Kind == fact.KnownSign && f.EndsProcess() {
		f.Kind, f.Text = fact.FatalError, f.Quote
	}
	file.HasWarnings = true
	file.FromEtcd = file.FromEtcd || verdict == fact.NeedsExplanation
	m := &r.Warnings
	w := m.setCurrent(rec)
	if verdict == fact.NeedsExplanation {
		if f.Template = m.templateNumber(w); f.Template > 0 {
			return
		}
	}
	if f.Sign == 0 {
		m.countUnexplained(w, from, rec.Line)
	}
}

// isEtcdMessage reports whether a message is so specific to etcd or raft that no other program would log it.
func isEtcdMessage(rec *record.Record, f *fact.Fact) bool {
	switch f.Kind {
	case fact.None, fact.Named, fact.ElectionTimeout, fact.FatalError:
		return false
	case fact.Routine: // Exclude the routine lines that the journal and systemd add.
		return len(rec.Message) > len("Starting etcd...") && rec.Message[0] != '-'
	}
	return !f.Kind.IsSecondary()
}

// setCurrent splits a record into words, makes it the current line, and returns its severity.
func (ws *warningStore) setCurrent(rec *record.Record) severity {
	w := recordSeverity(rec)
	ws.message, ws.errorWords = ws.message[:0], ws.errorWords[:0]
	if w != SeverityTrace {
		ws.message, ws.errorWords = splitWords(ws.message, rec.Message), splitWords(ws.errorWords, rec.ErrorText())
	}
	ws.key = append(ws.key[:0], byte(w))
	for _, words := range [][][]byte{ws.message, ws.errorWords} {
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
		return SeverityFatal
	case rec.Level == 'E':
		return SeverityError
	case rec.Level == 'W':
		return SeverityWarning
	case rec.BelowWarning():
		return SeverityInfo
	case rec.InStackTrace():
		return SeverityTrace
	}
	return SeverityUnknown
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
func (ws *warningStore) currentTemplate(w severity) Template {
	keep := func(words [][]byte) (kept []string) {
		for _, word := range words {
			kept = append(kept, shorten(string(word)))
		}
		return kept
	}
	return Template{string(ws.key), w, keep(ws.message), keep(ws.errorWords)}
}

// shorten returns a word as a template keeps it. It hides tokens first, because the end of a clipped token can't be
// recognised later.
func shorten(word string) string { return english.ClipMiddle(quote.HideTokens(word), wordBytesMax) }

// generalise replaces each of a template's words with Wildcard if another line has a different word in that position.
func generalise[Word string | []byte](words []string, other []Word) {
	for i, word := range words {
		if word != Wildcard && word != string(other[i]) && word != shorten(string(other[i])) {
			words[i] = Wildcard
		}
	}
}

// templateNumber returns the number of the current line's template, or 0 if there is no room for another
// template.
func (ws *warningStore) templateNumber(w severity) uint16 {
	if n := ws.numbers[string(ws.key)]; n > 0 {
		generalise(ws.Templates[n-1].Message, ws.message)
		generalise(ws.Templates[n-1].Cause, ws.errorWords)
		return n
	}
	if len(ws.Templates) == templatesMax {
		return 0
	}
	if ws.numbers == nil {
		ws.numbers = map[string]uint16{}
	}
	first := ws.currentTemplate(w)
	ws.Templates = append(ws.Templates, &first)
	ws.numbers[first.Key] = uint16(len(ws.Templates))
	return uint16(len(ws.Templates))
}

// countUnexplained counts the current line as unexplained.
func (ws *warningStore) countUnexplained(w severity, from Origin, line int) {
	t := ws.Counts[countKey{from, string(ws.key)}]
	if t == nil {
		ws.evict()
		t = &TemplateCount{Template: ws.currentTemplate(w)}
		ws.Counts[countKey{from, t.Key}] = t
	}
	generalise(t.Message, ws.message)
	generalise(t.Cause, ws.errorWords)
	t.LastLine = line
	if t.Count++; len(t.Positions) < positionsMax {
		t.Positions = append(t.Positions, Position{from.File, line})
	}
}

// evict drops the less important half of the counts if there are too many, so that a flood of different
// lines cannot hide a frequent or fatal one that comes later.
func (ws *warningStore) evict() {
	if ws.Counts == nil {
		ws.Counts, ws.Dropped = map[countKey]*TemplateCount{}, map[Origin]int{}
	}
	if len(ws.Counts) < templateCountsMax {
		return
	}
	for _, key := range ws.Sorted()[templateCountsMax/2:] {
		ws.Dropped[key.Origin] += ws.Counts[key].Count
		delete(ws.Counts, key)
	}
}

// Sorted returns the keys of the counts, the most important first.
func (ws *warningStore) Sorted() []countKey {
	return slices.SortedFunc(maps.Keys(ws.Counts), func(a, b countKey) int { return ws.Counts[a].Compare(ws.Counts[b]) })
}

// Compare orders templates by importance: fatal errors first, then warnings and errors, then the rest.
// Within each group, more frequent templates come first.
func (t *TemplateCount) Compare(o *TemplateCount) int {
	rank := func(w severity) severity {
		if w == SeverityError {
			return SeverityWarning
		}
		return w
	}
	a, b := t.Positions[0], o.Positions[0]
	if order := cmp.Or(cmp.Compare(rank(t.Severity), rank(o.Severity)), cmp.Compare(o.Count, t.Count), cmp.Compare(t.Severity, o.Severity)); order != 0 {
		return order
	}
	return cmp.Or(cmp.Compare(a.File, b.File), cmp.Compare(a.Line, b.Line), strings.Compare(t.Key, o.Key))
}
