package lessons_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/web"
)

// challengeAsides lists the qualifications in the challenges' texts, each with a run that shows why it is needed.
var challengeAsides = []aside{
	{"outsider", "The majority that stored a write in the write's own term", "", lostFromAMajority},
	{"last-act", "A majority stored it in the write's own term", "", lostFromAMajority},
	{"last-act", "a majority had already stored the entry in the entry's own term", "", lostFromAMajority},
	{"empty-promise", "A leader commits an entry of its own term once a majority has it", "", lostFromAMajority},

	{"heckler", "A node that is already behind a majority gets too few pre-votes", "", behindAfterItsPreVote},

	{"sleeping-beauty", "it can end too late even with correct clocks", "", `
config seed=1 checkquorum=true read-only=lease-based
add-nodes 3 voters=(1,2,3)
campaign 1
stabilize
run for 60ms
partition 1
run until leaders = 2 within 300ms`},
	{"sleeping-beauty", "A leader that is cut off steps down within two election timeouts", "", `
config checkquorum=true read-only=lease-based
add-nodes 3 voters=(1,2,3)
campaign 1
stabilize
partition 1
run for 200ms
expect S1.role = leader
run until S1.role = follower within 100ms`},

	// A third voter leaves the majority at two.
	{"spare-part", "A fourth voter raises the majority at once", "", twoVoters + `
add-nodes 2
crash 3
crash 4
propose-conf-change 1 v3
stabilize
propose 1 set x 1
propose-conf-change 1 v4
stabilize
propose 1 set x 2
stabilize
expect S1.voters = [1 2 3 4] and S1.value(x) = 1`},

	// The new voters differ by two, and still can't commit without one of the old ones.
	{"double-take", "If they differ by more, they may not", "", twoVoters + `
add-nodes 2
propose-conf-change 1 v3 v4
run for 500ms
expect every.voters = [1 2 3 4] and not any.joint
partition 3,4
run for 2s
expect S3.role != leader and S4.role != leader`},

	{"last-node-standing", "in this library only while a majority of the old cluster", "", twoVoters + `
crash 2
propose-conf-change 1 r2
run for 1s
expect S1.voters = [1 2]`},

	// S2's first entry is committed at index 2, which settles the write at index 3 as well.
	{"back-from-the-dead", "Once some entry is committed at its index, its fate is settled", "", `
add-nodes 3 voters=(1,2,3)
campaign 1
stabilize
partition 1
propose 1 set x 4
propose 1 set x 5
campaign 2
stabilize
expect S1.last = 3 and commit = 2
crash 1
restart 1
heal
campaign 1
campaign 1
stabilize
expect S1.term = 3 and S1.role != leader`},

	{"stuck-halfway", "After a failed hand-over, propose any entry", "", `
add-nodes 4 voters=(1,2,3) learners=(4)
campaign 1
stabilize
crash 3
propose-conf-change 1 v4 r2
transfer-leadership from=1 to=3
run for 500ms
restart 3
run for 10s
expect every.joint and leader = S1 and term = 1
propose 1 set x 5
run for 500ms
expect not S1.joint and recovery = works`},

	// The same write and the same lost messages do no harm if the longer log is at the node that stays.
	{"empty-throne", "Hand the leadership over before you remove a leader", "", `
config step-down-on-removal=true prevote=true checkquorum=true
add-nodes 2 voters=(1,2)
campaign 1
stabilize
transfer-leadership from=1 to=2
stabilize
propose-conf-change 2 r1
stabilize 2
stabilize 1
propose 2 set x 5
stabilize 2
deliver-msgs drop=(1)
expect S2.voters = [2] and S2.last > S1.last and recovery = works`},

	{"crowns-for-all", "no cluster of any size can have three leaders at once", "", threeLeaders},
	{"three-crowns", "Several old leaders can linger", "", threeLeaders},
}

// lostFromAMajority is Figure 8 with three nodes: x = 5 reaches its second disk only in a later term.
const lostFromAMajority = `
config max-size-per-msg=0 max-committed-size-per-ready=no-limit
add-nodes 3 voters=(1,2,3)
campaign 1
stabilize
partition 1
propose 1 set x 5
stabilize
campaign 3
run until S3.role = leader
partition 3
stabilize
crash 1
restart 1
campaign 1
campaign 1
run until S2.last = 2 within 1s
partition 1
stabilize
expect S1.copies(set x 5) = 1 and S2.copies(set x 5) = 1 and S2.last = 2
crash 3
restart 3
campaign 3
campaign 3
stabilize
heal
run for 500ms
expect every.copies(set x 5) = 0 and safe`

// behindAfterItsPreVote lets S3 fall behind while its pre-vote is on its way. It can't win, but it unseats S1.
const behindAfterItsPreVote = `
config prevote=true
add-nodes 3 voters=(1,2,3)
campaign 1
stabilize
campaign 3
process-ready 3
deliver-msgs 2 drop=(1)
process-ready 2
cut 1 3
propose 1 set x 5
stabilize 1 2
expect S1.answer = ok and S3.term = 1
stabilize
expect S3.term = 2 and leaders = 0`

const threeLeaders = `
add-nodes 5 voters=(1,2,3,4,5)
campaign 1
stabilize
partition 1
campaign 2
stabilize
partition 1 | 2 | 3,4,5
campaign 3
stabilize
expect leaders = 3`

func TestAsidesOfChallengesAreTrue(t *testing.T) {
	t.Parallel()
	all := web.Challenges()
	for _, a := range challengeAsides {
		t.Run(a.name, func(t *testing.T) {
			t.Parallel()
			i := slices.IndexFunc(all, func(c web.Challenge) bool { return c.Name == a.name })
			require.GreaterOrEqual(t, i, 0)
			a.check(t, all[i].Text)
		})
	}
}
