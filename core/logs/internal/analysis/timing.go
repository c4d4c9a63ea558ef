package analysis

import "glassraft/core/logs/internal/record"

// defaultElectionTimeout is etcd's default election timeout.
const defaultElectionTimeout = record.Second

// heartbeatInterval returns the time between two heartbeats, if the settings keep etcd's ratio.
func (an *Cluster) heartbeatInterval() record.Time { return an.ElectionTimeout / 10 }

// StallMin returns the shortest stall that can make a leader lose its leadership.
func (an *Cluster) StallMin() record.Time { return an.ElectionTimeout / 2 }

// longestTimeout returns the upper bound of raft's randomised election timeout.
func (an *Cluster) longestTimeout() record.Time { return 2 * an.ElectionTimeout }

// silenceMax returns how long a running member without a leader can go without logging, since it logs every election
// that it starts.
func (an *Cluster) silenceMax() record.Time { return 3 * an.ElectionTimeout }

// GracePeriod returns how soon a persistent problem would appear in the logs again. Lines that are closer
// together than this are treated as related.
func (an *Cluster) GracePeriod() record.Time { return 10 * an.ElectionTimeout }
