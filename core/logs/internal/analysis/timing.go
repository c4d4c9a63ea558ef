package analysis

import "glassraft/core/logs/internal/record"

// timing has the spans of time that follow from the election timeout.
type timing struct {
	ElectionTimeout record.Time // the one that the logs state last, or else the program's default
}

// defaultElectionTimeout is etcd's default election timeout.
const defaultElectionTimeout = record.Second

// heartbeatInterval returns the time between two heartbeats, if the settings keep etcd's ratio.
func (t timing) heartbeatInterval() record.Time { return t.ElectionTimeout / 10 }

// StallMin returns the shortest stall of a leader that can cost it its place.
func (t timing) StallMin() record.Time { return t.ElectionTimeout / 2 }

// longestTimeout returns the upper bound of raft's randomised election timeout.
func (t timing) longestTimeout() record.Time { return 2 * t.ElectionTimeout }

// silenceMax returns the time within which a member without a leader stands for election, and so writes a line.
func (t timing) silenceMax() record.Time { return 3 * t.ElectionTimeout }

// GracePeriod returns how soon a persistent problem would appear in the logs again. Lines that are closer
// together than this are treated as related.
func (t timing) GracePeriod() record.Time { return 10 * t.ElectionTimeout }
