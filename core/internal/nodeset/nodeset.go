package nodeset

import (
	"iter"
	"math/bits"

	"glassraft/core"
)

// Set is a set of nodes, with the bit 1<<id set for each of them. The zero value is the empty set.
type Set uint32

// This fails to compile if NodesMax exceeds the number of bits.
const _ = uint(31 - core.NodesMax)

// Of returns the set of the given nodes. Like With, it ignores invalid ids.
func Of(ids ...core.NodeID) Set {
	var s Set
	for _, id := range ids {
		s = s.With(id)
	}
	return s
}

// UpTo returns the nodes from 1 to count, which must not exceed core.NodesMax.
func UpTo(count int) Set { return 1<<(count+1) - 2 }

// With returns the set with a node added. It ignores an id that no node can have: 0, or one above core.NodesMax.
func (s Set) With(id core.NodeID) Set {
	if id == 0 || id > core.NodesMax {
		return s
	}
	return s | 1<<id
}

// Without returns the set with a node removed.
func (s Set) Without(id core.NodeID) Set { return s &^ (1 << id) }

// Has reports whether a node is in the set.
func (s Set) Has(id core.NodeID) bool { return s&(1<<id) != 0 }

// Len returns the number of nodes.
func (s Set) Len() int { return bits.OnesCount32(uint32(s)) }

// All returns the nodes, sorted by id.
func (s Set) All() iter.Seq[core.NodeID] {
	return func(yield func(core.NodeID) bool) {
		for rest := s; rest != 0; rest &= rest - 1 {
			if !yield(core.NodeID(bits.TrailingZeros32(uint32(rest)))) {
				return
			}
		}
	}
}

// IDs returns the nodes as a sorted slice, which is nil for the empty set.
func (s Set) IDs() []core.NodeID {
	if s == 0 {
		return nil
	}
	ids := make([]core.NodeID, 0, s.Len())
	for id := range s.All() {
		ids = append(ids, id)
	}
	return ids
}
