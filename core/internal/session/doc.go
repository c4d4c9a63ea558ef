// Package session parses and formats the session prefix of a request. In "@alice/3 set x 1", the prefix names the
// client and the sequence number, by which a state machine recognises a retry.
//
// A request without a session takes effect twice if the network duplicates it on its way to the leader. That violates
// linearizability even with a correct Raft and a correct state machine, so a search for bugs must recognise such
// messages, and avoid duplicating them.
package session
