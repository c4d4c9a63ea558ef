package record

import (
	"bytes"
	"cmp"
	"slices"
)

// orderedLines yields the lines of a file in the order in which they were logged. Most files are already in order, and
// are streamed. The others are read into memory and reordered: exports, whose entries may be in any order, and logs
// with the newest line first.
type orderedLines struct {
	from  *splitter
	held  []item
	block []byte // the memory for the next held items
	bytes int    // of all held items

	current   item
	rest      []byte // the lines of current that have not been yielded; nil if there are none
	numbering Numbering
	probe     *Reader // parses the lines whose time is needed
	isUnclear bool    // see trend.isUnclear
}

const (
	// These limit the sample that decideOrder reads.
	sampleStrides = 50
	sampleLines   = 5000
	sampleBytes   = 4 << 20

	blockBytes = 256 << 10
	itemBytes  = 80 // what holding an item costs, besides its text
)

// appendLine appends the next line to b. count is the number of lines returned so far. The writer and the time of an
// export's entry are put into a prefix in kubectl's format, where parsePrefix finds them later.
func (q *orderedLines) appendLine(b []byte, count int) ([]byte, bool) {
	it := &q.current
	if q.rest == nil {
		if len(q.held) > 0 {
			*it, q.held = q.held[0], q.held[1:]
		} else if q.held = nil; !q.from.next(it) {
			return b, false
		}
		q.rest = it.text
	}
	var text []byte
	text, q.rest, _ = bytes.Cut(q.rest, []byte("\n"))
	q.numbering.add(count+1, it.number)
	if len(text) > 0 && (len(it.writer) > 0 || it.at.at != 0) {
		if !isJournalLine(text) {
			b = it.appendPrefix(b)
		}
	}
	return append(b, bytes.TrimRight(text, "\r")...), true
}

func (it *item) appendPrefix(b []byte) []byte {
	if len(it.writer) > 0 {
		b = append(b, "[pod/"...)
		for _, c := range bytes.Trim(it.writer, "/") {
			if c <= ' ' || c == '/' || c == '{' || c == ']' {
				c = '-'
			}
			b = append(b, c)
		}
		b = append(b, "/etcd] "...)
	}
	if it.at.at == 0 {
		return b
	}
	layout := "2006-01-02T15:04:05"
	if !it.at.coarse {
		layout += ".000000"
	}
	b = append(b, (it.at.at - it.at.zone).Format(layout)...)
	if it.at.zoned {
		b = append(b, 'Z')
	}
	return append(b, ' ')
}

// hold reads the next item into memory.
func (q *orderedLines) hold() bool {
	var it item
	if q.bytes > heldBytesMax && q.from.err == nil {
		q.from.err = errHeldBytes
	}
	if !q.from.next(&it) {
		return false
	}
	n := len(it.text) + len(it.writer)
	if n > cap(q.block)-len(q.block) {
		q.block = make([]byte, 0, max(n, min(blockBytes, 2*q.bytes)))
	}
	start := len(q.block)
	q.block = append(append(q.block, it.text...), it.writer...)
	it.text, it.writer = q.block[start:start+len(it.text)], q.block[start+len(it.text):]
	q.held, q.bytes = append(q.held, it), q.bytes+n+itemBytes
	return true
}

// decideOrder samples the beginning of the file and, if it is an export or has the newest line first, reads and
// reorders the whole file.
func (q *orderedLines) decideOrder() {
	q.probe = &Reader{writers: map[string]string{}}
	clocks, envelopes := trend{}, true
	for clocks.forward+clocks.back < sampleStrides && len(q.held) < sampleLines && q.bytes < sampleBytes && q.hold() {
		it := &q.held[len(q.held)-1]
		if it.at.at != 0 {
			q.holdRest()
			q.sortEntries()
			return
		}
		if at, source := q.ownTime(it); at != 0 {
			clocks.add(source, at)
			envelopes = envelopes && isEnvelope(it.text)
		}
	}
	switch {
	case clocks.isNewestFirst():
		q.holdRest()
		q.reverse()
		q.sortByOwnTime(logStarts())
	case clocks.isUnclear() && envelopes: // an export with one entry on each line, in no order
		q.holdRest()
		q.openEnvelopes()
		q.sortEntries()
	default:
		q.isUnclear = clocks.isUnclear()
	}
}

// logStarts returns a function for sortByOwnTime that finds where the next of several concatenated logs begins, so that
// they aren't merged. A new log begins with a line that is older than the stride before the current one; see trend.
func logStarts() func(int, Time) bool {
	var floor, strideStart Time
	return func(_ int, at Time) bool {
		isStart := at != 0 && at < floor
		switch {
		case isStart || at != 0 && floor == 0: // There is no earlier stride yet, so tolerate a minute of disorder.
			floor, strideStart = at-Minute, at
		case at > strideStart+strideMin:
			floor, strideStart = strideStart, at
		}
		return isStart
	}
}

func (q *orderedLines) holdRest() {
	for q.hold() {
	}
}

// openEnvelopes replaces each held envelope with the line, time and writer inside it.
func (q *orderedLines) openEnvelopes() {
	var e entry
	for i := range q.held {
		if it := &q.held[i]; isEnvelope(it.text) {
			e.reset()
			e.addValue(it.text)
			e.fill(it)
			it.text = bytes.Clone(it.text)
		}
	}
}

// ownTime parses an item's text, and returns the record's time in UTC and the clock that it is from. Both are zero if
// there is no record.
func (q *orderedLines) ownTime(it *item) (Time, clock) {
	l := line{text: it.text}
	if l.format, l.start = locate(l.text); l.format == formatNone {
		return 0, clock{}
	}
	q.probe.parse(&l)
	rec := &q.probe.Record
	return rec.At - rec.Zone, clock{rec.Writer + string(it.writer), rec.Coarse, rec.NoYear, rec.Zoned}
}

// sortEntries sorts the held entries by the export's timestamps. These often have only millisecond precision, so ties
// are broken by the records' own timestamps or, failing that, by whether the export runs forwards or backwards.
func (q *orderedLines) sortEntries() {
	type key struct {
		at    Time
		index int
	}
	keys := make([]key, len(q.held))
	direction := 0
	for i, it := range q.held {
		keys[i] = key{it.at.at - it.at.zone, i}
		if i > 0 && it.at.at == 0 {
			keys[i].at = keys[i-1].at
		} else if i > 0 && keys[i-1].at != 0 {
			direction += cmp.Compare(keys[i].at, keys[i-1].at)
		}
	}
	slices.SortFunc(keys, func(a, b key) int {
		if direction < 0 {
			return cmp.Or(cmp.Compare(a.at, b.at), b.index-a.index)
		}
		return cmp.Or(cmp.Compare(a.at, b.at), a.index-b.index)
	})
	sorted := make([]item, len(keys))
	for i, k := range keys {
		sorted[i] = q.held[k.index]
	}
	q.held = sorted
	q.sortByOwnTime(func(i int, _ Time) bool { return i == 0 || keys[i].at != keys[i-1].at })
}

// sortByOwnTime sorts each part of the held items by the records' own timestamps. startsPart is called with the index
// and the time of each item. A line without an exact time stays behind its writer's previous line. If a
// part begins with records that have only seconds, as raft's do in etcd 3.4, they stay in front of the next line.
func (q *orderedLines) sortByOwnTime(startsPart func(index int, at Time) bool) {
	type key struct {
		part, record int // record is the index of the item that has the time
		at           Time
		index        int
		isCoarse     bool
	}
	keys, latest := make([]key, len(q.held)), map[string]int{}
	part, direction := 0, 0
	for i := range q.held {
		at, source := q.ownTime(&q.held[i])
		if source.isCoarse {
			at = 0
		}
		if startsPart(i, at) {
			part++
		}
		writer := string(q.held[i].writer)
		previous := keys[latest[writer]]
		keys[i], latest[writer] = key{part, i, at, i, source.isCoarse}, i
		if at == 0 && previous.part == part {
			keys[i].record, keys[i].at = previous.record, previous.at
		} else if (at - previous.at).Abs() < Second {
			direction += cmp.Compare(at, previous.at)
		}
	}
	for i := len(keys) - 2; i >= 0; i-- {
		if k, next := &keys[i], keys[i+1]; k.at == 0 && k.isCoarse && k.part == next.part {
			k.record, k.at = next.record, next.at
		}
	}
	slices.SortFunc(keys, func(a, b key) int {
		tie := a.record - b.record
		if direction < 0 { // The lines within a second run backwards, so those with equal times do too.
			tie = -tie
		}
		return cmp.Or(a.part-b.part, cmp.Compare(a.at, b.at), tie, a.index-b.index)
	})
	sorted := make([]item, len(keys))
	for i, k := range keys {
		sorted[i] = q.held[k.index]
	}
	q.held = sorted
}

// reverse puts the oldest line first. tac and journalctl reverse every line, but a stack trace from a log viewer, or a
// line that a chat has wrapped, still reads from top to bottom. Such groups of lines are reversed twice, to keep their
// order.
func (q *orderedLines) reverse() {
	for from, to := 0, 1; from < len(q.held); from, to = to, to+1 {
		for to < len(q.held) && !hasTime(q.held[to].text) {
			to++
		}
		if group := q.held[from:to]; len(group) > 1 && isInWrittenOrder(group) {
			slices.Reverse(group)
		}
	}
	slices.Reverse(q.held)
}

func hasTime(text []byte) bool {
	if _, n := parseTimestamp(text); n > 0 {
		return true
	}
	f, _ := locate(text)
	return f != formatNone
}

// isInWrittenOrder reports whether the lines after the record group[0] continue it from top to bottom. They do if the
// record is incomplete, or if they are a stack trace that ends, as Go's do, with a file and a line number.
func isInWrittenOrder(group []item) bool {
	l := line{text: group[0].text}
	if l.format, l.start = locate(l.text); l.isIncomplete() {
		return true
	}
	for _, it := range slices.Backward(group[1:]) {
		if rec := (Record{Message: withoutPrefix(it.text)}); rec.InStackTrace() {
			return ContainsAny(rec.Message, ".go:", ".s:")
		}
	}
	return false
}
