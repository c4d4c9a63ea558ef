package main

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/anishathalye/porcupine"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"glassraft/fsm"
)

func TestDemonstration(t *testing.T) {
	const want = `Alice sets x. S2 reads x = a
S3 misses 30 writes, restarts and catches up. S3 reads x = b30
S4 replaces S1, and Alice appends to x. S4 reads x = b30c
All nodes restart. S2 reads x = b30c
`
	synctest.Test(t, func(t *testing.T) {
		var out strings.Builder
		demonstrate(&out)
		require.Equal(t, want, out.String())
	})
}

func TestLinearizableInStorms(t *testing.T) {
	const seeds uint64 = 10
	seen := tally{}
	for seed := range seeds {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			var history []porcupine.Operation
			synctest.Test(t, func(t *testing.T) { history = runStorm(newStorm(t, seed), seen) })
			require.True(t, porcupine.CheckOperations(register, history), "the clients' history is not linearizable")
		})
	}
	t.Log(seen)
	for _, what := range []string{
		lost, duplicated, overtaken, partitioned, snapshotSent, snapshotLost, snapshotInstalled, crashBeforeSync,
		crashAfterSync, crashAfterSend, powerCut, voteGranted, writeRetried, written, readDone, replaced,
	} {
		assert.Positive(t, seen[what], "never: %s", what)
	}
}

// runStorm runs a cluster through a storm, and returns the clients' history. Every request must succeed in the end.
func runStorm(s *storm, seen tally) (history []porcupine.Operation) {
	ctx, cancel := context.WithTimeout(context.Background(), 3*stormDuration)
	defer cancel()
	c := &cluster{disturb: s.disturb}
	c.bootstrap()

	users := make([]*user, 5)
	finished := make(chan struct{})
	for i := range users {
		u := &user{cluster: c, name: fmt.Sprint("user", i), storm: s, id: i, seen: tally{}}
		users[i] = u
		go func() { u.work(ctx); finished <- struct{}{} }()
	}
	members := operate(ctx, s, c, seen)
	for range users {
		<-finished
	}

	// Every member must catch up, and find the data and the members on its own disk after a restart.
	for range 2 {
		for _, id := range members {
			users[0].record(operation{verb: "get"}, func() (fsm.Response, error) { return users[0].readAt(ctx, id, "x") })
		}
		for _, id := range members {
			c.node(id).stop()
			assert.ElementsMatch(s.t, members, c.node(id).members.GetVoters(), "the voters of S%d", id)
			c.restart(id)
		}
	}
	c.stop()
	for _, u := range users {
		history = append(history, u.history...)
		seen.add(u.seen)
	}
	for _, h := range s.hosts {
		seen.add(h.seen)
	}
	return history
}

// operate replaces a member, and restarts the nodes that have crashed. It returns the members once that is done and
// the storm is over.
func operate(ctx context.Context, s *storm, c *cluster, seen tally) []uint64 {
	old, added := 1+s.seed%3, c.add()
	members := []uint64{1, 2, 3, added}
	result := make(chan error, 1)
	time.AfterFunc(stormDuration/6, func() { result <- (&client{cluster: c}).replace(ctx, old, added) })

	random := s.source(100)
	for isLast := false; !isLast; {
		isLast = !s.isRaging() && len(members) == 3
		time.Sleep(50 * time.Millisecond)
		select {
		case err := <-result:
			assert.NoError(s.t, err, "the membership change")
			c.node(old).stop()
			members = slices.DeleteFunc(members, func(id uint64) bool { return id == old })
			if s.isRaging() {
				seen[replaced]++
			}
		default:
		}
		isPowerCut := s.isRaging() && random.IntN(60) == 0
		if isPowerCut {
			seen[powerCut]++
			for _, id := range members {
				c.node(id).cancel()
			}
		}
		for _, id := range members {
			if isPowerCut || hasStopped(c.node(id)) {
				c.restart(id)
			}
		}
	}
	return members
}

func hasStopped(n *node) bool {
	select {
	case <-n.done:
		return true
	default:
		return false
	}
}

// user is a client that records its history.
type user struct {
	client
	*storm
	id      int
	seen    tally
	history []porcupine.Operation
}

// work makes requests while the storm lasts. Two users write, and the others read from any node.
func (u *user) work(ctx context.Context) {
	random := u.source(200 + uint64(u.id))
	for i := 0; u.isRaging(); i++ {
		op, success, turn := operation{verb: "get"}, readDone, u.turn
		if u.id < 2 {
			op, success = operation{"append", fmt.Sprintf("%d.%d_", u.id, i)}, written
			if random.IntN(10) == 0 {
				op.verb = "set"
			}
			u.record(op, func() (fsm.Response, error) { return u.write(ctx, op.verb+" x "+op.value) })
			if u.turn != turn {
				u.seen[writeRetried]++
			}
		} else {
			u.turn = random.IntN(nodesMax)
			u.record(op, func() (fsm.Response, error) { return u.read(ctx, "x") })
		}
		if u.isRaging() {
			u.seen[success]++
		}
		time.Sleep(time.Duration(1+random.IntN(15)) * time.Millisecond)
	}
}

func (u *user) record(op operation, request func() (fsm.Response, error)) {
	call := time.Since(u.begin)
	response, err := request()
	if assert.NoError(u.t, err, "%s of %s never succeeded", op.verb, u.name) {
		u.history = append(u.history, porcupine.Operation{
			ClientId: u.id, Input: op, Output: response, Call: int64(call), Return: int64(time.Since(u.begin)),
		})
	}
}

type operation struct{ verb, value string }

// register specifies the key x without fsm's help. An append that takes effect twice doesn't fit it.
var register = porcupine.Model{
	Init: func() any { return "" },
	Step: func(state, input, output any) (bool, any) {
		x, op, response := state.(string), input.(operation), output.(fsm.Response)
		switch op.verb {
		case "set":
			return response.Status == fsm.StatusOK, op.value
		case "append":
			return response.Status == fsm.StatusOK, x + op.value
		}
		return response.Value == x, x
	},
}
