package main

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/script"
	"glassraft/wasm/app/reference"
	"glassraft/wasm/source/guide"
	"glassraft/wasm/source/replay"
	"glassraft/wasm/source/terminal"
)

func TestGuideFitsTheLibrary(t *testing.T) {
	require.NoError(t, guide.Check())
	for _, section := range reference.Sections() {
		for _, item := range section.Items {
			if item.Lesson != "" {
				require.Contains(t, guide.RulesAt(guide.LineOf(item.ID)), item.ID)
			}
		}
	}
}

// firstWith returns the first event of a script's first run whose description has all these words. That has the event, the type of
// its message, the types of its effects, the library's log, and "commits" if the commit index moves.
func firstWith(t *testing.T, h *history.History, words ...string) history.EventID {
	t.Helper()
	require.NoError(t, h.Seek(h.End(h.Children(history.Start)[0])))
	line := slices.Clone(h.Line())
	c, err := core.NewCluster(h.Config())
	require.NoError(t, err)
	for _, id := range line {
		text := h.Event(id).String()
		if d, is := h.Event(id).(core.Deliver); is {
			m, err := c.Message(d.Msg)
			require.NoError(t, err)
			text += fmt.Sprintf(" gets %v.", m.Raft.GetType())
		}
		effects, err := c.Do(h.Event(id))
		require.NoError(t, err)
		for _, fx := range effects {
			text += fmt.Sprintf(" %T", fx)
			if logged, is := fx.(core.Logged); is {
				text += " " + logged.Line
			} else if s, is := fx.(core.StateChanged); is && s.After.Commit > s.Before.Commit {
				text += " commits"
			}
		}
		if !slices.ContainsFunc(words, func(word string) bool { return !strings.Contains(text, word) }) {
			return id
		}
	}
	require.FailNow(t, "no such event", words)
	return history.Start
}

// describeDecision returns the deciding function and the result of the last part of the line's condition, with its meaning.
func describeDecision(e *replay.Event) string {
	line := guide.Decision(e)
	if line == nil {
		return "none"
	}
	if len(line.Conditions) == 0 {
		return line.In.Function.Name
	}
	last := line.Conditions[len(line.Conditions)-1]
	return fmt.Sprintf("%s %t: %s", line.In.Function.Name, last.Holds, guide.Meaning(last.Site))
}

func TestDecisionFitsWhatHappened(t *testing.T) {
	runs := map[string]*history.History{}
	for _, row := range []struct{ lesson, words, want string }{
		{"first-election", "TimerFired", "raft.tickElection true: Its election timeout has run out"},
		{"first-election", "cast MsgVote", "raft.Step true: The candidate’s log is at least as up to date"},
		{"first-election", "rejected MsgVote", "raft.Step false: The request is only a pre-vote"},
		{"first-election", "became leader", "MajorityConfig.VoteResult true: A majority has said yes"},
		{"first-election", "MsgAppResp.,commits", "raftLog.maybeCommit true: That entry is from this term"},
		{"first-election", "MsgApp.,commits", "raftLog.commitTo true: The new commit index is higher"},
		{"first-election", "TimeoutSet", "none"},
		{"who-may-lead", "rejected MsgVote", "raftLog.isUpToDate false: "},
		{"log-repair", "rejected MsgApp", "raftLog.maybeAppend true: This log lacks the entry before"},
		{"log-repair", "found conflict", "raftLog.findConflict true: This log lacks that entry"},
		{"slow-follower", "sent snapshot", "raft.maybeSendAppend true: The leader’s log lacks the entry before"},
		{"slow-follower", "restored snapshot", "raft.restore"},
		{"hand-over", "lower term", "raft.Step true: The message is from an earlier term"},
		{"hand-over", "RequestDropped", "stepLeader true: A leadership transfer is in progress"},
		{"one-at-a-time", "ignoring conf change", "stepLeader true: An entry that may be a membership change"},
		{"too-new-to-read", "read ", "stepLeader true: The leader has committed nothing in its own term yet"},
		{"hard-state-first", "NodePanicked", "raft.loadState true: The saved commit index is beyond the end of the log"},
	} {
		if runs[row.lesson] == nil {
			runs[row.lesson] = playLesson(t, row.lesson)
		}
		h := runs[row.lesson]
		e := record(t, h, firstWith(t, h, strings.Split(row.words, ",")...))
		require.Contains(t, describeDecision(e), row.want, "%s: %s", row.lesson, row.words)
	}
}

// oldEntryScript gets an entry of term 1 onto a majority in term 2, before the leader's own entry.
const oldEntryScript = `glassraft 1
config max-size-per-msg=0 max-committed-size-per-ready=1000 without=own-term-commit
add-nodes 3 voters=(1,2,3)
campaign 1
stabilize
partition 1 | 2,3
propose 1 x
stabilize
crash 1
restart 1
heal
campaign 1
stabilize
`

func TestDecisionShowsWhyAnOldEntryIsNotCommitted(t *testing.T) {
	h := play(t, oldEntryScript)
	e := record(t, h, firstWith(t, h, "RuleIgnored"))
	require.Equal(t, "raftLog.maybeCommit false: That entry is from this term", describeDecision(e))
	line := guide.Decision(e)
	require.Equal(t, []string{"2 > 1", "1 = 2"}, []string{guide.Comparison(line.Conditions[1]), guide.Comparison(line.Conditions[2])})
	notes := guide.Interventions(e)
	require.Len(t, notes, 1)
	require.Same(t, line.Site, notes[0].Line)
	require.Contains(t, notes[0].Text, "raises its commit index from outside")
}

func TestEachSwitchedOffRuleIsNotedAtItsLine(t *testing.T) {
	for _, rule := range core.AllRules() {
		text, err := os.ReadFile("../../core/testdata/rules/" + rule.String() + ".txt")
		require.NoError(t, err)
		h := play(t, string(text))
		notes := guide.Interventions(record(t, h, firstWith(t, h, "RuleIgnored")))
		require.True(t, slices.ContainsFunc(notes, func(n guide.Intervention) bool {
			return n.Line != nil && strings.Contains(n.Text, rule.Title()) && !strings.Contains(n.Text, "changes no decision")
		}), "%v: %v", rule, notes)
	}
}

func TestAValueThatASwitchHasSetIsNotedAlsoIfItDecidesNothing(t *testing.T) {
	const elected = "add-nodes 3 voters=(1,2,3)\nadd-nodes 2\ncampaign 1\nstabilize\n"
	for _, row := range []struct{ without, script, want string }{
		{"one-change", "propose-conf-change 1 v4 transition=explicit\npropose-conf-change 1\n", "Glassraft sets it to 0"},
		{"read-majority", "tick-heartbeat 1\nprocess-ready 1\ndeliver-msgs 2\nprocess-ready 2\ndeliver-msgs 1\n", "lease-based reads"},
	} {
		h := playStrictly(t, "glassraft 1\nconfig without="+row.without+"\n"+elected+row.script)
		note := guide.Interventions(record(t, h, h.At()))[0]
		require.Contains(t, note.Text, row.want)
		require.Equal(t, "stepLeader", note.Line.Declaration().Name)
	}
}

const threeNodesScript = "glassraft 1\nadd-nodes 3 voters=(1,2,3)\n"

func TestTreeFoldsTicksAndNotesTheTimeout(t *testing.T) {
	h := play(t, threeNodesScript+"set-randomized-election-timeout 1 timeout=20\n")
	_, err := h.Do(core.Tick{Node: 1, Count: 25})
	require.NoError(t, err)
	e := record(t, h, h.At())
	var repeats []int
	for _, row := range guide.Tree(e, false) {
		repeats = append(repeats, row.Repeats)
	}
	require.Equal(t, []int{19, 1, 5}, repeats)
	timer, _ := h.Cluster().Nodes()[0].Timer()
	require.Equal(t, 20, timer.Total)
	timer, _ = e.After.Nodes()[0].Timer()
	notes := guide.Interventions(e)
	require.Equal(t, "raft.resetRandomizedElectionTimeout", notes[1].Line.Parent.Name)
	require.Contains(t, notes[1].Text, fmt.Sprintf("that of S1 is %d.", timer.Total))
}

func TestTerminalPrintsACommit(t *testing.T) {
	h := play(t, threeNodesScript+"campaign 1\nstabilize\n")
	id := firstWith(t, h, "MsgAppResp.", "commits")
	request := terminal.Request{Run: script.Save(h), Events: []terminal.Event{{ID: id, Fingerprint: h.Fingerprint(id)}}}
	printed := func() string {
		var b strings.Builder
		require.NoError(t, terminal.Print(&b, request))
		return strings.Join(strings.Fields(b.String()), " ")
	}
	text := printed()
	for _, want := range []string{
		"a changed copy", "Calls on S1", "MaybeUpdate S2: 0 → 1", "raftLog.maybeCommit true ← decides", "commitTo 0 → 1", "bcastAppend 1 message",
		"1 = 1 That entry is from this term", "Rule: Commit by majority, in your term",
	} {
		require.Contains(t, text, want)
	}
	require.NotContains(t, text, "lastIndex")
	request.Small = true
	require.Contains(t, printed(), "lastIndex")
	request.Lines = true
	require.Contains(t, printed(), "[1 > 0, true] [1 = 1, true] ← decides")

	request.Events[0].Fingerprint++
	require.ErrorIs(t, terminal.Print(&strings.Builder{}, request), replay.ErrDiffers)
}
