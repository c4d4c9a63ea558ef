package main

import (
	"fmt"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
	"glassraft/wasm/source/guide"
	"glassraft/wasm/source/panel"
	"glassraft/wasm/source/probe"
	"glassraft/wasm/vdom"
)

// startBrowsing opens the panel on an empty run, and starts to browse. It returns the panel's request.
func startBrowsing(t *testing.T) (*panelUser, panel.Request) {
	u := newPanelUser(t, play(t, "glassraft 1\n"))
	u.show(panel.View{History: u.history})
	return u, u.ask(u.one("data-testid", "source-browse"))
}

// ask clicks an element, and returns what the panel asks of the page.
func (u *panelUser) ask(e vdom.Element) panel.Request {
	defer u.draw()
	return u.model.Do(attrOf(e, "data-source"), attrOf(e, "data-arg"))
}

// search types a query, and returns the texts of the results.
func (u *panelUser) search(query string) (texts []string) {
	u.do("input", query)
	for _, e := range u.all("data-testid", "source-entry") {
		texts = append(texts, u.textOf(e))
	}
	return texts
}

func (u *panelUser) pressInList(key string) {
	u.do(attrOf(u.one("data-testid", "source-search"), "data-source-key-command"), key)
}

// lineNumber returns the number of the current line.
func (u *panelUser) lineNumber() int {
	n, err := strconv.Atoi(attrOf(u.one("aria-current", "step"), "data-line"))
	require.NoError(u, err)
	return n
}

// openRun clicks a button that opens a run, and does what the page does then. It returns the number of the event at which the run opens.
func (u *panelUser) openRun(button vdom.Element) int {
	h, err := script.Load(u.ask(button).Open, nil)
	require.NoError(u, err)
	u.history, u.events = h, h.Line()
	view := u.viewOf(h.At())
	u.show(panel.View{View: view.View, History: h, Behind: 1})
	u.show(view)
	return h.Depth(view.Event)
}

func TestBrowseSearch(t *testing.T) {
	u, _ := startBrowsing(t)
	for _, row := range []struct {
		query, function, tokens string
		among                   int // the line is among this many results
	}{
		{"Where is a vote refused because of the log?", "raftLog.isUpToDate", "return", 1},
		{"vote rejected log", "raftLog.isUpToDate", "return", 1},
		{"Why doesn't the leader in Figure 8 commit?", "raftLog.maybeCommit", "matchTerm", 1},
		{"Who sends the response to an append, and why only after the write?", "raft.send", "msgsAfterAppend", 3},
		{"STEPLEADER", "stepLeader", "", 1},
		{"become leader", "raft.becomeLeader", "", 6},
		{"trk.QuorumActive()", "stepLeader", "QuorumActive", 1},
	} {
		results := u.search(row.query)
		require.NotEmpty(t, results, row.query)
		site := lineIn(t, row.function, row.tokens)
		require.Contains(t, strings.Join(results[:min(row.among, len(results))], " ")+" ", site.Place()+" ", row.query)
	}
	require.Contains(t, u.search("sending snapshots")[0], "What makes a leader send a snapshot?")

	require.Empty(t, u.search("zzz"))
	require.Contains(t, u.text("source"), "Nothing matches")
	u.pressInList("Enter")
	u.search("e")
	require.Contains(t, u.text("source"), "Only the first 100 of")

	// A place leads to its line, also if that is a comment. The arrow keys go on from there.
	function := lineIn(t, "raftLog.isUpToDate", "")
	u.search(fmt.Sprint("log.go:", function.Line-1))
	u.pressInList("Enter")
	require.Contains(t, u.textOf(u.one("aria-current", "step")), "//")
	u.press("ArrowDown")
	require.Equal(t, function.Line+1, u.lineNumber())
}

func TestEachQuestionIsAnsweredAtItsLine(t *testing.T) {
	u, _ := startBrowsing(t)
	for i, l := range guide.Landmarks() {
		u.click(u.all("data-testid", "source-entry")[i])
		require.NotEmpty(t, l.Answer, l.Question)
		require.Equal(t, l.Question+" "+l.Answer, u.text("source-answer"))
	}
	require.Contains(t, u.search("Figure 8")[0], "an entry from an earlier term?", "the search also reads the answers")
}

func FuzzBrowseSearch(f *testing.F) {
	for _, query := range []string{" ", "raft.go:-1", "raft.go:99999", ":", "\xff", "the"} {
		f.Add(query)
	}
	f.Fuzz(func(t *testing.T, query string) {
		u, _ := startBrowsing(t)
		u.do("input", query)
		u.pressInList("End")
	})
}

func TestBrowseLists(t *testing.T) {
	u, _ := startBrowsing(t)
	entries := func() []vdom.Element { return u.all("data-testid", "source-entry") }
	require.Len(t, entries(), len(guide.Landmarks()))

	u.click(u.one("data-testid", "source-view-functions"))
	require.Contains(t, u.text("source"), "Choose a file to see its functions.")

	u.click(u.one("data-testid", "source-view-files"))
	require.Len(t, entries(), len(probe.Library().Files))
	require.Len(t, u.all("class", "detail"), 15, "each main file exists")
	u.click(entries()[3])
	require.Equal(t, "read_only.go", u.text("source-place"))

	u.click(u.one("data-testid", "source-view-functions"))
	u.pressInList("End")
	u.pressInList("ArrowDown")
	chosen := u.one("aria-selected", "true")
	require.Equal(t, entries()[len(entries())-1].Key, chosen.Key)
	require.Equal(t, attrOf(chosen, "id"), attrOf(u.one("role", "listbox"), "aria-activedescendant"))
	require.True(t, strings.HasSuffix(u.textOf(chosen), fmt.Sprint(" ", u.lineNumber())))

	u.click(u.one("data-testid", "source-view-rules"))
	u.click(u.one("data-arg", "vote-log"))
	require.Equal(t, guide.LineOf("vote-log").Line, u.lineNumber())
}

func TestBrowseFromALineToARun(t *testing.T) {
	u, request := startBrowsing(t)
	goTo := func(site *probe.Site) {
		if len(u.all("data-testid", "source-search")) == 0 {
			require.Empty(t, u.ask(u.one("data-testid", "source-browse")).Again, "the index is made once")
		}
		u.search(site.Place())
		u.pressInList("Enter")
		require.Equal(t, site.Line, u.lineNumber())
	}
	vote := lineIn(t, "raftLog.isUpToDate", "return")
	goTo(vote)
	require.Contains(t, u.text("source-card"), "Looking for a run")
	require.Empty(t, u.ask(u.one("data-testid", "source-open-false")).Open)
	parts := 0
	for ; request.Again != ""; parts++ {
		request = u.model.Do(request.Again, "")
	}
	require.Greater(t, parts, 10)
	u.draw()

	// The run that is offered first shows what the line is there for.
	for _, site := range []*probe.Site{vote, lineIn(t, "raftLog.maybeCommit", "matchTerm"), lineIn(t, "readOnly.maybeAdvance", "<= ro.confirmedReads")} {
		goTo(site)
		require.True(t, strings.HasSuffix(attrOf(u.one("data-testid", "source-open-run"), "data-arg"), " false"), site.Place())
	}
	goTo(vote)
	offer := u.text("source-run")
	require.Contains(t, offer, fmt.Sprintf("event %d.", u.openRun(u.one("data-testid", "source-open-run"))))
	require.Equal(t, vote.Line, u.lineNumber())
	require.Contains(t, u.textOf(u.one("aria-current", "step")), "→ false")
	require.Empty(t, u.all("data-testid", "source-search"))

	goTo(vote)
	u.openRun(u.one("data-testid", "source-open-true"))
	require.Contains(t, u.textOf(u.one("aria-current", "step")), "→ true")

	withheld := lineIn(t, "raft.maybeSendSnapshot", "return false")
	goTo(withheld)
	require.Contains(t, u.text("source-run"), "No snapshot for a silent follower")
	u.openRun(u.one("data-testid", "source-open-run"))
	require.Equal(t, withheld.Line, u.lineNumber())

	goTo(lineIn(t, "MemoryStorage.Append", ""))
	require.Contains(t, u.text("source-no-run"), "MemoryStorage never runs")

	panics := lineIn(t, "raftLog.acceptApplying", "Panicf")
	goTo(panics)
	require.Equal(t, "unreached", attrOf(u.one("aria-current", "step"), "class"))
	require.Contains(t, u.text("source-no-run"), "This line is a panic")
	u.click(u.one("data-testid", "source-above"))
	require.Equal(t, panics.Line-1, u.lineNumber())
	require.Equal(t, "ran", attrOf(u.one("aria-current", "step"), "class"))
}
