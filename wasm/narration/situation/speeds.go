package situation

import (
	"cmp"
	"maps"
	"slices"

	"glassraft/core"
	"glassraft/core/availability"
	"glassraft/core/say"
)

// writeTime returns the range of times that the disks of some nodes take for a write that begins now. Synchronous
// writes take no time, unless they are blocking writes.
func (f *facts) writeTime(nodes ...core.NodeID) span {
	disk, all := f.History.Config().Disk, span{least: core.Never}
	for _, id := range nodes {
		var own span
		if f.options(id).WritesTakeTime() {
			speed := core.Time(cmp.Or(f.node(id).DiskSpeed, normalSpeed))
			own = span{disk.WriteMin * core.Time(normalSpeed) / speed, disk.WriteMax * core.Time(normalSpeed) / speed}
		}
		all = span{min(all.least, own.least), max(all.most, own.most)}
	}
	return all
}

// tolerance is how far a speed may be from the normal one without being named as a cause.
const tolerance = normalSpeed / 5

func (f *facts) isDiskSlow(id core.NodeID) bool {
	speed := f.node(id).DiskSpeed
	return f.options(id).WritesTakeTime() && 0 < speed && speed < normalSpeed-tolerance
}

// addSpeeds names the clocks that are clearly too fast or too slow, the slow disks, and any backlog from a disk that
// was slow.
func (f *facts) addSpeeds(s *Situation) {
	var clauses []say.Text
	reset, slowDisks := Move{Label: "Reset the speeds"}, map[core.Permille][]core.NodeID{}
	for _, id := range f.nodes(isRunning) {
		n := f.node(id)
		if n.ClockSpeed != 0 && (n.ClockSpeed < normalSpeed-tolerance || n.ClockSpeed > normalSpeed+tolerance) {
			clauses = append(clauses, say.Fill("{node}’s clock runs at {speed} speed", id, n.ClockSpeed))
			reset.Events = append(reset.Events, core.SetClock{Node: id, Speed: normalSpeed})
		}
		if f.isDiskSlow(id) {
			slowDisks[n.DiskSpeed] = append(slowDisks[n.DiskSpeed], id)
			reset.Events = append(reset.Events, core.SetDisk{Node: id, Speed: normalSpeed})
		}
	}
	for _, speed := range slices.Sorted(maps.Keys(slowDisks)) {
		nodes := slowDisks[speed]
		clause := say.Count(len(nodes), "the disk of {nodes} runs at {speed} speed", "the disks of {nodes} run at {speed} speed", names(nodes), speed)
		if !s.omitsWriteTime {
			clause = say.Fill("{speed} ({time} for a write)", clause, f.writeTime(nodes...).text())
		}
		clauses = append(clauses, clause)
	}
	s.add(sentence(clauses), reset)
	f.addBacklogs(s)
}

// describeOverload names the nodes at whose slow disks writes are queuing up, or returns "".
func (f *facts) describeOverload() say.Text {
	const queueMin = 3
	nodes := filter(f.nodes(isRunning), func(id core.NodeID) bool {
		writes, _ := f.History.Cluster().Nodes()[id-1].Pending()
		return f.isDiskSlow(id) && !f.node(id).DiskHangs && len(writes) >= queueMin
	})
	if nodes == nil {
		return ""
	}
	return say.Fill("{nodes} can’t keep up with the writes.", names(nodes))
}

// addBacklogs names the nodes that are held up by writes from the time when their disks were slower.
func (f *facts) addBacklogs(s *Situation) {
	var longest core.Time
	var held []core.NodeID
	for _, id := range f.nodes(isRunning) {
		writes, _ := f.History.Cluster().Nodes()[id-1].Pending()
		if len(writes) == 0 || f.node(id).DiskHangs {
			continue
		}
		left := writes[len(writes)-1].Due - f.Frame.Now
		if left > core.Time(len(writes))*f.writeTime(id).most { // At the current speed, this queue couldn't take so long.
			held, longest = append(held, id), max(longest, left)
		}
	}
	if held != nil {
		s.add(say.Count(len(held), "{nodes} still has writes that were queued at the old speed. They take another {time}.",
			"{nodes} still have writes that were queued at the old speed. They take up to another {time}.", names(held), availability.Duration(longest)),
			Move{Label: "Wait for the writes", Wait: longest})
	}
}
