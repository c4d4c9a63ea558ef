package panel

import (
	"slices"
	"strings"

	"glassraft/wasm/source/calls"
	"glassraft/wasm/source/probe"
)

// In a long function, such as stepLeader, a call executes only one of many cases, so the listing folds the rest.
const (
	longFunctionRows = 50 // shorter functions are shown whole
	foldRowsMin      = 8  // fewer rows are not worth a click
	contextRows      = 2  // this many rows stay visible after a line that ran
)

// listingState is the state of the file beside the tree.
type listingState struct {
	whole          bool  // the whole file is shown, and not only the function
	unfolded       []int // the first lines of the folds that the user has opened in the current call
	focusRequests  int   // incremented to give the listing the focus
	revealRequests int   // incremented to scroll the page to the listing, which is the lower column on a phone
	texts          map[*probe.File]*fileText
}

func (l *listingState) reveal() { l.revealRequests++ }

func (l *listingState) focus() {
	l.focusRequests++
	l.reveal()
}

func (l *listingState) text(file *probe.File) *fileText {
	if l.texts[file] == nil {
		if l.texts == nil {
			l.texts = map[*probe.File]*fileText{}
		}
		l.texts[file] = newFileText(file)
	}
	return l.texts[file]
}

// listedRow is a row that the listing shows, or a fold that starts with it.
type listedRow struct {
	*row
	site   *probe.Site // the row's site according to markedSites; may be nil
	folded int         // the number of lines in the fold; 0 for an ordinary row
}

func (m *Model) showsWholeFile() bool { return m.listing.whole || m.browsing || m.at.site == nil }

// listedRows returns the rows of the current function, or of the whole file.
func (m *Model) listedRows() (list []listedRow) {
	if m.at.file == nil {
		return nil
	}
	text := m.listing.text(m.at.file)
	first, last := 1, len(text.lines)
	if !m.showsWholeFile() {
		f := m.at.site.Declaration()
		first, last = 1+strings.Count(f.File.Text[:f.From], "\n"), f.EndLine
	}
	sites := m.markedSites(len(text.lines))
	for _, r := range text.rows {
		if r.last >= first && r.first <= last {
			list = append(list, listedRow{row: r, site: sites[r.first]})
		}
	}
	if m.showsWholeFile() || m.at.call == nil || len(list) < longFunctionRows {
		return list
	}
	if !m.event.Complete && !m.at.call.Returned { // The other lines may have run after the recorder's limit.
		return list
	}
	return m.foldRows(list)
}

// markedSites returns the sites to highlight or make clickable, indexed by line number. With a current call, these are
// its function and the lines that ran in it; otherwise they are all statements. If several sites share a line number,
// the current one wins, or else the first.
func (m *Model) markedSites(lines int) []*probe.Site {
	sites := make([]*probe.Site, lines+1)
	mark := func(s *probe.Site) {
		for n := lastLine(s); n >= s.Line; n-- {
			sites[n] = s
		}
	}
	if c := m.at.call; c != nil {
		mark(c.Function)
		for _, line := range slices.Backward(c.Lines) {
			mark(line.Site)
		}
	} else {
		for _, s := range slices.Backward(m.at.file.Sites) {
			if s.Kind.IsLine() {
				mark(s)
			}
		}
	}
	if m.at.site != nil {
		mark(m.at.site)
	}
	return sites
}

// foldRows folds long stretches of rows that didn't run. The comments around the lines that ran stay visible.
func (m *Model) foldRows(list []listedRow) (out []listedRow) {
	stays := make([]bool, len(list))
	stays[len(list)-1] = true
	declared := m.at.site.Declaration().Line
	for i, r := range list {
		if r.site == nil && r.first != declared {
			continue
		}
		from, to := i, i+1
		for from > 0 && list[from-1].isComment {
			from--
		}
		for to < len(list) && (to <= i+contextRows || list[to].isComment && list[to-1].isComment) {
			to++
		}
		for j := from; j < to; j++ {
			stays[j] = true
		}
	}
	for i := 0; i < len(list); {
		n := max(1, slices.Index(stays[i:], true))
		if n >= foldRowsMin && !slices.Contains(m.listing.unfolded, list[i].first) {
			out = append(out, listedRow{row: list[i].row, folded: list[i+n].first - list[i].first})
		} else {
			out = append(out, list[i:i+n]...)
		}
		i += n
	}
	return out
}

// isListed reports whether the listing shows a line.
func (m *Model) isListed(site *probe.Site, listed []listedRow) bool {
	end := lastLine(site)
	showsEnd := func(r listedRow) bool { return r.last == end && r.folded == 0 }
	return site.File == m.at.file && slices.ContainsFunc(listed, showsEnd)
}

// lineRun is the execution of a line whose values the listing shows.
type lineRun struct {
	line          *calls.Line
	number, count int // number says which execution it is, from 1; count is the total in the call
}

// nearestRuns picks one execution of each line in the current call. For a line in a loop, it picks the latest execution
// up to the current position, or else the first one after it.
func (m *Model) nearestRuns() map[*probe.Site]lineRun {
	if m.at.call == nil {
		return nil
	}
	runs, isPast := map[*probe.Site]lineRun{}, true
	for _, line := range m.at.call.Lines {
		r := runs[line.Site]
		r.count++
		if isPast || r.line == nil {
			r.line, r.number = line, r.count
		}
		runs[line.Site], isPast = r, isPast && line != m.at.line
	}
	return runs
}
