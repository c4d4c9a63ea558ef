package recovery

import (
	"slices"

	"glassraft/core"
	"glassraft/core/internal/nodeset"
)

// linkHealing says whether a link that is faster than configured keeps its speed when the links are repaired.
type linkHealing uint8

const (
	keepFastLinks linkHealing = iota
	resetAllLinks             // for the script command "quiet", whose events must not change
)

// healed returns the repaired settings for link: no message faults, and latencies no higher than those of usual.
func (h linkHealing) healed(link, usual core.Link) core.Link {
	if h == resetAllLinks {
		link = usual
	}
	return core.Link{LatencyMin: min(link.LatencyMin, usual.LatencyMin), LatencyMax: min(link.LatencyMax, usual.LatencyMax)}
}

func (p *phase) isCut(id core.LinkID) bool {
	_, cut, _ := p.run.Cluster().Link(id) // Both nodes exist.
	return cut
}

func (p *phase) healCuts() {
	cuts := slices.DeleteFunc(slices.Clone(p.run.Cluster().LinksApart()), func(id core.LinkID) bool { return !p.isCut(id) })
	if len(cuts) > 0 && p.awake()&^p.allowed == 0 {
		p.repair(core.Heal{})
	}
	for _, id := range cuts {
		if p.isCut(id) && p.allowed.Has(id.From) && p.allowed.Has(id.To) {
			p.repair(core.Heal(id))
		}
	}
}

// healLinks removes the message faults and extra latency from all links.
func (p *phase) healLinks() {
	c := p.run.Cluster()
	usual := p.links.healed(c.UsualLink(), c.Config().Link)
	needsRepair := c.UsualLink() != usual
	repairs := []core.SetLink{{Link: usual}} // This resets every link, so faster links are set again below.
	for _, id := range c.LinksApart() {
		link, isCut, _ := c.Link(id) // Both nodes exist.
		healed := p.links.healed(link, usual)
		if healed != usual {
			repairs = append(repairs, core.SetLink{From: id.From, To: id.To, Link: healed})
		}
		isOnlyFaster := healed != usual && healed == link
		if !isCut && !isOnlyFaster {
			needsRepair = true
		}
	}
	if needsRepair {
		for _, e := range repairs {
			p.repair(e)
		}
	}
}

// latencyMax returns the highest latency between any two of the nodes, once the links are repaired.
func (h linkHealing) latencyMax(c *core.Cluster, nodes nodeset.Set) core.Time {
	usual := h.healed(c.UsualLink(), c.Config().Link)
	if nodes.Len() < 2 {
		return usual.LatencyMax
	}
	var longest core.Time
	for from := range nodes.All() {
		for to := range nodes.Without(from).All() {
			link, _, _ := c.Link(core.LinkID{From: from, To: to}) // Both nodes exist.
			longest = max(longest, h.healed(link, usual).LatencyMax)
		}
	}
	return longest
}
