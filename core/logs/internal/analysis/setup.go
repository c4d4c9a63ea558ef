package analysis

import (
	"cmp"
	"slices"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/reading"
	"glassraft/core/logs/internal/record"
)

// collectSettings merges the settings of the member's processes, preferring the latest. peerURLs is the fallback if
// none of them logged its peer URLs.
func (m *Member) collectSettings(peerURLs string) {
	m.Settings.PeerURLs = fact.JoinURLs(peerURLs)
	for _, p := range slices.SortedStableFunc(slices.Values(m.Processes), func(a, b reading.Process) int { return cmp.Compare(a.From, b.From) }) {
		m.Settings = p.Settings.Or(m.Settings)
	}
}

// Distribution returns the product that manages the cluster, as far as its logs show one.
func (an *Cluster) Distribution() (found record.Distribution) {
	for i, f := range an.Logs.Files {
		if f.FromEtcd && (an.Sources[i] || len(an.Sources) == 0) {
			found = max(found, f.Distribution)
		}
	}
	return found
}

// lastSettings returns the latest settings of each member and of each writer without an id.
func lastSettings(an *Cluster) (all []fact.Settings) {
	for _, l := range an.lifelines {
		var latest fact.Settings
		for _, p := range l.processes {
			latest = p.Settings.Or(latest)
		}
		all = append(all, latest)
	}
	return all
}

// Release returns the newest release that a member runs, or 0.
func (an *Cluster) Release() (newest fact.Release) {
	for _, s := range lastSettings(an) {
		newest = max(newest, s.Release)
	}
	return newest
}

// ShowsSettings reports whether a process has logged its data directory. If so, the logs would also reveal a
// Distribution.
func (an *Cluster) ShowsSettings() bool {
	return slices.ContainsFunc(lastSettings(an), func(s fact.Settings) bool { return s.DataDir != "" })
}

// usualHeartbeatMin is half of etcd's default heartbeat interval.
const usualHeartbeatMin = 50 * record.Millisecond

// ShortHeartbeat returns a member's heartbeat interval if it is far below the default, and otherwise 0.
func (an *Cluster) ShortHeartbeat() record.Time {
	for _, s := range lastSettings(an) {
		if s.Heartbeat > 0 && s.Heartbeat < usualHeartbeatMin {
			return s.Heartbeat
		}
	}
	return 0
}

// ProvenVoters returns the voters at the end of the logs. It returns nil unless raft has listed them, and the logs name no other member.
func (an *Cluster) ProvenVoters() (voters []*Member) {
	now := an.MembershipAt(an.End)
	isUnlisted := func(m *Member) bool { return !now.has(m.ID) && !an.WasRemoved(m) }
	if !an.KnowsVoters || now.Proof == nil || slices.ContainsFunc(an.Members, isUnlisted) {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(an.Members), func(m *Member) bool { return !slices.Contains(now.Voters, m.ID) })
}
