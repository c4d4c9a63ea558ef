package core

import (
	"slices"
	"strconv"
	"strings"
)

// This file defines the shorthands that people can use when they change settings in a dialog or with a flag. In a
// script, each name sets one field, unless the config line has the word Etcd.

// Etcd is the word that ExpandSettings replaces with etcd's Raft settings.
const Etcd = "etcd"

// etcdSettings are the Raft settings of an etcd server without flags (raftConfig in its bootstrap.go, and NewConfig in
// package embed), and a local network. etcd's tick is its heartbeat interval, so its timeouts are multiples of 100 ms. A
// tick of 1 ms gives nearly the same range, and lets people change the heartbeat and the timeout separately, as etcd's
// flags do. Scripts depend on these values, so they must not change.
const etcdSettings = "tick-us=1000 election-tick=1000 heartbeat-tick=100 prevote=true checkquorum=true read-only=safe " +
	"max-size-per-msg=1048576 inflight=512 async-storage-writes=false blocking-writes=true " +
	"initial-election-tick-advance=true etcd-limits=true latency-min-us=500 latency-max-us=2000"

// ExpandSettings returns a list of name=value settings with its shorthands written out, to be applied in order:
//
//   - The word Etcd becomes etcd's settings. They come first, so the rest of the list overrides them.
//   - election-tick=T also sets election-tick-top to 2T-1, as in etcd/raft, unless the list names the top too.
//
// Other words are returned as they are, even if they are invalid.
func ExpandSettings(list []string) []string {
	expanded := slices.DeleteFunc(slices.Clone(list), func(word string) bool { return word == Etcd })
	if slices.Contains(list, Etcd) {
		expanded = append(strings.Fields(etcdSettings), expanded...)
	}
	var named Options
	for _, word := range expanded {
		switch name, value, _ := strings.Cut(word, "="); name {
		case "election-tick-top":
			return expanded
		case "election-tick":
			_ = named.SetOption(name, value) // The caller gets the same error when it applies the setting.
		}
	}
	if named.ElectionTick < 1 || named.ElectionTick > ElectionTickMax {
		return expanded
	}
	top := min(2*named.ElectionTick-1, ElectionTickMax)
	return append(expanded, "election-tick-top="+strconv.Itoa(top))
}
