// Package session reads and writes the sessions of requests, as in "@alice/3 set x 1".
//
// A request without a session takes effect twice if the network duplicates it on its way to the leader. That breaks
// Linearizability with any library and any state machine, so a search must recognise such messages, and not repeat them.
package session
