package narration_test

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/view"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/dialogs/setup"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/narration"
	"glassraft/wasm/picture/panels"
	"glassraft/wasm/picture/requests"
	"glassraft/wasm/scene"
)

func openCase(t *testing.T, name string) *lecture {
	text, err := os.ReadFile("testdata/cases/" + name + ".txt")
	require.NoError(t, err)
	l := newLecture(t, 3, func(*core.Config) {})
	require.NoError(t, l.Atomically(func() error { return l.Load(string(text)) }))
	return l
}

// goBackTo presses Back until the headline has some words.
func (l *lecture) goBackTo(words string) *narration.Description {
	for h := l.Session.History(); !strings.Contains(l.Cards.Description().Headline, words); {
		require.Greater(l.t, h.Depth(h.At()), 1, "no headline has %q:\n%s", words, &l.text)
		require.NoError(l.t, l.Update(app.Act{ID: action.Back}))
	}
	return l.Cards.Description()
}

func TestStopsClaimOnlyWhatHappened(t *testing.T) {
	for _, row := range []struct{ script, headline, sentence string }{
		{"deposed-leader-crashes", "S1 crashed", "It loses what it had in memory"},
		{"double-vote-untold", "S3 votes for S1", "S3 had already voted for S2."},
		{"head-start", "S3 times out", "S3’s timeout was 288 ms."},
		{"refusal-untold", "; S5 refuses S2’s append request", "the leader’s log wins"},
		{"split-by-a-wall", "S3 falls short", "No answer has come from S1 or S2"},
		{"story-wait-without-cause", "still waiting", "the window of unacknowledged appends to S2 and S3 is full"},
	} {
		t.Run(row.script, func(t *testing.T) {
			require.Contains(t, openCase(t, row.script).goBackTo(row.headline).Sentence, row.sentence)
		})
	}
}

func TestARetryChangesNext(t *testing.T) {
	s := openCase(t, "no-node-changed").goBackTo("S2 retries")
	require.Contains(t, s.Explanation.Changes, view.Change{Node: 2, What: "next for S3", Before: "2", After: "1"})
}

func TestARefusedChangeIsNotStuck(t *testing.T) {
	l := openCase(t, "refused-change-stuck")
	require.Equal(t, "4 requests are stuck at S1", l.Cards.Description().Headline)
	stuck := 0
	for _, chip := range requests.Chips(&l.Session, requests.Focus{}) {
		if chip.Stuck {
			stuck += chip.Count
		}
	}
	require.Equal(t, 4, stuck)
}

func TestFigure7TellsItsRefusals(t *testing.T) {
	l := newLecture(t, 3, func(*core.Config) {})
	pagetest.Act(t, l.Model, action.NewCluster, setup.Figure7)
	pagetest.Send(t, l.Model, app.Submit{})
	l.play("campaign 1; 5")
	require.Contains(t, l.text.String(), "S4 and S5 refuse to vote for S1; S2, S3, S6 and S7 vote for S1.")
	require.Contains(t, l.text.String(), "; S2, S3, S6 and S7 refuse S1’s append request.")
}

func TestTheReadersDuplicateHasAStop(t *testing.T) {
	l := newLecture(t, 3, func(*core.Config) {})
	l.play("go; propose $L set x 1")
	l.play("!; " + core.Duplicate{Msg: l.Cards.Description().Marks.Sent[0]}.String() + "; go")
	require.Regexp(t, `ms  S\d gets the duplicate`, l.text.String())
}

func TestNodesThatIgnoreADeposedLeaderShareAStop(t *testing.T) {
	for seed := range uint64(6) {
		l := newLecture(t, 5, func(c *core.Config) { c.Seed = seed })
		l.play("go; partition $L,$F; go; propose $L set x 1; go; propose $N set x 2; go; !; heal; go")
		require.NotRegexp(t, `ms  [^.]* ignore.*\n.*\n.* ms  [^.]* ignore`, l.text.String())
	}
}

func TestThePaperIsNotCreditedWithWhatOnlyTheLibraryDoes(t *testing.T) {
	const oldLog = "go; crash $F; propose $L set x 1; propose $L set x 2; go; crash $L; restart $F; "
	for _, row := range []struct {
		steps, headline, rule string
		hasOptions            bool // PreVote and CheckQuorum
	}{
		{"go; cut $F $L; cut $F $G; campaign $F; 3", "’s message", "replies with its own term", false},
		{"campaign 1; campaign 2; go", "gives up", "stays a candidate", false},
		{"go; propose $F set x 1", "forwards", "tells the client who leads", false},
		{"go; propose $L set x 1; go; crash $F; restart $F; go", "applies", "loses the commit index", false},
		{"go; crash $F; restart $F", "restarted", "loses the commit index", false},
		{"go; transfer-leadership from=$L to=$F; go", "asks for votes", "no leadership transfer", false},
		{"go; propose-conf-change $L\nl$F; go", "commits", "as soon as it is in its log", false},
		{"go; propose-conf-change $L\nr$L; go", "still leads", "removed leader steps down", false},
		{oldLog + "campaign $G; go", "retries", "by one entry", false},
		{oldLog + "campaign $F; go", "times out", "doesn’t restart the election timer", false},
		{"1", "pre-votes", "at once", true},
		{"go; partition $L; 12", "steps down", "goes on leading", true},
		{"go; propose $L set x 1; go", "commits", "", false},
		{"go; crash $L; go", "times out", "", false},
	} {
		t.Run(row.headline, func(t *testing.T) {
			l := newLecture(t, 3, func(c *core.Config) {
				c.Seed, c.Options.PreVote, c.Options.CheckQuorum = 1, row.hasOptions, row.hasOptions
			})
			l.play(row.steps)
			s := l.goBackTo(row.headline)
			l.Panels.Tab = panels.TabWhy
			require.Contains(t, strings.Join(scenetest.TextsOf(scene.Draw(l.Model), "why-paper"), ""), row.rule, l.text.String())
			require.Equal(t, row.rule != "", s.Source == "")
		})
	}
}

// wordsAfter presses buttons in the page's first cluster, and returns what the page has said. "crash:2" names a node, and "rest"
// presses Next until the page sums up.
func wordsAfter(t *testing.T, buttons string) (said string) {
	config, nodes := app.DefaultCluster()
	l := newLecture(t, nodes, func(c *core.Config) { *c = config })
	press := func(id action.ID, arg string) (sumsUp bool) {
		require.NoError(t, l.Update(app.Act{ID: id, Arg: arg}), id)
		if now := l.Session.Situation(); now != nil {
			said += now.Headline + ". " + now.Sentence + "\n"
			return true
		}
		said += l.describe()
		return false
	}
	for button := range strings.FieldsSeq(buttons) {
		if id, arg, _ := strings.Cut(button, ":"); id != "rest" {
			press(action.ID(id), arg)
			continue
		}
		for presses := 0; !press(action.Next, ""); presses++ {
			require.Less(t, presses, 40, said)
		}
	}
	return said
}

func TestFreePlayMakesNoFalseClaim(t *testing.T) {
	for _, row := range []struct{ name, buttons, says, never string }{
		{"a retry while a snapshot is pending", "rest crash:5 propose rest snapshot:1 restart:5 read rest", "S1 sends S5 a snapshot", "retries"},
		{"a term that was won", "rest crash:1 crash:2 rest crash:4 crash:5 rest restart-all rest", "wins term 2", "share the votes of term 2"},
		{"a replaced leader", "rest isolate:1 rest demote:3 rest remove:1 rest heal rest", "ignore S1’s message", "ignores the leader, S1"},
		{"a candidate whose disk hangs", "rest crash:3 remove:2 rest crash:1 restart:3 disk-hang:3 rest", "the disk of S3 hangs", "refuses shorter logs"},
		{"a term that a node has just entered", "rest crash:1 rest read restart:1 crash:4 rest", "in term 2, so they answer", "still in term"},
		{"an unsaved snapshot", "rest crash:3 propose rest snapshot:1 restart:3 disk-hang:3 rest", "S1 leads without S3", "needs entries"},
	} {
		t.Run(row.name, func(t *testing.T) {
			said := wordsAfter(t, row.buttons)
			require.Contains(t, said, row.says)
			require.NotContains(t, said, row.never)
		})
	}
}

func TestStopsAboutStorageSayOnlyWhatApplies(t *testing.T) {
	const (
		first    = "go; propose $L @anna/2 set x 1; go; !; "
		deposed  = "go; partition $L; propose $L set x 1; propose $L set x 2; propose $L set x 3; go; "
		compacts = "snapshot $N; compact $N 2; !; heal; go"
	)
	for _, row := range []struct{ name, steps, says, never string }{
		{"a duplicate", first + "propose $L @anna/2 set x 1; go", "skips the duplicate of x=1 and answers. This request was already applied at index 2", "skip x=1"},
		{"a reused number", first + "propose $L @anna/2 set x 2; go", "skips x=2 and answers", "duplicate"},
		{"a lower number", first + "propose $L @anna/1 set x 1; go", "skips x=1 and answers", "duplicate"},
		{"a log that shrinks", deposed + "disk $L hang; !; heal; go", "The log has changed only in memory", "grown"},
		{"a snapshot over later entries", deposed + compacts, "even later entries", "retries"},
		{"a snapshot over a short log", lagging + "; go", "so it replaces the state machine.", "later entries"},
		{"a restart", "go; crash $F; !; restart $F", "commit index 1. ", "paper"},
		{"a disk that hangs", "go; !; disk $F hang", "began to hang. Raft keeps running", "hangs"},
		{"a disk with waiting writes", "go; disk $F hang; propose $L set x 1; go; !; disk $F 100%", "works again. It will do the waiting writes", "again. S"},
		{"a disk without waiting writes", "go; disk $F hang; !; disk $F 100%", "works again. No writes were waiting", "It will do"},
	} {
		t.Run(row.name, func(t *testing.T) {
			l := newLecture(t, 3, func(*core.Config) {})
			l.play(row.steps)
			require.Contains(t, l.text.String(), row.says)
			require.NotContains(t, l.text.String(), row.never)
		})
	}
}

func TestARetryNamesTheHintAndWhatTheLeaderMakesOfIt(t *testing.T) {
	for script, sentence := range map[string]string{
		"hint-of-an-earlier-term": "S3 refused, and hinted that it has term 1 at index 4, so S1 skips its own entries from later terms.",
		"hint-of-a-short-log":     "S3 refused, and hinted that the logs can’t match beyond index 1, so S1 jumps to the entry after it.",
	} {
		require.Equal(t, sentence, openCase(t, script).goBackTo("S1 retries from index 2 for S3").Sentence)
	}
}
