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

	setbacks setbacks // for failed campaigns: those of all occurrences
	inDoubt  int      // for clients: how many of the occurrences are in doubt
}

// foldKey says which occurrences are repetitions of each other.
type foldKey struct {
	subject, detail string
	node            core.NodeID

	// These are set only for failed campaigns.
	role     core.Role
	setbacks [setbackCount]bool
}

// foldDistanceMax is the number of later items after which a fold closes. It bounds the cost of replacing an item.
const foldDistanceMax = 16

// addToFold counts an occurrence on a node, which may be 0, and returns its fold. The result is valid until the next call.
func (w *writer) addToFold(key foldKey, node core.NodeID) *fold {
	i := slices.IndexFunc(w.folds, func(f fold) bool { return f.key == key })
	if i < 0 {
		i = len(w.folds)
		w.folds = append(w.folds, fold{key: key, item: -1})
	}
	f := &w.folds[i]
	if f.item >= 0 && w.story.Len()-f.item > foldDistanceMax {
		*f = fold{key: key, item: -1}
	}
	f.count++
	f.nodes = f.nodes.With(node)
	return f
}

// tellFold adds the item of a fold, or replaces it.
func (w *writer) tellFold(f *fold, item Item) {
	if f.item < 0 {
		f.item = w.story.Len()
		w.tell(item)
		return
	}
	old := w.story.Item(f.item)
	item.Event, item.Time = old.Event, old.Time
	item.LastEvent, item.LastTime = w.cluster.Events(), w.cluster.Now()
	w.story.items = w.story.items.splice(f.item, 1, item)
}

// closeFolds marks a turning point.
func (w *writer) closeFolds() { w.folds, w.recheck = w.folds[:0], true }
