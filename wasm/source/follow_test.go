package main

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/script"
	"glassraft/fsm"
	"glassraft/wasm/source/follow"
	"glassraft/wasm/source/guide"
	"glassraft/wasm/source/mirror"
	"glassraft/wasm/source/panel"
	"glassraft/wasm/vdom"
)

// followRun is a run with a follower on its only branch.
type followRun struct {
	*follow.Follower
	h    *history.History
	line []history.EventID
}

func newFollowRun(h *history.History) followRun {
	r := followRun{new(follow.Follower), h, slices.Clone(h.Line())}
	r.Use(h, r.end())
	return r
}

func (r followRun) end() history.EventID { return r.line[len(r.line)-1] }

// checkAllJourneys follows each message of each event, and checks its stops against the events that they name.
func checkAllJourneys(t *testing.T, h *history.History) {
	r := newFollowRun(h)
	for _, id := range r.line {
		if h.Silent(id) {
			continue
		}
		e := record(t, h, id)
		require.NotEqual(t, follow.NotFound, r.Ready(e).Found, "event %d", id)
		for i, m := range follow.Messages(e) {
			j := r.Journey(e, i, follow.Far)
			where := fmt.Sprintf("message %d of event %d (%v): %+v", i, id, e.Event, j.Stops)
			require.NotContains(t, kindsOf(j), follow.UnknownEarlier, where)
			require.NotContains(t, kindsOf(j), follow.UnknownLater, where)
			require.True(t, slices.ContainsFunc(j.Stops, func(s follow.Stop) bool { return s.Event == id && s.Message == i && !s.Copy }), where)
			for _, s := range j.Stops {
				needsLine := slices.Contains([]follow.Kind{follow.Sent, follow.Prepared, follow.Queued, follow.QueuedAfterWrite, follow.HandedOut, follow.KeptForAdvance, follow.Handled, follow.Ignored}, s.Kind)
				require.True(t, s.Site != nil || s.Copy || !needsLine, where)
				if s.Event == id && s.Site != nil {
					require.NotNil(t, s.Line(e), where)
				}
			}
			if m.Role != follow.Received {
				continue
			}
			first := j.Stops[0]
			origin := record(t, h, first.Event)
			if first.Kind == follow.Sent {
				send := first.Line(origin).Calls
				call := send[len(send)-1]
				require.Equal(t, "raft.send", call.Function.Name, where)
				require.Equal(t, m.From, call.Node, where)
				require.Equal(t, m.Raft.GetType().String(), call.Arguments[0].Text, where)
				require.Equal(t, m.Raft.GetIndex(), call.Arguments[0].Message.GetIndex(), where)
				require.Equal(t, m.Raft.GetTo(), call.Arguments[0].Message.GetTo(), where)
			}
			if first.Message >= 0 {
				forward := r.Journey(origin, first.Message, follow.Far)
				require.True(t, slices.ContainsFunc(forward.Stops, func(s follow.Stop) bool { return s.Event == id }), where)
			}
		}
	}
}

const (
	followElected  = "add-nodes 3 voters=(1,2,3)\ncampaign 1\nrun until every.commit = 1 and in-flight = 0\n"
	followSync     = "glassraft 1\n" + followElected
	followBlocking = "glassraft 1\nconfig blocking-writes=true\n" + followElected
	followAsync    = "glassraft 1\nconfig async-storage-writes=true\n" + followElected
	// followAppended ends with the event in which S2 accepts an entry.
	followAppended = "propose 1 set x 5\nrun until S2.last = 2\n"
	followFinished = "run until every.applied = 2 and in-flight = 0\n"
)

// playStrictly plays a script in which no command may fail.
func playStrictly(t *testing.T, text string) *history.History {
	t.Helper()
	file, err := script.Parse(text)
	require.NoError(t, err)
	runner, err := script.NewRunner(file)
	require.NoError(t, err)
	runner.Mute()
	for outcome, more := runner.Step(); more; outcome, more = runner.Step() {
		require.NoError(t, outcome.Err)
	}
	return runner.History()
}

func TestEveryMessageLeadsBackToItsLineAndForwardAgain(t *testing.T) {
	// The network copies the forwarded proposal, and duplicates some messages.
	const forwarded = "link duplicate=30%\npropose 2 set x 5\nrun until every.applied >= 2\n"
	checkAllJourneys(t, playStrictly(t, followSync+forwarded))
}

func TestEveryMessageOfAsynchronousRunsCanBeFollowed(t *testing.T) {
	checkAllJourneys(t, playStrictly(t, strings.Replace(followAsync, "=true", "=true queue-responses=true", 1)+followAppended+followFinished))
	checkAllJourneys(t, playStrictly(t, followSync+"snapshot 1\nsend-snapshot 1 2\nread 2 x\nrun for 60ms\n"))
	checkAllJourneys(t, playLesson(t, "acknowledged-too-early"))
}

func TestEveryMessageThatWaitsForABlockingWriteCanBeFollowed(t *testing.T) {
	checkAllJourneys(t, playStrictly(t, followBlocking+followAppended+followFinished))
}

// playAround plays two parts of a script, and returns the run with the last event of the first part.
func playAround(t *testing.T, before, after string) (followRun, history.EventID) {
	t.Helper()
	return newFollowRun(playStrictly(t, before+after)), playStrictly(t, before).At()
}

func kindsOf(j *follow.Journey) (kinds []follow.Kind) {
	for _, s := range j.Stops {
		kinds = append(kinds, s.Kind)
	}
	return kinds
}

func TestTheStopsOfAMessage(t *testing.T) {
	const acknowledged = followSync + followAppended
	type kinds = []follow.Kind
	queued := kinds{follow.Sent, follow.QueuedAfterWrite}
	for _, test := range []struct {
		name, before, after string
		want                kinds // of the first message that the last event of before creates, after those in queued
		function            string
	}{
		{"synchronous", acknowledged, followFinished, kinds{follow.HandedOut, follow.LeftAfterWrite, follow.Handled}, "stepLeader"},
		{"asynchronous", followAsync + followAppended, followFinished, kinds{follow.WaitsForWrite, follow.WriteDone, follow.Handled}, "stepLeader"},
		{"blocking", followBlocking + followAppended, followFinished, kinds{follow.HandedOut, follow.WriteDone, follow.Handled}, "stepLeader"},
		{"in a blocking write", followBlocking + followAppended, "process-ready 2\n", kinds{follow.HandedOut, follow.StillWaiting}, ""},
		{"to itself", followSync + "propose 1 set x 5\n", followFinished, kinds{follow.KeptForAdvance, follow.Handled}, "stepLeader"},
		{"dropped", acknowledged, "process-ready 2\ndeliver-msgs drop=(1)\n", kinds{follow.HandedOut, follow.LeftAfterWrite, follow.Lost}, ""},
		{"not handed out", acknowledged, "", kinds{follow.StillQueued}, ""},
		{"in flight", acknowledged, "process-ready 2\n", kinds{follow.HandedOut, follow.LeftAfterWrite, follow.StillFlying}, ""},
		{"not written", followAsync + followAppended, "process-ready 2\n", kinds{follow.WaitsForWrite, follow.StillWaiting}, ""},
		{"crash in the slice", acknowledged, "crash 2\n", kinds{follow.Crashed}, ""},
		{"power cut during the write", followAsync + followAppended, "process-ready 2\npower-cut\n", kinds{follow.WaitsForWrite, follow.Crashed}, ""},
	} {
		t.Run(test.name, func(t *testing.T) {
			r, id := playAround(t, test.before, test.after)
			e := record(t, r.h, id)
			j := r.Journey(e, slices.IndexFunc(follow.Messages(e), func(m follow.Message) bool { return m.Role == follow.Created }), follow.Near)
			require.Equal(t, slices.Concat(queued, test.want), kindsOf(j))
			if last := j.Stops[len(j.Stops)-1]; test.function != "" {
				require.Equal(t, test.function, last.Site.Declaration().Name)
				require.Contains(t, last.Site.Text(), "MsgAppResp")
			}
		})
	}
}

func TestAMessageWithAnOldTermReachesNoCase(t *testing.T) {
	r, id := playAround(t, followSync+"propose 1 set x 5\nprocess-ready 1\n", "campaign 2\ndeliver-msgs 2\n")
	j := r.Journey(record(t, r.h, id), 0, follow.Near)
	require.Equal(t, []follow.Kind{follow.Sent, follow.Queued, follow.HandedOut, follow.Left, follow.Ignored}, kindsOf(j))
	require.Equal(t, "raft.Step", j.Stops[4].Site.Declaration().Name)
}

func TestALongWaitIsFoundOnlyByLookingFurther(t *testing.T) {
	waiting := followAsync + "disk 2 hang\n" + followAppended
	r, id := playAround(t, waiting, "process-ready 2\n"+strings.Repeat("clock 3 90%\nclock 3 100%\n", follow.Near/2+1)+"disk 2 100%\n"+followFinished)
	e := record(t, r.h, id)
	require.Equal(t, []follow.Kind{follow.Sent, follow.QueuedAfterWrite, follow.WaitsForWrite, follow.UnknownLater}, kindsOf(r.Journey(e, 1, follow.Near)))
	whole := r.Journey(e, 1, follow.Far)
	require.Equal(t, follow.Handled, whole.Stops[len(whole.Stops)-1].Kind)

	arrival := record(t, r.h, whole.Stops[len(whole.Stops)-1].Event)
	require.Equal(t, []follow.Kind{follow.UnknownEarlier, follow.WriteDone, follow.Handled}, kindsOf(r.Journey(arrival, 0, follow.Near)))
	require.Equal(t, whole, r.Journey(arrival, 0, follow.Far))
}

func TestTheReadyOfAnEvent(t *testing.T) {
	const taken = followAppended + "process-ready 2\n"
	type parts = [4]follow.Progress
	for _, test := range []struct {
		name, script string
		found        follow.Found
		parts        parts
		entries      int
	}{
		{"next", followSync + followAppended, follow.TakenNext, parts{follow.Next, follow.Waiting, follow.Empty, follow.Waiting}, 1},
		{"synchronous", followSync + taken, follow.TakenNow, parts{follow.Done, follow.Done, follow.Empty, follow.Done}, 1},
		{"queued", followAsync + taken, follow.TakenNow, parts{follow.Next}, 1},
		{"disk hangs", followAsync + "disk 2 hang\n" + taken, follow.TakenNow, parts{follow.Waiting}, 1},
		{"written", followAsync + taken + "process-append-thread 2\n", follow.TakenEarlier, parts{follow.Done}, 1},
		{"blocking", followBlocking + taken, follow.TakenNow, parts{follow.Next, follow.Waiting, follow.Empty, follow.Waiting}, 1},
		{"during a blocking write", followBlocking + taken + "tick 2\n", follow.NodeWriting, parts{}, 0},
		{"after a blocking write", followBlocking + taken + "process-append-thread 2\n", follow.TakenEarlier, parts{follow.Done, follow.Done, follow.Empty, follow.Done}, 1},
		{"nothing", followSync + taken + "tick 2\n", follow.NothingReady, parts{}, 0},
		{"down", followSync + followAppended + "crash 2\n", follow.NodeDown, parts{}, 0},
		{"paused", followSync + followAppended + "pause 2\n", follow.NodeFrozen, parts{}, 0},
	} {
		t.Run(test.name, func(t *testing.T) {
			r := newFollowRun(playStrictly(t, test.script))
			got := r.Ready(record(t, r.h, r.end()))
			require.Equal(t, core.NodeID(2), got.Node)
			require.Equal(t, test.found, got.Found)
			require.Equal(t, test.parts, parts{got.Write, got.Send, got.Apply, got.Advance})
			require.Len(t, got.Raft.Entries, test.entries)
		})
	}
}

// brokenMachine fails at its first request.
type brokenMachine struct{ *fsm.KV }

func (brokenMachine) Apply(uint64, []byte) (fsm.Response, error) {
	return fsm.Response{}, errors.New("broken")
}

func TestAReadyShowsThePartInWhichTheNodeWentDown(t *testing.T) {
	for _, test := range []struct {
		start   string
		advance follow.Progress
	}{{followSync, follow.Failed}, {followAsync, follow.Empty}} {
		sound := playStrictly(t, test.start+followAppended+"run until S1.applied = 2\n")
		h, err := history.NewOf(sound.Config(), func() fsm.StateMachine { return brokenMachine{fsm.NewKV()} }, nil)
		require.NoError(t, err)
		for _, e := range sound.Events() {
			_, err := h.Do(e)
			require.NoError(t, err)
		}
		r := newFollowRun(h)
		got := r.Ready(record(t, h, r.end()))
		require.Equal(t, [3]follow.Progress{follow.Done, follow.Failed, test.advance}, [3]follow.Progress{got.Send, got.Apply, got.Advance})
	}
}

// textWithTestID returns all text in the elements that have a data-testid.
func textWithTestID(m *panel.Model, testID string) string {
	var texts []string
	inside := map[string]bool{}
	for _, e := range m.Draw().All() {
		inside[e.Key] = inside[e.Parent] || slices.Contains(e.Attrs, vdom.Attr{Name: "data-testid", Value: testID})
		if inside[e.Key] && e.Text != "" {
			texts = append(texts, e.Text)
		}
	}
	return strings.Join(texts, " | ")
}

func TestFollowingMovesThePageUnlessItIsLocked(t *testing.T) {
	r := newFollowRun(playStrictly(t, followAsync+followAppended+"run until S1.match(S2) = 2\n"))
	sent := playStrictly(t, followAsync+followAppended).At()
	viewOf := func(id history.EventID, locked bool) panel.View {
		return panel.View{History: r.h, Event: id, End: r.end(), Fingerprint: r.h.Fingerprint(id), Locked: locked}
	}
	for _, locked := range []bool{false, true} {
		var m panel.Model
		m.Show(viewOf(r.end(), locked))
		stops := textWithTestID(&m, "source-stop")
		require.Regexp(t, `^S2 sends it \| raft.go:\d+ .* Write done, sent \| event \d+ \| S1 handles it \| raft.go:\d+$`, stops)
		for _, outdated := range []string{"", "-1", "99"} {
			require.Zero(t, m.Do("stop", outdated))
			require.Zero(t, m.Do("message", outdated))
		}

		if request := m.Do("stop", "0"); locked {
			require.Zero(t, request)
			require.Contains(t, textWithTestID(&m, "source-elsewhere"), fmt.Sprintf("This tab shows event %d.", sent))
		} else {
			require.Equal(t, sent, request.Seek)
			m.Show(viewOf(sent, false))
		}
		require.Equal(t, stops, textWithTestID(&m, "source-stop"), "the same message is followed")
		require.Contains(t, textWithTestID(&m, "source-stop-about"), "calls raft.send")
		require.Contains(t, textWithTestID(&m, "source"), strings.Split(stops, " | ")[1]+", raft.handleAppendEntries")
		require.Equal(t, "Write | MsgStorageAppend | waits | 1 | x=5 | index 2 | must sync | then | have index 2 | to S1 | on disk | to itself", textWithTestID(&m, "source-ready-write"))

		m.Do("ready-text", "")
		require.Contains(t, textWithTestID(&m, "source-ready"), "Ready MustSync=true")
		m.Do("page-event", "")
		require.Empty(t, textWithTestID(&m, "source-elsewhere"))
	}
}

// openAtEnd shows the last event of a script.
func openAtEnd(t *testing.T, text string) *panelUser {
	u := newPanelUser(t, playStrictly(t, text))
	u.show(u.viewOf(u.history.At()))
	return u
}

func TestThePictureOfAReadyClaimsNothingFalse(t *testing.T) {
	const (
		campaigned = "add-nodes 3 voters=(1,2,3)\ncampaign 1\nprocess-ready 1\n"
		// S3 learns that it may answer a read at index 2, which it lacks.
		readAhead = "propose 1 set x 1\nstabilize 1 2\ndeliver-msgs drop=(3)\nread 3 x\nprocess-ready 3\nstabilize 1 2\ndeliver-msgs 3 type=MsgReadIndexResp\n"
	)
	for _, row := range []struct{ script, testID, want string }{
		{followSync + readAhead, "source-ready-apply", "waits answer a read once index 2"},
		{followSync + readAhead + "process-ready 3\n", "source-ready-apply", "waits answer a read once index 2"},
		{followAsync + readAhead + "process-ready 3\n", "source-ready-apply", "waits answer a read once index 2"},
		{"glassraft 1\nadd-nodes 1 voters=(1)\ncampaign 1\nstabilize\nread 1 x\nprocess-ready 1\n", "source-ready-apply", "done answer a read once index 1"},
		{"glassraft 1\nconfig async-storage-writes=true\n" + campaigned, "source-ready-vote", "hold a vote request"},
		{"glassraft 1\nconfig break=vote-not-persisted\n" + campaigned, "source-ready-write", "commit 0 this buggy driver has left out the vote"},
		{"glassraft 1\n" + campaigned, "source-ready-write", "commit 0 must sync"},
	} {
		require.Contains(t, openAtEnd(t, row.script).text(row.testID), row.want, row.script)
	}
}

func TestTheBarShowsTheMessageOfTheCurrentLine(t *testing.T) {
	u := openAtEnd(t, followSync+followAppended)
	chosen := func() string { return u.textOf(u.one("aria-pressed", "true")) }
	require.Contains(t, chosen(), "MsgApp from S1")
	for _, l := range guide.Landmarks() {
		if strings.HasPrefix(l.Question, "Who sends the response") {
			u.do("run-of", fmt.Sprint(l.Line.ID))
		}
	}
	require.Contains(t, chosen(), "MsgAppResp to S1")

	u.do("message", "0")
	u.do(mirror.CommandRule, "persist")
	require.Contains(t, chosen(), "MsgApp from S1", "the user's choice stays")
}

func TestAnotherRunIsRecordedAnew(t *testing.T) {
	u := openAtEnd(t, "glassraft 1\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\n")
	view := u.viewOf(u.events[len(u.events)-1])
	view.History = play(t, "glassraft 1\nadd-nodes 3 voters=(1,2,3)\ncampaign 2\n")
	u.show(view)
	require.Empty(t, u.all("role", "treeitem"), "these are the calls of the first run")
}

func TestAMajoritysIndexLeadsToTheQuorum(t *testing.T) {
	u := openAtDecision(t, "a-write", "raftLog.maybeCommit")
	u.do(mirror.CommandDecided, mirror.MajorityIndex)
	require.Equal(t, "MajorityConfig.CommittedIndex", u.function())
}

func TestATransferToAStrangerBlamesNoSender(t *testing.T) {
	u := openAtEnd(t, followSync+"add-nodes 1\ntransfer-leadership from=1 to=4\n")
	require.Contains(t, u.text("source-card"), "from, or about, is not a member")
}
