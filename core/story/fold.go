package story

import (
	"slices"

	"glassraft/core"
	"glassraft/core/internal/nodeset"
)

// fold tracks an item into which repetitions are merged. It stays open until the next turning point, so that an event
// after that point is never counted in an item before it.
type fold struct {
	key   foldKey
	item  int         // index of the item in the story; -1 until it is added
	count int         // number of occurrences, including the current one
	nodes nodeset.Set // the nodes of all occurrences

	setbacks setbacks // for failed campaigns: the setbacks of all occurrences
	inDoubt  int      // for simulated clients: how many of the requests ended as core.InDoubt
}

// foldKey identifies a fold. Occurrences with equal keys count as repetitions.
type foldKey struct {
	subject, detail string
	node            core.NodeID

	// These are set only for failed campaigns.
	role     core.Role
	setbacks [setbackCount]bool
}

// foldDistanceMax is the number of later items after which a fold closes. It bounds the cost of replacing an item.
const foldDistanceMax = 16

// addToFold counts an occurrence in the fold for key, opening one if necessary, and returns the fold. node may be 0.
// The caller then passes the fold to tellFold. The pointer is valid until the next call.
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

// tellFold adds a fold's item to the story, or replaces the item if it is already there.
func (w *writer) tellFold(f *fold, item Item) {
	if f.item < 0 {
		f.item = w.story.Len()
		w.tell(item)
		return
	}
	old := w.story.Item(f.item)
	item.Event, item.Time = old.Event, old.Time
	item.LastEvent, item.LastTime = w.cluster.Events(), w.cluster.Now()
	w.story.items = w.story.items.replace(f.item, item)
}

// closeFolds marks a turning point.
func (w *writer) closeFolds() { w.folds, w.recheck = w.folds[:0], true }
