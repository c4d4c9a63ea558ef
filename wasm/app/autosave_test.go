package app_test

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/script"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/autosave"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/app/dialog"
	"glassraft/wasm/app/navigation"
	"glassraft/wasm/app/notice"
	"glassraft/wasm/app/session"
	"glassraft/wasm/panels"
)

// fakeBrowser is a fake browser with one storage and several tabs.
type fakeBrowser struct {
	nowMs    int64
	runs     map[string]string // by ID
	settings string
	locks    map[string]*tab // the tab that works on each run
	room     int             // in bytes; 0 for no limit
	denied   bool
	tabs     int
	writes   int
	writeMs  int64 // how long a write takes

	challenges *app.FileFetched // the list that a tab loads before it starts, if it needs it; may be nil

	slowLocks bool // requests about locks wait for tab.answerLocks
}

// tab is a page in that browser.
type tab struct {
	*app.Model

	t        testing.TB
	browser  *fakeBrowser
	run      string // the run's ID in sessionStorage
	fragment string // the fragment of the page's address
	clip     []browser.Copy
	delayed  []browser.Request // see fakeBrowser.slowLocks
}

func newBrowser() *fakeBrowser {
	return &fakeBrowser{nowMs: 1_000_000, runs: map[string]string{}, locks: map[string]*tab{}}
}

// open opens a tab. run is the ID in its sessionStorage.
func (b *fakeBrowser) open(t testing.TB, run, fragment string, change ...func(*app.Start)) *tab {
	t.Helper()
	m, err := app.New(core.Defaults(), 3)
	require.NoError(t, err)
	m.Course.Lessons = slices.Clone(courseLessons)
	b.tabs++
	x := &tab{Model: m, t: t, browser: b, run: run, fragment: fragment}
	stored := b.storedRuns(x)
	for i := range stored {
		stored[i].Open = false // The page reads the runs without waiting for the locks.
	}
	begin := app.Start{
		Window: browser.Window{Address: "https://example.org/", TabID: strings.Repeat("t", b.tabs), Clock: func() int64 { return b.nowMs }},
		Visit:  navigation.Visit{Fragment: fragment, Run: run, SavedRuns: stored, Settings: b.settings},
	}
	for _, c := range change {
		c(&begin)
	}
	if b.challenges != nil && begin.Visit.NeedsChallenges() {
		require.NoError(t, m.Update(*b.challenges))
	}
	_ = m.Update(begin)
	x.runRequests()
	return x
}

// again reloads the tab.
func (x *tab) again() *tab {
	x.t.Helper()
	x.close()
	return x.browser.open(x.t, x.run, x.fragment)
}

// close closes the tab, as the user does.
func (x *tab) close() {
	x.do(app.SaveNow{})
	x.crash()
}

// crash ends the tab without saving.
func (x *tab) crash() {
	maps.DeleteFunc(x.browser.locks, func(_ string, owner *tab) bool { return owner == x })
}

func (b *fakeBrowser) storedRuns(x *tab) []autosave.Entry {
	var list []autosave.Entry
	for _, id := range slices.Sorted(maps.Keys(b.runs)) {
		list = append(list, autosave.Entry{ID: id, Value: b.runs[id], Open: b.locks[id] != nil && b.locks[id] != x})
	}
	return list
}

// do sends a message to the page and runs its requests.
func (x *tab) do(msg app.Msg) {
	x.t.Helper()
	_ = x.Update(msg)
	x.runRequests()
}

func (x *tab) act(id action.ID, arg ...string) {
	x.t.Helper()
	x.do(app.Act{ID: id, Arg: strings.Join(arg, "")})
	require.Empty(x.t, x.Notices.Error, id)
}

func (x *tab) runRequests() {
	b := x.browser
	for _, e := range x.Window.TakeRequests() {
		switch e.(type) {
		case browser.ListRuns, browser.ClaimRun:
			if b.slowLocks {
				x.delayed = append(x.delayed, e)
				continue
			}
		}
		switch e := e.(type) {
		case browser.StoreRun:
			problem := autosave.ProblemNone
			size := len(e.Value)
			for id, v := range b.runs {
				if id != e.ID {
					size += len(v)
				}
			}
			b.nowMs += b.writeMs
			switch {
			case b.denied:
				problem = autosave.ProblemDenied
			case b.room > 0 && size > b.room:
				problem = autosave.ProblemFull
			default:
				require.Same(x.t, x, b.locks[e.ID], "%s is written without its lock", e.ID)
				b.runs[e.ID] = e.Value
				b.writes++
			}
			x.do(app.RunStored{ID: e.ID, Problem: problem})
		case browser.LockRun:
			require.True(x.t, b.locks[e.ID] == nil || b.locks[e.ID] == x, "another tab holds the lock of %s", e.ID)
			maps.DeleteFunc(b.locks, func(_ string, owner *tab) bool { return owner == x })
			b.locks[e.ID], x.run = x, e.ID
		case browser.DeleteRun:
			require.True(x.t, b.locks[e.ID] == nil || b.locks[e.ID] == x, "%s is open in another tab", e.ID)
			delete(b.runs, e.ID)
		case browser.ListRuns:
			x.do(app.RunsListed{Entries: b.storedRuns(x)})
		case browser.FetchRun:
			own := b.locks[e.ID] == nil || b.locks[e.ID] == x
			x.do(app.RunFetched{Entry: autosave.Entry{ID: e.ID, Value: b.runs[e.ID]}, Locked: own})
		case browser.ClaimRun:
			x.do(app.RunClaimed{Entry: autosave.Entry{ID: e.ID, Value: b.runs[e.ID]}, Locked: b.locks[e.ID] == nil})
		case browser.SaveSettings:
			b.settings = e.Value
		case browser.DropFragment:
			x.fragment = ""
		case browser.Copy:
			x.clip = append(x.clip, e)
		}
	}
}

// pass lets time pass, and saves the run when that is due.
func (x *tab) pass(ms int64) {
	x.t.Helper()
	end := x.browser.nowMs + ms
	for x.browser.nowMs < end {
		in, due := x.Autosave.DueIn()
		if !due || x.browser.nowMs+in > end {
			x.browser.nowMs = end
			return
		}
		x.browser.nowMs += max(in, 1)
		x.do(app.SaveNow{})
	}
}

// same requires that the tab shows a given run at a given event.
func (x *tab) same(hash string, event, total int) {
	x.t.Helper()
	require.Equal(x.t, hash, x.TraceHash())
	require.Equal(x.t, event, x.Session.Frame.Event)
	require.Equal(x.t, total, x.Session.Total())
}

func buttons(b notice.Banner) (ids []string) {
	for _, button := range b.Buttons {
		ids = append(ids, string(button.Act.ID))
	}
	return ids
}

func TestRunIsThereAgainAfterAReload(t *testing.T) {
	t.Parallel()
	x := newBrowser().open(t, "", "")
	require.True(t, x.Session.Playing, "the first cluster is playing")
	require.Empty(t, x.Notices.Banner)
	require.NoError(t, x.Forward(40))
	require.NoError(t, x.Back(5))
	hash, event, total := x.TraceHash(), x.Session.Frame.Event, x.Session.Total()
	x = x.again()
	x.same(hash, event, total)
	require.False(t, x.Session.Playing)
	require.Equal(t, "Your run is back, as you left it.", x.Notices.Banner.Text)
	require.Equal(t, []string{"start-anew"}, buttons(x.Notices.Banner))
	_, due := x.Autosave.DueIn()
	require.False(t, due, "nothing has changed")

	kept := x.run
	x.act(action.StartOver)
	require.Equal(t, 1, x.Session.Frame.Event)
	require.Empty(t, x.Notices.Banner)
	require.Contains(t, x.browser.runs, kept, "the previous run is saved")
	x.act(action.OpenSavedRun, kept)
	x.same(hash, event, total)
}

func TestRunIsThereAgainAfterACrash(t *testing.T) {
	t.Parallel()
	x := newBrowser().open(t, "", "")
	require.NoError(t, x.Forward(40))
	x.pass(2_000)
	hash, event, total := x.TraceHash(), x.Session.Frame.Event, x.Session.Total()
	require.NoError(t, x.Forward(1))
	x.crash()
	x = x.browser.open(t, x.run, "")
	x.same(hash, event, total)
}

func TestRunIsWrittenNowAndThen(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		writeMs, wantMost int64
	}{{0, 31}, {10, 31}, {500, 7}} { // 500 ms every 10 s is a twentieth of the time
		x := newBrowser().open(t, "", "")
		x.browser.writeMs = row.writeMs
		for range 600 {
			require.NoError(t, x.Forward(1))
			x.pass(100)
		}
		require.LessOrEqual(t, int64(x.browser.writes), row.wantMost)
		require.GreaterOrEqual(t, int64(x.browser.writes), row.wantMost-4)
		x.do(app.SaveNow{})
		writes := x.browser.writes
		x.pass(60_000)
		x.do(app.SaveNow{})
		require.Equal(t, writes, x.browser.writes, "nothing has changed")
	}
}

// boot.js reads these names after the program has crashed.
func TestFormatOfASavedRun(t *testing.T) {
	t.Parallel()
	x := newBrowser().open(t, "", "")
	require.NoError(t, x.Forward(9))
	require.NoError(t, x.Back(2))
	x.do(app.SaveNow{})
	var value struct {
		Version, Written, Event, Total int64
		Title                          *string
		Saved                          []byte
	}
	require.NoError(t, json.Unmarshal([]byte(x.browser.runs[x.run]), &value))
	require.EqualValues(t, 1, value.Version)
	require.Equal(t, x.browser.nowMs, value.Written)
	require.EqualValues(t, x.Session.Frame.Event, value.Event)
	require.EqualValues(t, x.Session.Total(), value.Total)
	require.Empty(t, *value.Title)
	require.True(t, script.IsSaved(value.Saved))
	require.Contains(t, x.browser.runs[x.run], `"saved":"`)
}

func TestDuplicatedTabGoesItsOwnWay(t *testing.T) {
	t.Parallel()
	x := newBrowser().open(t, "", "")
	require.NoError(t, x.Forward(30))
	x.do(app.SaveNow{})
	hash, event, total := x.TraceHash(), x.Session.Frame.Event, x.Session.Total()
	y := x.browser.open(t, x.run, "")
	y.same(hash, event, total)
	require.Contains(t, y.Notices.Banner.Text, "another tab")
	require.NotEqual(t, x.run, y.run)
	require.NoError(t, y.Forward(7))
	require.NoError(t, x.Forward(3))
	xHash, yHash := x.TraceHash(), y.TraceHash()
	x, y = x.again(), y.again()
	require.Equal(t, xHash, x.TraceHash())
	require.Equal(t, yHash, y.TraceHash())
}

func TestNewWindowIsOfferedTheLastRun(t *testing.T) {
	t.Parallel()
	b := newBrowser()
	x, y := b.open(t, "", ""), b.open(t, "", "")
	require.NoError(t, x.Forward(30))
	x.do(app.SaveNow{})
	b.nowMs += 60_000
	require.NoError(t, y.Forward(20))
	y.do(app.SaveNow{})
	hash, event, total := x.TraceHash(), x.Session.Frame.Event, x.Session.Total()
	x.close()
	b.nowMs += 120_000

	z := b.open(t, "", "")
	require.Equal(t, "A run of "+plural(total)+" from 3 minutes ago is kept.", z.Notices.Banner.Text, "the newer run is open in a tab")
	require.Equal(t, []string{"open-kept", "forget-kept"}, buttons(z.Notices.Banner))
	require.Equal(t, 1, z.Session.Frame.Event, "the saved run does not open by itself")
	z.act(action.OpenSavedRun, z.Notices.Banner.Buttons[0].Act.Arg)
	z.same(hash, event, total)
	z.close()

	z = b.open(t, "", "")
	z.act(action.DeleteSavedRun, z.Notices.Banner.Buttons[1].Act.Arg)
	require.Empty(t, z.Notices.Banner)
	require.Len(t, b.runs, 1)
	require.Empty(t, b.open(t, "", "").Notices.Banner)
}

func plural(events int) string {
	text, _ := json.Marshal(events)
	return string(text) + " events"
}

// A run that the user has not touched comes back after a reload, but the page does not
// offer it later.
func TestUntouchedRunIsNotOffered(t *testing.T) {
	t.Parallel()
	b := newBrowser()
	x := b.open(t, "", "")
	for range 200 {
		x.do(app.Animate{ElapsedMs: 50})
		x.pass(50)
	}
	require.Len(t, b.runs, 1)
	hash, event, total := x.TraceHash(), x.Session.Frame.Event, x.Session.Total()
	require.Greater(t, event, 5)
	x = x.again()
	x.same(hash, event, total)
	x.close()
	require.Empty(t, b.open(t, "", "").Notices.Banner)
	x = b.open(t, x.run, "")
	x.act(action.NewClusterOf3)
	x.do(app.SaveNow{})
	require.Len(t, b.runs, 1, "the previous run was deleted")
	x.close()
	require.Equal(t, []string{"open-kept", "forget-kept"}, buttons(b.open(t, "", "").Notices.Banner), "a cluster that the user asked for counts as touched")
}

func TestLastEightRunsAreSaved(t *testing.T) {
	t.Parallel()
	b := newBrowser()
	first := b.open(t, "", "")
	var runs []string
	for range 12 {
		x := b.open(t, "", "")
		require.NoError(t, x.Forward(5))
		x.do(app.SaveNow{})
		runs = append(runs, x.run)
		x.close()
		b.nowMs += 1_000
	}
	require.NoError(t, first.Forward(5))
	first.do(app.SaveNow{})
	require.Len(t, b.runs, 8)
	for _, id := range append(runs[5:], first.run) {
		require.Contains(t, b.runs, id)
	}
}

func TestOpenRunsStay(t *testing.T) {
	t.Parallel()
	b := newBrowser()
	var tabs []*tab
	for range 10 {
		x := b.open(t, "", "")
		require.NoError(t, x.Forward(5))
		x.do(app.SaveNow{})
		tabs = append(tabs, x)
		b.nowMs += 1_000
	}
	for _, x := range tabs {
		require.Contains(t, b.runs, x.run)
	}
}

// A run that needs more room than all others together does not push them out.
func TestHugeRunCostsNoOthers(t *testing.T) {
	t.Parallel()
	b := newBrowser()
	for range 3 {
		x := b.open(t, "", "")
		require.NoError(t, x.Forward(5))
		x.do(app.SaveNow{})
		x.close()
		b.nowMs += 1_000
	}
	x := b.open(t, "", "")
	b.room = 100
	for _, v := range b.runs {
		b.room += len(v)
	}
	require.NoError(t, x.Forward(3000))
	x.do(app.SaveNow{})
	require.Len(t, b.runs, 3)
	require.Contains(t, x.Notices.Banner.Text, "storage is full")
}

func TestFullStorageCostsTheOldest(t *testing.T) {
	t.Parallel()
	b := newBrowser()
	var runs []string
	for range 4 {
		x := b.open(t, "", "")
		require.NoError(t, x.Forward(5))
		x.do(app.SaveNow{})
		runs = append(runs, x.run)
		x.close()
		b.nowMs += 1_000
	}
	x := b.open(t, "", "")
	b.room = 0
	for _, v := range b.runs {
		b.room += len(v)
	}
	require.NoError(t, x.Forward(5))
	x.do(app.SaveNow{})
	require.NotContains(t, b.runs, runs[0])
	require.Contains(t, b.runs, x.run)
	require.Contains(t, b.runs, runs[2])
	require.Contains(t, x.Notices.Banner.Text, "deleted your oldest one, from just now")
	x.act(action.DismissBanner)

	b.room = 10
	b.nowMs += 10_000
	require.NoError(t, x.Forward(5))
	x.pass(10_000)
	require.Contains(t, x.Notices.Banner.Text, "storage is full")
	require.Equal(t, []string{"save"}, buttons(x.Notices.Banner))
	x.act(action.DismissBanner)
	require.NoError(t, x.Forward(5))
	x.pass(10_000)
	require.Empty(t, x.Notices.Banner, "the message appears only once")
	x.do(app.Act{ID: action.Next})
	require.Empty(t, x.Notices.Error, "the page still works")
}

func TestForbiddenStorageIsSaidOnce(t *testing.T) {
	t.Parallel()
	b := newBrowser()
	b.denied = true
	x := b.open(t, "", "")
	x.do(app.Animate{ElapsedMs: 100})
	for range 100 {
		x.do(app.Animate{ElapsedMs: 50})
		x.pass(50)
	}
	require.Empty(t, x.Notices.Banner, "the user has not done anything yet")
	x.do(app.Act{ID: action.Next})
	require.Contains(t, x.Notices.Banner.Text, "doesn't let the page save")
	x.act(action.DismissBanner)
	x.act(action.NewClusterOf5)
	x.pass(10_000)
	require.Empty(t, x.Notices.Banner)
	require.Empty(t, b.runs)
}

func TestLinkDoesNotDestroyTheRun(t *testing.T) {
	t.Parallel()
	b := newBrowser()
	sender := b.open(t, "", "")
	require.NoError(t, sender.Session.Load("glassraft 1\nadd-nodes 2 voters=(1,2)\n"))
	require.NoError(t, sender.Forward(12))
	fragment, err := sender.Share.Fragment()
	require.NoError(t, err)
	linkHash := sender.TraceHash()

	x := b.open(t, "", "")
	require.NoError(t, x.Forward(30))
	hash, event, total := x.TraceHash(), x.Session.Frame.Event, x.Session.Total()
	x.do(app.OpenLink{Fragment: fragment}) // less than two seconds later
	require.Equal(t, linkHash, x.TraceHash())
	require.Equal(t, []string{"open-kept"}, buttons(x.Notices.Banner))
	x.act(action.OpenSavedRun, x.Notices.Banner.Buttons[0].Act.Arg)
	x.same(hash, event, total)

	x.close()
	x = b.open(t, x.run, fragment)
	require.Empty(t, x.Notices.Error)
	require.Equal(t, linkHash, x.TraceHash())
	require.Empty(t, x.fragment, "the link was removed from the address")
	kept := x.Notices.Banner.Buttons[0].Act.Arg
	require.NoError(t, x.Forward(3))
	after := x.TraceHash()
	x = x.again()
	require.Equal(t, after, x.TraceHash(), "the reload brings back the later run, not the link's")
	x.act(action.OpenSavedRun, kept)
	x.same(hash, event, total)
}

func TestBrokenLinkLeavesTheUsualCluster(t *testing.T) {
	t.Parallel()
	b := newBrowser()
	x := b.open(t, "", "")
	require.NoError(t, x.Forward(30))
	x.close()
	hash := x.TraceHash()
	y := b.open(t, x.run, "run1.<script>alert(1)</script>")
	require.Contains(t, y.Notices.Banner.Text, "This link cannot be opened: ")
	require.Equal(t, []string{"open-kept"}, buttons(y.Notices.Banner))
	require.Empty(t, y.fragment)
	require.Equal(t, 1, y.Session.Frame.Event)
	require.Len(t, y.Session.Frame.Nodes, 3)
	require.True(t, y.Session.Playing)
	y.do(app.Animate{ElapsedMs: 50})
	require.NotEmpty(t, y.Notices.Banner, "the message stays")
	y = y.again()
	require.Equal(t, hash, y.TraceHash(), "the run of this tab was not touched")
}

func TestRunThatDoesNotOpenIsNotTriedAgain(t *testing.T) {
	t.Parallel()
	x := newBrowser().open(t, "", "")
	require.NoError(t, x.Forward(30))
	x.close()
	y := x.browser.open(t, x.run, "", func(b *app.Start) { b.Visit.RunFailed = true })
	require.Equal(t, 1, y.Session.Frame.Event)
	require.Equal(t, []string{"open-kept", "forget-kept"}, buttons(y.Notices.Banner))
}

func TestDamagedSavedRunsDoNoHarm(t *testing.T) {
	t.Parallel()
	for _, value := range []string{"{", "null", `{"version":2}`, `{"version":1,"saved":"AAAA"}`, `{"version":1,"saved":7}`, "<b>", `{"version":1,"saved":"!"}`} {
		b := newBrowser()
		b.runs["old"] = value
		x := b.open(t, "old", "")
		require.Contains(t, x.Notices.Banner.Text, "cannot be opened again", value)
		require.Equal(t, 1, x.Session.Frame.Event)
		x.act(action.DeleteSavedRun, "old")
		require.Empty(t, b.runs)
	}
}

func TestListOfSavedRuns(t *testing.T) {
	t.Parallel()
	b := newBrowser()
	x, y := b.open(t, "", ""), b.open(t, "", "")
	y.do(app.FileOpened{Name: "split.txt", Content: []byte("glassraft 1\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\n")})
	y.act(action.ScriptRunToEnd)
	y.do(app.SaveNow{})
	require.NoError(t, x.Forward(5))
	x.do(app.SaveNow{})
	x.act(action.ListSavedRuns)
	require.Equal(t, dialog.SavedRuns, x.Dialogs.Current.Kind)
	list := x.Autosave.Runs()
	require.Len(t, list, 2)
	at := slices.IndexFunc(list, func(k autosave.Summary) bool { return k.Title == "split.txt" })
	require.True(t, list[at].Open)
	require.Equal(t, 2, list[at].Total)
	require.True(t, list[1-at].Current)
	x.do(app.Act{ID: action.DeleteSavedRun, Arg: y.run})
	require.Contains(t, x.Notices.Error, "open in another tab")
	x.act(action.OpenSavedRun, y.run)
	require.Nil(t, x.Dialogs.Current)
	require.Equal(t, y.TraceHash(), x.TraceHash())
	require.NotEqual(t, y.run, x.run, "the copy has an ID of its own")
	x.do(app.Act{ID: action.OpenSavedRun, Arg: "gone"})
	require.Contains(t, x.Notices.Error, "not kept any more")
}

func TestSettingsAreSaved(t *testing.T) {
	t.Parallel()
	b := newBrowser()
	x := b.open(t, "", "")
	require.Empty(t, b.settings, "the user has not changed any settings")
	x.act(action.ToggleTheme)
	x.act(action.ToggleContrast)
	x.act(action.ToggleMotion)
	x.act(action.Faster)
	x.act(action.SetStepSize, "message")
	y := b.open(t, "", "")
	require.Equal(t, seen(x.Model).Appearance, seen(y.Model).Appearance)
	require.True(t, y.Appearance.ReducedMotion)
	require.Equal(t, x.Session.Speed, y.Session.Speed)
	require.Equal(t, x.Session.Step, y.Session.Step)
	y.act(action.ToggleMotion)
	require.False(t, b.open(t, "", "").Appearance.ReducedMotion)
	less := b.open(t, "", "", func(b *app.Start) { b.Visit.ReducedMotion = true })
	require.True(t, less.Appearance.ReducedMotion, "without a choice by the user, the system's setting counts")
	less.act(action.ToggleMotion)
	require.False(t, b.open(t, "", "", func(b *app.Start) { b.Visit.ReducedMotion = true }).Appearance.ReducedMotion)

	for _, hostile := range []string{"{", "7", `{"version":1,"theme":"<b>","speed":-4,"step":"x"}`, `{"version":9,"theme":"dark"}`} {
		b.settings = hostile
		z := b.open(t, "", "")
		require.Empty(t, z.Appearance.Theme)
		require.Equal(t, "event", session.StepSizes[z.Session.Step].ID)
	}
}

// A program that loads one run after another leaves no saved runs behind.
func TestUntouchedRunsAreNotSaved(t *testing.T) {
	t.Parallel()
	x := newBrowser().open(t, "", "")
	for range 50 {
		require.NoError(t, x.Session.Load("glassraft 1\nadd-nodes 1 voters=(1)\n"))
		x.runRequests()
	}
	require.Empty(t, x.browser.runs)
	x.pass(2_000)
	require.Len(t, x.browser.runs, 1)
}

// The story is the first tab that is open, however the page starts.
func TestThePageBeginsWithTheStory(t *testing.T) {
	t.Parallel()
	b := newBrowser()
	x := b.open(t, "", "")
	require.Equal(t, panels.TabStory, x.Panels.Tab)
	x.act(action.Next)
	x.close()
	again := b.open(t, x.run, "")
	require.Contains(t, again.Notices.Banner.Text, "Your run is back")
	require.Equal(t, panels.TabStory, again.Panels.Tab)
}

func TestTheClusterAfterASkippedIntroductionIsNotKept(t *testing.T) {
	t.Parallel()
	x := newBrowser().open(t, "", "", func(s *app.Start) { s.Visit.First = true })
	require.NoError(t, x.Navigation.SkipIntro())
	x.pass(3_000)
	x.close()
	require.Empty(t, x.browser.open(t, "", "").Notices.Banner, "nobody has touched it")
}

func TestAReloadDoesNotBringASkippedIntroductionBack(t *testing.T) {
	t.Parallel()
	x := newBrowser().open(t, "", "", func(s *app.Start) { s.Visit.First = true })
	require.NoError(t, x.Navigation.SkipIntro())
	x.close()
	require.Len(t, x.browser.storedRuns(x), 1, "a visit is the first only if nothing is stored")
	require.Equal(t, x.Autosave.ID(), x.run, "the tab knows its run")
}
