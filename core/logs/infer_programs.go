package logs

import (
	"cmp"
	"fmt"
	"slices"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// program is what a report needs to know about a program that uses etcd's raft library.
type program struct {
	name    string
	member  string      // its word for a numbered member
	groups  string      // its word for several raft groups
	timeout record.Time // the shortest election timeout that its releases have by default
	status  string      // how to see its members
}

var programs = [...]program{
	record.Etcd:         {name: "etcd"},
	record.PD:           {"PD", "", "", 3 * record.Second, "`pd-ctl member` and `pd-ctl health` list the members, as long as PD has a leader."},
	record.Swarm:        {"Docker swarm", "", "", 3 * record.Second, "`docker node ls` on a manager lists the members, as long as the swarm has a leader. Managers talk to each other on port 2377 by default."},
	record.Fabric:       {"Hyperledger Fabric", "node", "channels", 5 * record.Second, "The members are the consenters in the channel's configuration, which also has their addresses and certificates."},
	record.Dgraph:       {"Dgraph", "node", "raft groups", 2 * record.Second, "The page /state of a Zero lists the members with their addresses."},
	record.OldDgraph:    {"Dgraph", "node", "raft groups", record.Second / 5, ""},
	record.Cockroach:    {"CockroachDB", "replica", "ranges", 2 * record.Second, "`cockroach node status` lists the nodes, and the DB Console has a report on problem ranges."},
	record.OtherProgram: {"a program that uses etcd's raft library", "node", "raft groups", record.Second, ""},
}

// adoptProgram names the members as their program does, and assumes its election timeout.
func (an namer) adoptProgram() {
	kind := an.group().program
	p := programs[kind]
	if an.assumesElectionTimeout() {
		an.electionTimeout = p.timeout
	}
	for _, m := range an.members {
		m.ownServer = kind.HasOwnServer()
	}
	if p.member == "" {
		return
	}
	slices.SortFunc(an.members, func(a, b *member) int { return cmp.Compare(a.id, b.id) })
	for _, m := range an.members {
		m.name, m.numbered = fmt.Sprintf("%s %d", p.member, m.id%memberNumbersLimit), false
		if id := m.id % memberNumbersLimit; id > 9 { // raft's lines have it in hexadecimal.
			m.name = fmt.Sprintf("%s %#x", p.member, id)
		}
		if len(m.facts) > 0 && kind == record.Cockroach {
			if node := an.reader.streams[m.facts[0].Stream].writer; isName(node) {
				m.name += " on " + node
			}
		}
	}
}

// assumesElectionTimeout reports whether the logs are another program's and do not state its election timeout.
func (an *analysis) assumesElectionTimeout() bool {
	return an.group().program != record.Etcd && !slices.ContainsFunc(an.facts, func(f *fact.Fact) bool {
		return (f.Kind == fact.Named || f.Kind == fact.ElectionTimeout) && f.Took > 0
	})
}

// group returns the raft group that an analysis is about. Without facts, that is the first other program in the logs, if they
// have no facts of etcd.
func (an *analysis) group() raftGroup {
	r := an.reader
	switch {
	case r.groups.streams == 0:
		return raftGroup{}
	case len(an.facts) > 0:
		i := slices.IndexFunc(an.facts, func(f *fact.Fact) bool { return r.streams[f.Stream].program != record.Etcd })
		return r.groupOf(r.streams[an.facts[max(i, 0)].Stream])
	}
	i := slices.IndexFunc(r.streams, func(s *stream) bool { return s.program != record.Etcd })
	return raftGroup{program: r.streams[max(i, 0)].program}
}

// countCampaigns counts a group's campaigns: all, and those since the last line that shows a leader.
func (an *analysis) countCampaigns() (all, open int) {
	led := record.Time(-1)
	for _, f := range an.facts {
		if f.ShowsLeader() || f.Kind == fact.Voted && !f.PreVote {
			led = max(led, f.At)
		}
	}
	for _, f := range an.facts {
		if f.Kind == fact.StartedElection {
			if all++; f.At > led {
				open++
			}
		}
	}
	return all, open
}

// reportedGroupsMax limits the raft groups that get a report. A node of CockroachDB has tens of thousands.
const reportedGroupsMax = 5

// selectGroups keeps every cluster of etcd, and then the most troubled groups of other programs, the worst first.
func (s *survey) selectGroups() {
	type ranked struct {
		*analysis
		all, open int
	}
	var groups []ranked
	var selected []*analysis
	for _, an := range s.clusters {
		if !an.group().program.HasNumberedMembers() {
			selected = append(selected, an)
			continue
		}
		campaigns, open := an.countCampaigns()
		groups = append(groups, ranked{an, campaigns, open})
	}
	slices.SortStableFunc(groups, func(a, b ranked) int { return cmp.Or(cmp.Compare(b.open, a.open), cmp.Compare(b.all, a.all)) })
	for i, g := range groups {
		if i < reportedGroupsMax {
			g.groupRank = i + 1
			selected = append(selected, g.analysis)
		} else {
			groups[0].omittedGroups++
			groups[0].leaderlessGroups += min(g.open, 1)
		}
	}
	s.clusters = selected
}
