package lessons_test

import (
	"os/exec"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
	"glassraft/web"
)

// aside is what a lesson or a challenge says about a run that it doesn't show, with such a run.
type aside struct {
	name, quote string
	from        string // the run begins like the script, up to this line; "" if it has its own beginning
	run         string
}

var asides = []aside{
	// The lesson runs for the times that it states. These runs show that no result comes earlier.
	{"write-latency", "This write took 30 ms", "propose 1 set x 1", `
expect time = 0ms
propose 1 set x 1
run until waiting = 0
expect time = 30ms`},
	{"write-latency", "It took 30 ms again", "propose 1 set x 2", `
expect time = 200ms
propose 1 set x 2
run until waiting = 0
expect time = 230ms`},
	{"write-latency", "This write took 110 ms", "propose 1 set x 3", `
expect time = 400ms
propose 1 set x 3
run until waiting = 0
expect time = 510ms`},
	{"write-latency", "It took 110 ms again", "propose 1 set x 4", `
expect time = 700ms
propose 1 set x 4
run until waiting = 0
expect time = 810ms`},
	{"write-latency", "a write takes 30 ms again", "propose 2 set x 5", `
expect time = 1085ms
propose 2 set x 5
run until waiting = 0
expect time = 1115ms`},
	{"write-latency", "215 ms after the crash", "run for 215ms", `
expect time = 810ms
run until any.role = candidate
expect time = 1025ms`},
	{"write-latency", "Only 60 ms later", "run for 60ms", `
expect time = 1025ms
run until commit = 6
expect time = 1085ms`},

	{"safe-but-stuck", "Waiting won't help", "section The way out", `
run for 30s
expect leader = none and safe`},
	{"safe-but-stuck", "PreVote and CheckQuorum don't prevent it", "", `
config prevote=true checkquorum=true
add-nodes 4 voters=(1,2,3) learners=(4)
campaign 1
stabilize
propose-conf-change 1 v4
process-ready 1
stabilize 2 3 4
propose 1 set x 2
process-ready 1
deliver-msgs 4 drop=(2,3)
stabilize 1
tick-heartbeat 1
process-ready 1
deliver-msgs 2 3 type=MsgHeartbeat
deliver-msgs drop=(2,3,4)
crash 1
run for 10s
expect leader = none and up = 3 and S2.voters = [1 2 3 4] and S4.standing = learner`},

	{"lease", "won't vote for anyone else, unless they restart", "section A clock that is right", `
partition 1 | 2,3
campaign 3
stabilize
expect S2.vote = S1
crash 2
restart 2
campaign 3
stabilize
propose 3 set x 2
stabilize
read 1 x
stabilize
expect S3.answer = ok and S1.answer = 1 and violated(Linearizability) = 1`},
	{"lease", "Fast clocks on the followers", "section A clock that is right", `
clock 2 400%
clock 3 400%
partition 1 | 2,3
run until leader != S1
propose leader set x 2
stabilize
read 1 x
stabilize
expect S1.answer = 1 and violated(Linearizability) = 1`},
	{"remove-the-leader", "nobody would lead until the next election", "", `
add-nodes 3 voters=(1,2,3) step-down-on-removal=true
campaign 1
stabilize
propose-conf-change 1 r1
stabilize
expect leader = none and term = 1
run until leader != none
expect leader != S1 and term > 1`},

	// Every node has the entry, so no leader could overwrite it. The commit index stays all the same.
	{"quiz", "even where that would be safe", "step own-term-only", `
expect every.copies(set x 5) = 1 and S2.commit = 1`},

	{"two-copies", "Here the old members must commit the removal", "", twoVoters + `
partition 1
propose-conf-change 1 r2
run for 1s
expect S1.voters = [1 2] and S2.voters = [1 2] and S2.role != leader`},

	{"three-copies", "no disk loses what it has saved", "", `
add-nodes 3 voters=(1,2,3)
campaign 1
stabilize
partition 3
propose 1 set x 5
stabilize
crash 2
wipe-disk 2
restart 2
partition 1
campaign 3
stabilize
expect S1.answer = ok and leader = S3 and S3.copies(set x 5) = 0`},

	{"prevote", "PreVote stops a node that is cut off or already behind a majority", "", behindAfterItsPreVote},

	{"broken-triangle", "there, S2 would have ignored S1", "", `
add-nodes 3 voters=(1,2,3) checkquorum=true
campaign 3
stabilize
cut 1 3
cut 3 1
run for 5s
expect S1.role = candidate and S2.leader = S3 and S2.term = 1 and leaders = 1`},

	{"remove-the-leader", "With only one voter left, S1 would even serve reads without asking anyone, so they could be stale", "", `
add-nodes 2 voters=(1,2)
campaign 1
stabilize
propose 1 set x 1
propose-conf-change 1 r1
stabilize
partition 1 | 2
campaign 2
stabilize
propose 2 set x 2
stabilize
read 1 x
stabilize
expect S2.answer = ok and S1.answer = 1 and violated(Linearizability) = 1 and mistakes = 0`},

	{"remove-the-leader", "two lost messages can now leave a cluster of two without a leader forever", "expect leader = S3 and safe", `
stabilize 3 4
propose-conf-change 3 r3
process-ready 3
deliver-msgs 4
process-ready 4
propose 3 set x 5
deliver-msgs 3
process-ready 3
expect in-flight = 2
deliver-msgs drop=(4)
run for 10s
expect S3.up and S4.up and cut = 0 and leader = none and S4.voters = [3 4]`},

	// The same write and the same losses do no harm after a hand-over.
	{"remove-the-leader", "So let the leader hand over first", "expect leader = S3 and safe", `
transfer-leadership from=3 to=4
stabilize 3 4
propose-conf-change 4 r3
process-ready 4
deliver-msgs 3
process-ready 3
propose 4 set x 5
deliver-msgs 4
process-ready 4
deliver-msgs drop=(3)
run for 10s
expect leader = S4 and S4.voters = [4] and S4.answer = ok`},

	{"checkquorum", "it ignores vote requests with a higher term, unless they are part of a hand-over", "you partition 1 | 2,3", `
transfer-leadership from=1 to=2
stabilize
expect leader = S2 and S1.vote = S2 and S3.vote = S2
campaign 1
stabilize
expect S1.term = 3 and S2.role = leader and S2.term = 2 and S3.term = 2`},

	// The write has no more copies than in the lesson's own run.
	{"figure-8-overwritten", "three logs would have ended in term 4", "section S5 comes back", `
process-ready 1
deliver-msgs 3
process-ready 3
crash 1
heal
campaign 5
stabilize
expect S3.log = [2 2 4] and S4.log = [2] and commit = 1 and leader = none and S5.votes = 2`},

	// Without CheckQuorum or PreVote, no follower responds to the old leader.
	{"two-leaders", "Here S3 just ignores them", "section One cluster again", `
heal
tick-heartbeat 1
process-ready 1
deliver-msgs 3 drop=(2,4,5)
process-ready 3
expect in-flight = 0 and S3.leader = S4`},

	// S4 has the promotion in its log. It wins as soon as it has applied it.
	{"safe-but-stuck", "this library uses a change only once it's applied", "deliver-msgs 2 3 type=MsgHeartbeat", `
expect S4.last > 5 and S4.applied < 5 and S4.standing = learner
deliver-msgs 2 3 4 type=MsgHeartbeat
process-ready 2 3 4
deliver-msgs drop=(1,2,3,4)
expect S4.applied = 5 and S4.standing = voter
crash 1
run for 5s
expect leader = S4`},

	{"joint-consensus", "Leave its transition at “auto”: with any other, this library panics on every node", "propose-conf-change 3", `
propose-conf-change 3 transition=explicit
run for 1s
expect every.panic != none and mistakes = 0`},

	{"lost-and-torn", "a torn write between two membership changes can lose a confirmed write", "", twoChanges + `
crash 2 how=torn keep=2` + electionAfterTwoChanges + `
expect violated(Leader Completeness) > 0 and mistakes = 0`},

	// Term and vote are on S2's disk all along, so it doesn't help to write them before the entries.
	{"hard-state-first", "If a crash keeps a second membership change but loses the commit index", "", twoChanges + `
expect S2.saved-term = S2.term and S2.saved-vote = S2.vote
crash 2 how=torn keep=2
expect S2.last = 3 and S2.saved-commit = 1` + electionAfterTwoChanges + `
expect leader = S2 and S2.value(x) = none and violated(Leader Completeness) > 0`},

	// An atomic write leaves nothing, or everything.
	{"hard-state-first", "save each Ready in one atomic write", "", twoChanges + `
crash 2 how=lost` + electionAfterTwoChanges + `
expect S2.role != leader and safe`},
	{"hard-state-first", "save each Ready in one atomic write", "", twoChanges + `
crash 2 how=clean` + electionAfterTwoChanges + `
expect S2.role != leader and safe`},
}

const twoVoters = `
add-nodes 2 voters=(1,2)
campaign 1
stabilize`

// twoChanges ends when S2 is about to write two membership changes, and the commit index that covers them.
const twoChanges = `
add-nodes 3 voters=(1,2,3)
campaign 1
stabilize
add-nodes 2
propose-conf-change 1 v4
stabilize 1 3 4
tick-heartbeat 1
stabilize 1 3 4
propose-conf-change 1 v5
stabilize 1 3 4 5
tick-heartbeat 1
stabilize 1 3 4 5
deliver-msgs 2 type=MsgApp`

// electionAfterTwoChanges commits a write without S2 and S3, and then lets S2 ask S3 for its vote.
const electionAfterTwoChanges = `
deliver-msgs drop=(2)
propose 1 set x 1
stabilize 1 4 5
deliver-msgs drop=(2,3)
expect S1.answer = ok
restart 2
stabilize 2
campaign 2
stabilize 2 3`

func TestAsidesAreTrue(t *testing.T) {
	t.Parallel()
	for _, a := range asides {
		t.Run(a.name, func(t *testing.T) {
			t.Parallel()
			a.check(t, lessonText(t, a.name))
		})
	}
}

// check requires that a script has the quote, and that the run goes as it expects.
func (a aside) check(t *testing.T, text string) {
	require.True(t, strings.Contains(strings.Join(strings.Fields(text), " "), a.quote), "it doesn't say %q", a.quote)
	beginning := "glassraft 1"
	if a.from != "" {
		var found bool
		beginning, _, found = strings.Cut(text, "\n"+a.from+"\n")
		require.True(t, found, a.from)
	}
	file, err := script.Parse(beginning + a.run + "\n")
	require.NoError(t, err)
	result, err := script.Run(file)
	require.NoError(t, err)
	require.Empty(t, result.Differences)
}

// A lesson that reports a fault of the library names the version that runs it.
func TestLessonsNameTheVersionOfTheLibrary(t *testing.T) {
	t.Parallel()
	version, err := exec.Command("go", "list", "-m", "-f", "{{.Version}}", "go.etcd.io/raft/v3").Output()
	require.NoError(t, err)
	named := regexp.MustCompile(`etcd/raft\s+(v[\d.]*\d)`)
	require.Regexp(t, named, lessonText(t, "vote-for-a-lost-log"))
	for _, l := range web.Lessons() {
		for _, match := range named.FindAllStringSubmatch(l.Text, -1) {
			require.Equal(t, strings.TrimSpace(string(version)), match[1], "%s: check whether the library still has this fault", l.Name)
		}
	}
}
