package truth_test

import (
	"fmt"
	"math"
	"regexp"
	"slices"
	"strings"

	"glassraft/core"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/ui"
)

// tolerance is how far, in picture units, an edge in the ribbon may be from its place on the scale.
const tolerance = 6

// scale says where the indexes of the ribbon belong. It is read from the table's heading, which all rows share.
type scale struct {
	stretches []stretch
	pitch     float64 // of the longest stretch
}

type stretch struct {
	first, last uint64
	left, right float64
}

var rulerKey = regexp.MustCompile(`^log\.ruler\.\d+$`)

func (j *judge) readScale() (s scale) {
	var longest uint64
	for key := range j.drawn {
		if !strings.HasPrefix(key, "log.ruler.") || !rulerKey.MatchString(key) {
			continue
		}
		ends := numbers(j.drawn[key+".title"].Text)
		left, right := j.edges(key + ".hit")
		s.stretches = append(s.stretches, stretch{ends[0], ends[len(ends)-1], left, right})
		if count := ends[len(ends)-1] - ends[0] + 1; count > longest {
			longest, s.pitch = count, (right-left)/float64(count)
		}
	}
	for _, each := range s.stretches {
		j.check("a stretch of one or two entries is digits", fmt.Sprint(each), each.last-each.first >= 2)
		j.check("one scale", fmt.Sprint(each), s.endsAt(each.last, each.right))
	}
	return s
}

// end returns where an index ends, or false if it isn't in a stretch.
func (s scale) end(index uint64) (float64, bool) {
	for _, each := range s.stretches {
		if each.first <= index && index <= each.last {
			return each.left + s.pitch*float64(index+1-each.first), true
		}
	}
	return 0, false
}

// endsAt reports whether x is the end of an index. It is true for any index outside the stretches.
func (s scale) endsAt(index uint64, x float64) bool {
	end, has := s.end(index)
	return !has || math.Abs(x-end) <= tolerance
}

// edges returns the left and right edges of a rectangle in the table.
func (j *judge) edges(key string) (left, right float64) {
	e := j.drawn[key]
	left = scenetest.Number(j.t, scenetest.Attr(e, "x"))
	for above := j.drawn[e.Parent]; strings.HasPrefix(above.Key, "log."); above = j.drawn[above.Parent] {
		if scenetest.Attr(above, "transform") != "" {
			x, _ := scenetest.Place(j.t, above)
			left += x
		}
	}
	return left, left + scenetest.Number(j.t, scenetest.Attr(e, "width"))
}

// shading is all that the ribbon shows of an entry. The zero value means that there is no entry.
type shading struct {
	term               uint64
	committed, unsaved bool
}

// stretch checks a node's part of a stretch, and returns the indexes that it stands for.
func (j *judge) stretch(key string, o, leader node, s scale) (first, last uint64) {
	held := j.drawn[key+".pieces"]
	first, last = numbers(scenetest.Attr(held, "data-first"))[0], numbers(scenetest.Attr(held, "data-last"))[0]
	j.check("stretch is in the log", key, o.log[first] != nil && o.log[last] != nil)
	a, b, label := o.log[first].GetTerm(), o.log[last].GetTerm(), j.label(key)
	j.check("stretch's terms", key, strings.Contains(label, ui.Either(a == b, fmt.Sprintf("term %d,", a), fmt.Sprintf("terms %d to %d,", a, b))))
	j.check("stretch's commit", key, strings.Contains(label, "uncommitted") == (o.commit < first))
	if _, committed, has := strings.Cut(label, "committed to"); has {
		j.check("stretch's commit and applied", key, slices.Equal(numbers(committed)[:2], []uint64{min(o.commit, last), uint64(o.Applied())}))
	}
	if _, has := j.drawn[key+".conflict"]; has {
		x, _ := scenetest.Place(j.t, j.drawn[key+".conflict"])
		index := first
		for index < last && (leader.log[index] == nil || same(o.log[index], leader.log[index])) {
			index++
		}
		j.check("conflict", key, leader.log[index-1] == nil || s.endsAt(index, x+s.pitch))
	}

	isSaved := func(index uint64) bool { return same(o.log[index], o.disk[index]) && o.pending == 0 }
	from := first
	if j.isStorage { // The state machine's box may hide the applied entries.
		from = max(first, uint64(o.Applied())+1)
	}
	j.pieces(key, "", s, first, from, last, func(index uint64) shading {
		return shading{o.log[index].GetTerm(), index <= o.commit, !isSaved(index)}
	})
	if j.isStorage && o.Up() {
		j.pieces(key, ".saved", s, first, first, last, func(index uint64) shading {
			if !isSaved(index) {
				return shading{}
			}
			return shading{term: o.log[index].GetTerm(), committed: index <= o.hard.GetCommit()}
		})
	}
	return first, last
}

// pieces checks one line of a stretch that holds the indexes from first to last. Each piece must show only what the
// entries at its place have, and from the index from on, each change between two entries must end a piece.
func (j *judge) pieces(key, line string, s scale, first, from, last uint64, want func(uint64) shading) {
	ends, count := map[shading][]float64{}, 0
	for i := range int(last - first + 1) {
		name := fmt.Sprintf("%s.pieces.%d%s", key, i, line)
		if _, has := j.drawn[name]; !has {
			continue
		}
		got := shading{committed: j.is(name, "committed"), unsaved: j.is(name, "unsaved")}
		left, right := j.edges(name + ".box")
		j.check("piece's width", name, left <= right)
		for index := first; index <= last; index++ {
			end, _ := s.end(index)
			w := want(index)
			isAlike := w.committed == got.committed && w.unsaved == got.unsaved && j.is(name, ui.TermClass(core.Term(w.term)))
			if isInside := left+tolerance < end && end-s.pitch < right-tolerance; isInside {
				j.check("piece's shading", name, isAlike)
			}
			if isNear := left-tolerance <= end && end-s.pitch <= right+tolerance; isNear && isAlike {
				got.term = w.term
				ends[w] = append(ends[w], right)
			}
		}
		j.check("piece is in the log", name, got.term > 0)
		if label, has := j.drawn[name+".label"]; has {
			middle := first + uint64(((left+right)/2-s.start(first))/s.pitch)
			j.check("piece's term", name, label.Text == fmt.Sprint("term ", want(middle).term))
		}
		count = i + 1
	}
	runStart := from
	for index := from; index <= last; index++ {
		if index < last && want(index) == want(index+1) {
			continue
		}
		const fewPieces = 12 // Among more, a run of entries that is too narrow to see may be left out.
		mayLack := want(index) == shading{} || count > fewPieces && float64(index+1-runStart)*s.pitch < 1 && index < last
		isDrawn := slices.ContainsFunc(ends[want(index)], func(x float64) bool { return s.endsAt(index, x) })
		j.check(fmt.Sprint("end of a term, a commit or a log at index ", index), key, isDrawn || mayLack)
		runStart = index + 1
	}
	j.ribbonEnds += len(ends)
}

func (s scale) start(index uint64) float64 {
	end, _ := s.end(index)
	return end - s.pitch
}

// snapshotEnds checks that a node's snapshot and its compacted entries are drawn, and where they end.
func (j *judge) snapshotEnds(o node, s scale) {
	row, snapshot := fmt.Sprintf("log.%d", o.ID()), o.snapshot.GetMetadata().GetIndex()
	first, _ := o.Disk().FirstIndex()
	compacted := min(first-1, snapshot)
	isSaved := !j.isStorage && o.pending == 0
	for _, box := range []struct {
		key      string
		end      uint64
		isNeeded bool
	}{
		{row + ".lid.box", snapshot, isSaved && snapshot > compacted},
		{fmt.Sprintf("%s.snapshot.%d.box", row, compacted), compacted, isSaved && compacted > 0},
		{row + ".snapshot.unsaved.box", o.pending, o.pending > 0},
		{row + ".saved-snapshot.box", compacted, j.isStorage && snapshot > 0},
		{row + ".saved-snapshot.lid", snapshot, j.isStorage && snapshot > compacted},
	} {
		_, has := j.drawn[box.key]
		j.check("no snapshot is missing", box.key, has || !box.isNeeded)
		if has {
			_, right := j.edges(box.key)
			j.check("end of a snapshot", box.key, s.endsAt(box.end, right))
		}
	}
}
