package recovery

import (
	"slices"

	"glassraft/core"
	"glassraft/core/internal/nodeset"
)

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

// healLinks ends the losses and the delays of all links. It leaves none slower than it was.
func (p *phase) healLinks() {
	c := p.run.Cluster()
	usual := healedUsualLink(c)
	needsRepair := c.UsualLink() != usual
	repairs := []core.SetLink{{Link: usual}} // This resets every link, so the faster ones must follow.
	for _, id := range c.LinksApart() {
		link, isCut, _ := c.Link(id) // Both nodes exist.
		healed := fasterOf(link, usual)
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

func healedUsualLink(c *core.Cluster) core.Link { return fasterOf(c.UsualLink(), c.Config().Link) }

// fasterOf returns a link without faults that is at least as fast as two others.
func fasterOf(a, b core.Link) core.Link {
	return core.Link{LatencyMin: min(a.LatencyMin, b.LatencyMin), LatencyMax: min(a.LatencyMax, b.LatencyMax)}
}

// healedLatencyMax returns the longest time that a message between some nodes takes once the links are healed.
func healedLatencyMax(c *core.Cluster, nodes nodeset.Set) core.Time {
	usual := healedUsualLink(c)
	if nodes.Len() < 2 {
		return usual.LatencyMax
	}
	var longest core.Time
	for from := range nodes.All() {
		for to := range nodes.Without(from).All() {
			link, _, _ := c.Link(core.LinkID{From: from, To: to}) // Both nodes exist.
			longest = max(longest, fasterOf(link, usual).LatencyMax)
		}
	}
	return longest
}
