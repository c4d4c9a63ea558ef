package core

// FarDelay is the extra one-way latency between the two data centres; see SetDistance. With the default settings, a round trip
// stays below the shortest election timeout.
const FarDelay = 40 * Millisecond

// IsFar reports whether a node is in the second data centre.
func (c *Cluster) IsFar(id NodeID) bool { return c.network.isFar(id) }

func (s *simNetwork) isFar(id NodeID) bool { return id <= NodesMax && s.far[id] }

func (c *Cluster) setDistance(e SetDistance) error {
	if e.Far == c.IsFar(e.Node) {
		return refusal(ErrNothingNew, "{node} is already in that data centre; choose the other one, or another node", e.Node)
	}
	c.network.far[e.Node] = e.Far
	for _, peer := range c.nodes { // As after SetLink, let new messages overtake the slower ones that are in flight.
		if c.IsFar(peer.id) == e.Far {
			c.network.links[e.Node-1][peer.id].lastDue = 0
			c.network.links[peer.id-1][e.Node].lastDue = 0
		}
	}
	c.effects = append(c.effects, DistanceSet(e))
	return nil
}

func distanceWord(isFar bool) string {
	if isFar {
		return "far"
	}
	return "near"
}
