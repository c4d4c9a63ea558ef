package schedule

import (
	"fmt"
	"slices"

	"glassraft/core"
	"glassraft/core/say"
)

// Hostility is the severity of the injected faults; see Weather.
type Hostility uint8

const (
	Calm  Hostility = iota // no faults
	Lossy                  // messages are lost, duplicated, delayed and reordered
	Rough                  // as Lossy, and nodes crash and links are cut
	Cruel                  // as Rough, but more of everything, with torn writes, pauses, clock drift, slow disks and power cuts
)

// Translators: how hostile the network and the machines are, from least to most.
var hostilityNames = [...]say.Text{"calm", "lossy", "rough", "cruel"}

func (h Hostility) String() string {
	if int(h) < len(hostilityNames) {
		return hostilityNames[h]
	}
	return fmt.Sprintf("hostility(%d)", uint8(h))
}

// ParseHostility is the inverse of Hostility.String.
func ParseHostility(s string) (Hostility, error) {
	if i := slices.Index(hostilityNames[:], s); i >= 0 {
		return Hostility(i), nil
	}
	return 0, fmt.Errorf("expected %s, but found %q%.0w", say.Alternatives(hostilityNames[:]), s, core.ErrMalformed)
}

// Weather is deterministic fault injection. For each moment, it prescribes which nodes are up, which links are cut, and
// so on. Options.Next then changes the cluster to match, one event at a time. The prescription depends only on the seed
// and the virtual time, so the weather has no state, and all branches of a run have the same weather.
//
// Faults occur before the time Until, and the cluster must stay safe despite them. From then on, everything that this
// weather can break is repaired and stays repaired, so the cluster must also make progress. Calm weather neither breaks
// nor repairs anything.
//
// Rough and cruel weather can't tell who caused a fault, so they also repair the user's crashes, cut links, pauses, and
// clock and disk speeds, unless Spares lists them. The weather doesn't release held messages. It leaves the settings of
// individual links alone, except when it changes the default link settings without KeepsLinks, which resets every link.
type Weather struct {
	Hostility Hostility
	Seed      uint64    // seeds the faults; everything else depends on the cluster's seed
	Until     core.Time // the virtual time at which the faults end
	// KeepsLinks adds the message faults to core.Cluster.ChosenLink instead of to the cluster's first link settings. Even
	// calm weather then removes the faults that an earlier weather has added in this way.
	KeepsLinks bool
	Spares     *UserFaults // the faults that the weather must leave in place; see history.History.UserFaults
}

// normalSpeed is the speed of a clock or a disk that has no fault.
const normalSpeed core.Permille = 1000

// faultInterval is the weather's time step: the weather is constant within each interval. An interval is about as long
// as an election, so that faults happen before, during and after elections.
const faultInterval = 200 * core.Millisecond

// lookaheadMax limits how many intervals nextChange looks ahead.
const lookaheadMax = 1000

// nodeFaults is the state that the weather prescribes for one node.
type nodeFaults struct {
	state      nodeState
	crashKind  core.CrashKind // how the node crashes, if it is down
	clockSpeed core.Permille
	diskSpeed  core.Permille
}

type nodeState uint8

const (
	nodeUp nodeState = iota
	nodeDown
	nodePaused
	nodeLeftAlone // the user has crashed or paused the node
)

// linkSettings returns the settings for all links: base, with the weather's message faults added. In lossy weather
// these faults are rarely noticeable; in cruel weather hardly any election succeeds at the first attempt.
func (w Weather) linkSettings(base core.Link) core.Link {
	const percent = 10 // in core.Permille
	l := base
	switch w.Hostility {
	case Lossy:
		raiseFaultRates(&l, 2*percent, 1*percent, 5*percent)
	case Rough:
		raiseFaultRates(&l, 5*percent, 3*percent, 10*percent)
	case Cruel:
		raiseFaultRates(&l, 15*percent, 10*percent, 25*percent)
		l.LongTail = true
	}
	return l
}

// raiseFaultRates raises the probabilities to at least these values.
func raiseFaultRates(l *core.Link, loss, duplicate, reorder core.Permille) {
	l.Loss, l.Duplicate, l.Reorder = max(l.Loss, loss), max(l.Duplicate, duplicate), max(l.Reorder, reorder)
}

// These constants are the purpose arguments of core.Draw. Each random choice has its own, which keeps the choices
// independent.
const (
	purposeNodeState uint64 = iota + 1
	purposeCrashKind
	purposeClockSpeed
	purposeDiskSpeed
	purposePartition
	purposePartitionSide
	purposeTornRecords
	purposePowerCut
)

func (w Weather) randomBelow(purpose, interval uint64, id core.NodeID, bound uint64) uint64 {
	return core.Draw(w.Seed, purpose, interval, uint64(id)) % bound
}

// These are the durations of faults, in intervals. A partition lasts long enough for an election on each side, a crash
// lasts long enough for the node to fall behind, and a changed clock or disk speed lasts long enough to have an effect.
const (
	partitionIntervals  = 4
	crashIntervals      = 3
	cruelFaultIntervals = 2 // for crashes, pauses and power cuts in cruel weather
	speedIntervals      = 10
)

// partitionSide returns a node's side of the partition during an interval. Nodes on different sides cannot communicate;
// without a partition, all are on the side false. Each node's side is chosen independently, so both even and uneven
// splits occur.
func (w Weather) partitionSide(interval uint64, id core.NodeID) bool {
	interval /= partitionIntervals
	oneIn := uint64(0)
	switch w.Hostility {
	case Rough:
		oneIn = 4
	case Cruel:
		oneIn = 2
	}
	if oneIn == 0 || w.randomBelow(purposePartition, interval, 0, oneIn) != 0 {
		return false
	}
	return w.randomBelow(purposePartitionSide, interval, id, 2) == 0
}

// nodeFaults returns a node's state during an interval.
func (w Weather) nodeFaults(interval uint64, id core.NodeID) nodeFaults {
	f := nodeFaults{clockSpeed: normalSpeed, diskSpeed: normalSpeed}
	switch w.Hostility {
	case Rough:
		const crashOneIn = 8
		if w.randomBelow(purposeNodeState, interval/crashIntervals, id, crashOneIn) == 0 {
			f.state = nodeDown
		}
	case Cruel:
		const oneIn, powerOneIn = 8, 10
		period := interval / cruelFaultIntervals
		switch w.randomBelow(purposeNodeState, period, id, oneIn) {
		case 0, 1:
			f.state = nodeDown
			f.crashKind = core.CrashKind(w.randomBelow(purposeCrashKind, period, id, 3))
		case 2:
			f.state = nodePaused
		}
		if w.randomBelow(purposePowerCut, period, 0, powerOneIn) == 0 {
			f = nodeFaults{state: nodeDown, crashKind: core.CrashLost}
		}
		clocks := [...]core.Permille{1000, 1000, 500, 950, 1050, 2000}
		disks := [...]core.Permille{1000, 1000, 100, 20}
		f.clockSpeed = clocks[w.randomBelow(purposeClockSpeed, interval/speedIntervals, id, uint64(len(clocks)))]
		f.diskSpeed = disks[w.randomBelow(purposeDiskSpeed, interval/speedIntervals, id, uint64(len(disks)))]
	}
	return f
}

// nextChange returns the next time at which the weather changes the cluster. It returns false if no change is due by
// the time of first, which is the cluster's own next event.
func (w Weather) nextChange(c *core.Cluster, first dueEvent) (core.Time, bool) {
	if w.Hostility == Calm {
		return 0, false
	}
	t := c.Now()
	for range lookaheadMax {
		t = min((t/faultInterval+1)*faultInterval, max(t, w.Until))
		if t <= c.Now() || first.event != nil && t > first.due {
			return 0, false
		}
		if w.reconcile(c, t) != nil {
			return t, true
		}
		if t == w.Until {
			return 0, false
		}
	}
	return t, true // no change was found up to t; a later call continues the search from there
}

// Next returns the weather's next fault or repair at the cluster's current time, or nil if there is none.
func (w Weather) Next(c *core.Cluster) core.Event { return w.reconcile(c, c.Now()) }

// Undoes reports whether the weather controls what an event changes, and would undo it if it weren't in Spares.
func (w Weather) Undoes(e core.Event) bool {
	switch e.(type) {
	case core.SetLink:
		return w.Hostility != Calm && !w.KeepsLinks
	case core.Crash, core.PowerCut, core.Pause, core.Cut, core.Partition, core.SetClock, core.SetDisk:
		return w.Hostility >= Rough
	}
	return false
}

// reconcile returns an event that brings the cluster closer to what the weather prescribes
// for the time t, or nil if nothing differs.
func (w Weather) reconcile(c *core.Cluster, t core.Time) core.Event {
	if w.Hostility == Calm && !w.KeepsLinks {
		return nil
	}
	effective, interval := w, uint64(t/faultInterval)
	if t >= w.Until {
		effective.Hostility = Calm
	}
	base := c.Config().Link
	if w.KeepsLinks {
		base = c.ChosenLink()
	}
	if link := effective.linkSettings(base); c.UsualLink() != link {
		return core.SetLink{Link: link, ByWeather: w.KeepsLinks}
	}
	if w.Hostility < Rough {
		return nil // this weather doesn't control crashes and cuts
	}
	side := func(id core.NodeID) bool { return effective.partitionSide(interval, id) }
	if e := reconcilePartition(c, side, w.Spares); e != nil {
		return e
	}
	for _, n := range c.Nodes() {
		f := w.Spares.overrule(effective.nodeFaults(interval, n.ID()), n)
		switch {
		case f.state == nodeDown && n.Up():
			return w.crashEvent(n, f.crashKind, t)
		case f.state == nodeDown:
			continue // the node is already down, so its clock and disk speeds don't matter
		case n.DownReason() != "" && n.Options() != n.Options().Mended():
			continue // leave the node down: with a buggy driver it could panic at every restart, and time would never advance
		case !n.Up() && f.state != nodeLeftAlone:
			return core.Restart{Node: n.ID()}
		case f.state == nodePaused && !n.Paused():
			return core.Pause{Node: n.ID()}
		case f.state == nodeUp && n.Paused():
			return core.Resume{Node: n.ID()}
		case n.ClockSpeed() != f.clockSpeed:
			return core.SetClock{Node: n.ID(), Speed: f.clockSpeed}
		case n.DiskSpeed() != f.diskSpeed:
			return core.SetDisk{Node: n.ID(), Speed: f.diskSpeed}
		}
	}
	return nil
}

// reconcilePartition returns the next event that brings the network closer to its target, or nil if it is there. In the
// target, a link is cut only if it connects the two sides or if the user has cut it.
func reconcilePartition(c *core.Cluster, side func(core.NodeID) bool, spared *UserFaults) core.Event {
	var differing core.LinkID // the last link that must change
	anyCut := false
	var members []core.NodeID
	for _, n := range c.Nodes() {
		if side(n.ID()) {
			members = append(members, n.ID())
		}
	}
	for _, from := range c.Nodes() {
		for _, to := range c.Nodes() {
			if from == to {
				continue
			}
			id := core.LinkID{From: from.ID(), To: to.ID()}
			want := slices.Contains(members, id.From) != slices.Contains(members, id.To) || spared.cuts(id)
			if isCut(c, id) != want {
				differing = id
			}
			anyCut = anyCut || want
		}
	}
	oneByOne := spared.AreUndoneBy(core.Heal{}) // Partition, too, would repair links that the user has cut.
	switch {
	case differing == core.LinkID{}:
		return nil
	case oneByOne && isCut(c, differing):
		return core.Heal(differing)
	case oneByOne:
		return core.Cut(differing)
	case !anyCut:
		return core.Heal{}
	}
	return core.Partition{Groups: [][]core.NodeID{members}}
}

func isCut(c *core.Cluster, id core.LinkID) bool {
	_, cut, err := c.Link(id)
	if err != nil {
		panic("invariant: two nodes have a link: " + err.Error())
	}
	return cut
}

// crashEvent returns a crash of the given kind. It falls back to core.CrashLost if the disk hangs, or if a torn write
// is wanted but no write is pending.
func (w Weather) crashEvent(n *core.Node, how core.CrashKind, t core.Time) core.Event {
	if n.DiskHangs() {
		how = core.CrashLost
	}
	if how != core.CrashTorn {
		return core.Crash{Node: n.ID(), How: how}
	}
	records, whole := n.NextWrite()
	if records == 0 {
		return core.Crash{Node: n.ID()}
	}
	keep := 0
	if !whole {
		keep = int(w.randomBelow(purposeTornRecords, uint64(t), n.ID(), uint64(records+1)))
	}
	return core.Crash{Node: n.ID(), How: how, Keep: keep}
}

// HasChosenLink reports whether the default link settings were changed, other than by a weather. Without KeepsLinks, a
// weather's event is the same as a user's, so it recognises that event by its settings.
func HasChosenLink(c *core.Cluster) bool {
	for h := Calm; h <= Cruel; h++ {
		if c.ChosenLink() == (Weather{Hostility: h}).linkSettings(c.Config().Link) {
			return false
		}
	}
	return true
}

// HasCustomLinks reports whether any link's settings differ from the default ones. No weather causes that.
func HasCustomLinks(c *core.Cluster) bool {
	return slices.ContainsFunc(c.LinksApart(), func(id core.LinkID) bool {
		link, _, _ := c.Link(id) // Both nodes exist.
		return link != c.UsualLink()
	})
}
