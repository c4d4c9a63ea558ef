package view

import (
	"iter"
	"slices"
	"strings"

	"glassraft/core"
	"glassraft/fsm"
)

// captureValues captures the keys, values and sessions of the state machine, if it has any.
func (v *Node) captureValues(n *core.Node, previous *Node) {
	if kv, ok := n.Machine().(*fsm.KV); ok {
		v.kvVersion = kv.Version()
		if v.kvVersion == previous.kvVersion {
			v.Values, v.Sessions = previous.Values, previous.Sessions
			return
		}
		for s := range kv.Sessions() {
			v.Sessions = append(v.Sessions, Session{s.Client, s.Sequence, s.Response.String()})
		}
		if previous.kvVersion != nil {
			if values := v.updateValues(kv, previous.Values); len(values) == kv.Len() {
				v.Values = values
				return
			}
		}
	}
	if kv, ok := n.Machine().(interface {
		All() iter.Seq2[string, string]
	}); ok {
		for key, value := range kv.All() {
			v.Values = append(v.Values, Pair{key, value})
		}
	}
}

// recentEntriesMax is the number of applied entries in which updateValues looks for new keys. Few events apply more.
const recentEntriesMax = 16

// updateValues returns the current values of the keys that are in the sorted list previous, or that the latest applied
// entries name. Usually those are all keys, which then need no sorting.
func (v *Node) updateValues(kv *fsm.KV, previous []Pair) []Pair {
	values := make([]Pair, 0, kv.Len())
	for _, p := range previous {
		if value, found := kv.Get(p.Key); found {
			values = append(values, Pair{p.Key, value})
		}
	}
	for back := core.Index(0); back < min(v.Applied, recentEntriesMax) && len(values) < kv.Len(); back++ {
		entry, _ := v.Log.At(v.Applied - back)
		key := keyOfRequest(entry.Text)
		at, isListed := slices.BinarySearchFunc(values, key, func(p Pair, key string) int { return strings.Compare(p.Key, key) })
		if value, found := kv.Get(key); found && !isListed {
			values = slices.Insert(values, at, Pair{key, value})
		}
	}
	return values
}

// keyOfRequest returns the key that a request names, or "" if it is invalid.
func keyOfRequest(text string) string {
	request, _ := fsm.ParseRequest([]byte(text))
	command, _ := fsm.ParseCommand(request.Command)
	return command.Key
}
