// Package replay replays one event of a run with the traced (instrumented) copy of etcd/raft, and returns the calls
// that were made in the library.
//
// It returns an error instead if the run's fingerprint, a hash of what the cluster did, shows that the traced copy
// behaved differently from the unmodified library.
//
//	event, err := replay.Record(h, id, fingerprintOnThePage)
package replay
