// Package logged searches etcd/raft's log output (core.Logged effects) for decisions that no other effect shows, such
// as why a node ignored a vote request.
//
//	if logged.Contains(effects, logged.InLease) { ... }
package logged
