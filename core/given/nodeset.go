package given

import (
	"math/bits"
	"strconv"
	"strings"

	"glassraft/core"
)

// nodeSet has one bit for each node, so that a set can be part of a map's key.
type nodeSet uint16

// firstNodes returns the set of the first n nodes.
func firstNodes(n int) nodeSet { return 1<<n - 1 }

func singleton(node int) nodeSet { return 1 << node }

// nodesWhere returns the nodes whose logs match a predicate.
func nodesWhere(logs []Log, matches func(Log) bool) (set nodeSet) {
	for node, log := range logs {
		if matches(log) {
			set |= singleton(node)
		}
	}
	return set
}

func (s nodeSet) has(node int) bool { return s&singleton(node) != 0 }

func (s nodeSet) size() int { return bits.OnesCount16(uint16(s)) }

func (s nodeSet) list() (nodes []int) {
	for node := range NodesMax {
		if s.has(node) {
			nodes = append(nodes, node)
		}
	}
	return nodes
}

func (s nodeSet) ids() (ids []core.NodeID) {
	for _, node := range s.list() {
		ids = append(ids, idOf(node))
	}
	return ids
}

// join formats the node IDs for a script command, such as "1,2,4".
func (s nodeSet) join(separator string) string {
	var numbers []string
	for _, id := range s.ids() {
		numbers = append(numbers, strconv.Itoa(int(id)))
	}
	return strings.Join(numbers, separator)
}
