package analysis

import (
	"cmp"
	"slices"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/reading"
	"glassraft/core/logs/internal/record"
)

// collectSettings takes the member's settings from its latest processes. peerURLs are those that other lines give it.
func (m *Member) collectSettings(peerURLs string) {
	m.Settings.PeerURLs = fact.JoinURLs(peerURLs)
	for _, p := range slices.SortedStableFunc(slices.Values(m.Processes), func(a, b reading.Process) int { return cmp.Compare(a.From, b.From) }) {
		m.Settings = p.Settings.Or(m.Settings)
	}
}

// Distribution returns the product that manages the cluster, as far as its logs show one.
func (d *Diagnosis) Distribution() (found record.Distribution) {
	for i, f := range d.Logs.Files {
		if f.FromEtcd && (d.Sources[i] || len(d.Sources) == 0) {
			found = max(found, f.Distribution)
		}
	}
	return found
}

// lastSettings returns the latest settings of each member and of each writer without an id.
func (d *Diagnosis) lastSettings() (all []fact.Settings) {
	for _, l := range d.lifelines {
		var latest fact.Settings
		for _, p := range l.processes {
			latest = p.Settings.Or(latest)
		}
		all = append(all, latest)
	}
	return all
}

// Release returns the newest release that a member runs, or 0.
func (d *Diagnosis) Release() (newest fact.Release) {
	for _, s := range d.lastSettings() {
		newest = max(newest, s.Release)
	}
	return newest
}

// ShowsSettings reports whether a process has logged its data folder, and so would also show a distribution.
func (d *Diagnosis) ShowsSettings() bool {
	return slices.ContainsFunc(d.lastSettings(), func(s fact.Settings) bool { return s.DataDir != "" })
}

// usualHeartbeatMin is half of etcd's default heartbeat interval.
const usualHeartbeatMin = 50 * record.Millisecond

// ShortHeartbeat returns a member's heartbeat interval if it is far below the default, and otherwise 0.
func (d *Diagnosis) ShortHeartbeat() record.Time {
	for _, s := range d.lastSettings() {
		if s.Heartbeat > 0 && s.Heartbeat < usualHeartbeatMin {
			return s.Heartbeat
		}
	}
	return 0
}

// ProvenVoters returns the voters at the end of the logs. It returns nil unless raft has listed them, and the logs name no other member.
func (d *Diagnosis) ProvenVoters() (voters []*Member) {
	now := d.MembershipAt(d.End)
	isUnlisted := func(m *Member) bool { return !now.has(m.ID) && !d.WasRemoved(m) }
	if !d.KnowsVoters || now.Proof == nil || slices.ContainsFunc(d.Members, isUnlisted) {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(d.Members), func(m *Member) bool { return !slices.Contains(now.Voters, m.ID) })
}
