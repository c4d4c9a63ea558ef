package export

import (
	"strconv"

	"glassraft/core"
)

// host is a process in ShiViz's space-time diagram. The nodes come first, numbered by their
// ids, then the clients, then the network.
type host int

const (
	clientHostOffset = core.NodesMax
	networkHost      = host(core.NodesMax + core.ClientsMax + 1)
	hostCount        = int(networkHost) + 1
)

func nodeHost(id core.NodeID) host     { return host(id) }
func clientHost(id core.ClientID) host { return clientHostOffset + host(id) }

// String returns the host's name: "S1", "c1" or "network".
func (h host) String() string {
	switch {
	case h == networkHost:
		return "network"
	case h > clientHostOffset:
		return core.ClientID(h - clientHostOffset).String()
	}
	return core.NodeID(h).String()
}

// vectorClock holds, for each host, the number of that host's events that can have
// influenced an event (Mattern 1989).
type vectorClock [hostCount]uint32

// merge sets c to the element-wise maximum of both clocks.
func (c *vectorClock) merge(other vectorClock) {
	for h := range c {
		c[h] = max(c[h], other[h])
	}
}

// append appends the clock in ShiViz's format: {"S1":3, "S2":1}. It omits hosts
// whose count is 0.
func (c *vectorClock) append(b []byte) []byte {
	b = append(b, '{')
	for h, n := range c {
		if n == 0 {
			continue
		}
		if b[len(b)-1] != '{' {
			b = append(b, ", "...)
		}
		b = append(b, '"')
		b = append(b, host(h).String()...)
		b = append(b, `":`...)
		b = strconv.AppendUint(b, uint64(n), 10)
	}
	return append(b, '}')
}
