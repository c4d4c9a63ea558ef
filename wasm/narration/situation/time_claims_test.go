package situation_test

import (
	"slices"
	"strings"

	"glassraft/core"
	"glassraft/wasm/narration/situation"
)

// eachEffect replays the run on a cluster of its own.
func (w witness) eachEffect(see func(*core.Cluster, core.Effect)) {
	c, err := core.NewCluster(w.Config())
	w.NoError(err)
	for _, e := range w.events {
		effects, err := c.Do(e)
		w.NoError(err)
		see(c, nil)
		for _, fx := range effects {
			see(c, fx)
		}
	}
}

// requireBars checks the time of each write that was sent once.
func (w witness) requireBars(writes []situation.Write) {
	if writes == nil {
		return
	}
	asked, took := map[core.HandleID]core.Time{}, map[core.HandleID]core.Time{}
	w.eachEffect(func(c *core.Cluster, fx core.Effect) {
		for _, n := range c.Nodes() {
			if h := n.Asked(); h != nil {
				if _, isKnown := asked[h.ID]; !isKnown {
					asked[h.ID] = c.Now()
				}
			}
		}
		if done, is := fx.(core.RequestDone); is {
			took[done.Handle] = c.Now() - asked[done.Handle]
		}
	})
	for _, write := range writes {
		if write.Retries == 0 && write.Client == 0 {
			w.Equal(took[write.Handle], write.Took)
		}
	}
}

// clients returns the sorted times of the clients' writes that were answered at a leader, or else of the others. It also counts all requests.
func (w witness) clients(atLeader bool) (times []core.Time, requests, givenUp int) {
	began, isRead, askedLeader := map[core.ClientID]core.Time{}, map[core.ClientID]bool{}, map[core.ClientID]bool{}
	w.eachEffect(func(c *core.Cluster, fx core.Effect) {
		switch fx := fx.(type) {
		case core.ClientSent:
			askedLeader[fx.Client] = c.Nodes()[fx.Node-1].Up() && c.Nodes()[fx.Node-1].IsLeader()
			if fx.Attempt == 1 {
				began[fx.Client], isRead[fx.Client] = c.Now(), fx.Read || strings.Contains(fx.Request, " get ")
			}
		case core.ClientDone:
			requests++
			if fx.Result.Outcome != core.Answered {
				givenUp++
			} else if !isRead[fx.Client] && askedLeader[fx.Client] == atLeader {
				times = append(times, c.Now()-began[fx.Client])
			}
		}
	})
	slices.Sort(times)
	return times, requests, givenUp
}

// takes reports whether a disk's speed turns a configured time into some milliseconds.
func takes(n *core.Node, configured core.Time, ms string) bool {
	return !n.DiskHangs() && inMs(configured*1000/core.Time(n.DiskSpeed())) == inMs(duration(ms, "ms"))
}

var timeClaims = map[string]func(w witness, s []string){
	`A disk write on [^.]* takes ([\d.]+) to ([\d.]+) ms and a round trip (\d+) to (\d+) ms, but (S\d)’s election timeout is (\d+)`: func(w witness, s []string) {
		asker := w.node(s[5])
		w.True(slices.ContainsFunc(w.Nodes(), func(n *core.Node) bool { return takes(n, w.Config().Disk.WriteMin, s[1]) }))
		w.True(slices.ContainsFunc(w.Nodes(), func(n *core.Node) bool { return takes(n, w.Config().Disk.WriteMax, s[2]) }))
		w.True(slices.ContainsFunc(w.Nodes(), func(n *core.Node) bool {
			there, _, _ := w.Link(core.LinkID{From: asker.ID(), To: n.ID()})
			back, _, _ := w.Link(core.LinkID{From: n.ID(), To: asker.ID()})
			if w.IsFar(n.ID()) != w.IsFar(asker.ID()) {
				there.LatencyMax += 2 * core.FarDelay
			}
			return there.LatencyMax+back.LatencyMax == duration(s[4], "ms")
		}))
		w.Equal(core.Time(asker.Options().ElectionTick)*asker.TickLength(), duration(s[6], "ms"))
	},
	`disks? of ` + list + ` runs? at (\d+)% speed(?: \([\d.]+ to ([\d.]+) ms)?`: func(w witness, s []string) {
		for _, n := range w.nodes(s[1]) {
			w.EqualValues(10*number(s[2]), n.DiskSpeed())
			w.True(s[3] == "" || takes(n, w.Config().Disk.WriteMax, s[3]))
		}
	},
	list + ` still ha\w+ writes that.* another (\d+ ms)`: func(w witness, s []string) {
		var end core.Time
		for _, n := range w.nodes(s[1]) {
			writes, _ := n.Pending()
			end = max(end, writes[len(writes)-1].Due)
		}
		w.InDelta(int64(end-w.Now()), int64(duration(s[2][:len(s[2])-3], "ms")), float64(rounding))
	},
	`The cop\w+ on ` + list + ` committed x=(\d+)\. (None of those|Of those, ` + list + `)`: func(w witness, s []string) {
		var counted, far []*core.Node
		var committed core.Index
		w.eachEffect(func(c *core.Cluster, fx core.Effect) {
			change, is := fx.(core.StateChanged)
			if !is || change.After.Commit <= committed {
				return
			}
			leader := c.Nodes()[change.Node-1]
			index := firstIndexOf(leader, s[2])
			if committed < index && index <= change.After.Commit {
				counted, far = nil, nil
				for id, p := range leader.Progress() {
					if core.Index(p.Match) >= index && !p.IsLearner {
						counted = append(counted, w.Nodes()[id-1])
					}
				}
				far = slices.DeleteFunc(slices.Clone(counted), func(n *core.Node) bool { return !c.IsFar(n.ID()) })
			}
			committed = change.After.Commit
		})
		w.True(slices.Equal(counted, w.nodes(s[1])) && slices.Equal(far, w.nodes(s[3])))
	},
	`gave up on (\d+) of (\d+) request`: func(w witness, s []string) {
		_, requests, givenUp := w.clients(true)
		w.Equal([]int{givenUp, requests}, []int{number(s[1]), number(s[2])})
	},
	`(\d+) writes? \w+ (answered at the leader|through a follower): median (\d+ ms), longest (\d+ ms)`: func(w witness, s []string) {
		times, _, _ := w.clients(s[2] == "answered at the leader")
		n := number(s[1])
		w.Len(times, n)
		w.Equal([]string{inMs((times[(n-1)/2] + times[n/2]) / 2), inMs(times[n-1])}, s[3:])
	},
}

// firstIndexOf returns where a node's log first has a write to x, or 0. The network may duplicate a forwarded write, and then
// the first copy answers the client.
func firstIndexOf(n *core.Node, value string) core.Index {
	first, _ := n.Disk().FirstIndex()
	end, _ := n.Disk().LastIndex()
	saved, _ := n.Disk().Entries(first, end+1, 1<<30)
	for _, e := range slices.Concat(saved, n.Unsaved()) {
		if string(e.GetData()) == "set x "+value {
			return core.Index(e.GetIndex())
		}
	}
	return 0
}
