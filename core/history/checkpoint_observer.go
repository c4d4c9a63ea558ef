package history

import "glassraft/core"

// CheckpointObserver returns the observer in the checkpoint from which Seek would return to the current position, or nil
// if there is none. The caller may let it cache the result of an expensive query, which every restored copy then
// inherits, but must not change it otherwise.
func (h *History) CheckpointObserver() core.Observer {
	for id := h.at; id != Start; {
		id = h.tree[id].parent
		if kept, found := h.checkpoints[id]; found {
			return kept.observer
		}
	}
	return nil
}
