package story

import (
	"slices"

	"glassraft/core"
	"glassraft/core/internal/nodeset"
)

// fold is an item that absorbs repetitions. It stays open until the next turning point (a fault, a repair or a new leader),
// so that what happened after such a point is never counted before it.
type fold struct {
	key   foldKey
	item  int         // index of the item; -1 until it is told
	count int         // number of occurrences, including the current one
	nodes nodeset.Set // the nodes of all occurrences

	doubts int // for clients: how many of the occurrences are in doubt
}

// foldKey says which occurrences are repetitions of each other.
type foldKey struct {
	subject, detail string
	node            core.NodeID

	// These are set only for failed campaigns.
	role     core.Role
	obstacle obstacle
}

// foldReach is the number of later items after which a fold closes. It bounds the cost of replacing an item.
const foldReach = 16

// repeat counts an occurrence on a node, which may be 0, and returns its fold. The result is valid until the next call.
func (n *Narrator) repeat(key foldKey, node core.NodeID) *fold {
	i := slices.IndexFunc(n.folds, func(f fold) bool { return f.key == key })
	if i < 0 {
		i = len(n.folds)
		n.folds = append(n.folds, fold{key: key, item: -1})
	}
	f := &n.folds[i]
	if f.item >= 0 && n.story.Len()-f.item > foldReach {
		*f = fold{key: key, item: -1}
	}
	f.count++
	f.nodes = f.nodes.With(node)
	return f
}

// retell adds the item of a fold, or replaces it.
func (n *Narrator) retell(f *fold, item Item) {
	if f.item < 0 {
		f.item = n.story.Len()
		n.tell(item)
		return
	}
	old := n.story.Item(f.item)
	item.Event, item.Time = old.Event, old.Time
	item.LastEvent, item.LastTime = n.cluster.Events(), n.cluster.Now()
	n.story.items = n.story.items.splice(f.item, 1, item)
}

// closeFolds marks a turning point.
func (n *Narrator) closeFolds() { n.folds, n.recheck = n.folds[:0], true }
