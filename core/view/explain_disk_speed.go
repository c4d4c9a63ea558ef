package view

import (
	"glassraft/core"
	"glassraft/core/say"
)

// This file explains disks that are slow or hang.

// explainSetDisk explains a disk that changes its speed, hangs, or works again.
func explainSetDisk(s nodeStep) string {
	d, ok := s.effects.First(core.KindDiskSet).(core.DiskSet)
	switch {
	case !ok:
		return ""
	case d.After == core.Hangs:
		return explainDiskHang(s, d)
	case d.Before == core.Hangs:
		return explainDiskRecovery(s, d)
	}
	if s.now.BlockingWrites { // Applying takes no time.
		return say.Fill("{node}’s disk works at {percentage} of its usual speed, from its next write on.", d.Node, d.After)
	}
	text := say.Fill("{node}’s disk and state machine work at their usual speed.", d.Node)
	if d.After != normalSpeed {
		text = say.Fill("{node}’s disk and state machine work at {percentage} of their usual speed.", d.Node, d.After)
	}
	if d.NoEffect {
		return say.Sentences(text, say.Fill("That changes nothing, because {node} writes synchronously, which takes no time here.", d.Node))
	}
	return say.Sentences(text, say.Text("That applies to work queued from now on."))
}

func explainDiskHang(s nodeStep, d core.DiskSet) string {
	if d.Before == core.Hangs {
		return say.Fill("{node}’s disk already hangs.", d.Node)
	}
	text := say.Fill("{node}’s disk hangs: it writes nothing until it works again.", d.Node)
	switch {
	case !s.now.Up || s.now.Stuck:
		return text
	case s.now.Async:
		return say.Sentences(text, say.Text("Raft keeps running in the meantime."))
	}
	return say.Sentences(text, say.Fill("{node} keeps running until it has to write something.", d.Node))
}

func explainDiskRecovery(s nodeStep, d core.DiskSet) string {
	text := say.Fill("{node}’s disk works again.", d.Node)
	switch {
	case !s.now.Up || s.now.Paused:
		return text
	case s.was.Stuck:
		text = say.Sentences(text, say.Fill("{node} was stuck in a write, and now continues. Its clock never catches up on the ticks it missed.", d.Node))
	case s.now.Async && len(s.now.Pending) > 0:
		text = say.Sentences(text, say.Text("It will do the waiting writes in order."))
	}
	return text
}

// describeStuckNode explains a node that has to write, but cannot; "" if there is none.
func describeStuckNode(s *step) string {
	if fx, ok := s.effects.First(core.KindNodeStuck).(core.NodeStuck); ok {
		return say.Fill("{node} has to write before it can do anything else, but its disk hangs. So {node} is stuck: it takes no messages, sends nothing, and its clock stops.", fx.Node)
	}
	return ""
}
