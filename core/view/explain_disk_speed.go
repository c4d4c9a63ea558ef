package view

import (
	"fmt"

	"glassraft/core"
)

// This file explains disks that are slow or hang.

// explainSetDisk explains a disk that changes its speed, hangs, or works again.
func (s *explainer) explainSetDisk() string {
	d, ok := s.effects.First(core.KindDiskSet).(core.DiskSet)
	switch {
	case !ok:
		return ""
	case d.After == core.Hangs:
		return s.explainDiskHang(d)
	case d.Before == core.Hangs:
		return s.explainDiskRecovery(d)
	}
	text := fmt.Sprintf("%v’s disk and state machine work at %s.", d.Node, relativeSpeedText(d.After))
	if d.NoEffect {
		return text + fmt.Sprintf(" That changes nothing, because %v writes synchronously, which takes no time here.", d.Node)
	}
	return text + " That applies to work queued from now on."
}

func relativeSpeedText(speed core.Permille) string {
	if speed == normalSpeed {
		return "their usual speed"
	}
	return fmt.Sprintf("%v of their usual speed", speed)
}

func (s *explainer) explainDiskHang(d core.DiskSet) string {
	if d.Before == core.Hangs {
		return fmt.Sprintf("%v’s disk already hangs.", d.Node)
	}
	text := fmt.Sprintf("%v’s disk hangs: it writes nothing until it works again.", d.Node)
	n, _ := s.after.Node(d.Node)
	switch {
	case !n.Up || n.Stuck:
		return text
	case n.Async:
		return text + " Raft keeps running in the meantime."
	}
	return text + fmt.Sprintf(" %v keeps running until it has to write something.", d.Node)
}

func (s *explainer) explainDiskRecovery(d core.DiskSet) string {
	text := fmt.Sprintf("%v’s disk works again.", d.Node)
	was, _ := s.before.Node(d.Node)
	switch n, _ := s.after.Node(d.Node); {
	case !n.Up || n.Paused:
		return text
	case was.Stuck:
		text += fmt.Sprintf(" %v was stuck in a write, and now continues. Its clock never catches up on the ticks it missed.", d.Node)
	case n.Async && len(n.Pending) > 0:
		text += " It will do the waiting writes in order."
	}
	return text
}

// describeStuckNode explains a node that has to write, but cannot; "" if there is none.
func (s *explainer) describeStuckNode() string {
	if fx, ok := s.effects.First(core.KindNodeStuck).(core.NodeStuck); ok {
		return fmt.Sprintf(" %v has to write before it can do anything else, but its disk hangs. So %v is stuck: it takes no messages, sends nothing, and its clock stops.", fx.Node, fx.Node)
	}
	return ""
}
