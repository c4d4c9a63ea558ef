package analysis

import (
	"cmp"
	"fmt"
	"slices"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/reading"
	"glassraft/core/logs/internal/record"
)

// Program is what a report needs to know about a program that uses etcd's raft library.
type Program struct {
	Name       string
	memberNoun string      // what it calls a member, such as "node"; empty if members have names
	Groups     string      // what it calls its raft groups, such as "ranges"
	timeout    record.Time // the shortest default election timeout among its releases
	Status     string      // advice on how to list its members
}

var Programs = [...]Program{
	record.Etcd:         {Name: "etcd"},
	record.PD:           {"PD", "", "", 3 * record.Second, "`pd-ctl member` and `pd-ctl health` list the members, as long as PD has a leader."},
	record.Swarm:        {"Docker swarm", "", "", 3 * record.Second, "`docker node ls` on a manager lists the members, as long as the swarm has a leader. Managers talk to each other on port 2377 by default."},
	record.Fabric:       {"Hyperledger Fabric", "node", "channels", 5 * record.Second, "The members are the consenters in the channel's configuration, which also has their addresses and certificates."},
	record.Dgraph:       {"Dgraph", "node", "Raft groups", 2 * record.Second, "The /state endpoint of a Zero lists the members with their addresses."},
	record.OldDgraph:    {"Dgraph", "node", "Raft groups", record.Second / 5, ""},
	record.Cockroach:    {"CockroachDB", "replica", "ranges", 2 * record.Second, "`cockroach node status` lists the nodes, and the DB Console has a report on problem ranges."},
	record.OtherProgram: {"a program that uses etcd's Raft library", "node", "Raft groups", record.Second, ""},
}

// applyProgramDefaults names the members as their program does, and assumes its election timeout.
func applyProgramDefaults(an *Cluster) {
	kind := an.Group().Program
	p := Programs[kind]
	if an.AssumesElectionTimeout() {
		an.ElectionTimeout = p.timeout
	}
	for _, m := range an.Members {
		m.nonEtcdServer = kind.HasOwnServer()
	}
	if p.memberNoun == "" {
		return
	}
	slices.SortFunc(an.Members, func(a, b *Member) int { return cmp.Compare(a.ID, b.ID) })
	for _, m := range an.Members {
		m.Name, m.Numbered = fmt.Sprintf("%s %d", p.memberNoun, m.ID%reading.MemberNumbersLimit), false
		if id := m.ID % reading.MemberNumbersLimit; id > 9 { // raft's lines have it in hexadecimal.
			m.Name = fmt.Sprintf("%s %#x", p.memberNoun, id)
		}
		if len(m.Facts) > 0 && kind == record.Cockroach {
			if node := an.Logs.Streams[m.Facts[0].Stream].Writer; IsName(node) {
				m.Name += " on " + node
			}
		}
	}
}

// AssumesElectionTimeout reports whether the logs are another program's and do not state its election timeout.
func (an *Cluster) AssumesElectionTimeout() bool {
	return an.Group().Program != record.Etcd && !slices.ContainsFunc(an.Facts, func(f *fact.Fact) bool {
		return (f.Kind == fact.Named || f.Kind == fact.ElectionTimeout) && f.Took > 0
	})
}

// Group returns the raft group that the cluster represents. If the cluster has no facts, only the program is set: the
// first one in the logs that is not etcd, if there is any.
func (an *Cluster) Group() reading.RaftGroup {
	r := an.Logs
	switch {
	case r.Groups.Streams == 0:
		return reading.RaftGroup{}
	case len(an.Facts) > 0:
		i := slices.IndexFunc(an.Facts, func(f *fact.Fact) bool { return r.Streams[f.Stream].Program != record.Etcd })
		return r.GroupOf(r.Streams[an.Facts[max(i, 0)].Stream])
	}
	i := slices.IndexFunc(r.Streams, func(s *reading.Stream) bool { return s.Program != record.Etcd })
	return reading.RaftGroup{Program: r.Streams[max(i, 0)].Program}
}

// CountCampaigns returns how many elections were started in total, and how many of them after the last evidence of a
// leader.
func (an *Cluster) CountCampaigns() (all, open int) {
	led := record.Time(-1)
	for _, f := range an.Facts {
		if f.ShowsLeader() || f.Kind == fact.Voted && !f.PreVote {
			led = max(led, f.At)
		}
	}
	for _, f := range an.Facts {
		if f.Kind == fact.StartedElection {
			if all++; f.At > led {
				open++
			}
		}
	}
	return all, open
}

// ReportedGroupsMax limits the raft groups that get a report. A node of CockroachDB has tens of thousands.
const ReportedGroupsMax = 5

// selectGroups keeps every etcd cluster, but only the ReportedGroupsMax raft groups of other programs that have the
// most failing elections, the worst first.
func (s *survey) selectGroups() {
	type ranked struct {
		*Cluster
		all, open int
	}
	var groups []ranked
	var selected []*Cluster
	for _, an := range s.clusters {
		if !an.Group().Program.HasNumberedMembers() {
			selected = append(selected, an)
			continue
		}
		campaigns, open := an.CountCampaigns()
		groups = append(groups, ranked{an, campaigns, open})
	}
	slices.SortStableFunc(groups, func(a, b ranked) int { return cmp.Or(cmp.Compare(b.open, a.open), cmp.Compare(b.all, a.all)) })
	for i, g := range groups {
		if i < ReportedGroupsMax {
			g.GroupRank = i + 1
			selected = append(selected, g.Cluster)
		} else {
			groups[0].OmittedGroups++
			groups[0].LeaderlessGroups += min(g.open, 1)
		}
	}
	s.clusters = selected
}
