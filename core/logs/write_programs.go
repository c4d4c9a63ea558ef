package logs

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"glassraft/core/internal/english"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/quote"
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
func (an *analysis) adoptProgram() {
	p := programs[an.group().program]
	if an.assumesElectionTimeout() {
		an.electionTimeout = p.timeout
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
		if len(m.facts) > 0 && an.group().program == record.Cockroach {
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

// formatID returns an id as the logs write it.
func (an *analysis) formatID(id fact.ID) string {
	if an.rank > 0 {
		id %= memberNumbersLimit
	}
	return fmt.Sprintf("%x", id)
}

// adaptToProgram turns a finished report into one about another program: it names the program, and takes out whatever only fits
// etcd. No other part of the report's text has to know about these programs.
func (w *reportWriter) adaptToProgram() {
	g := w.group()
	if g.program == record.Etcd {
		return
	}
	out, f := w.out, etcdFilter{program: g.program}
	out.Summary = f.claims(out.Summary, true)
	for i := range out.Incidents {
		out.Incidents[i].Title = f.reword(out.Incidents[i].Title)
		out.Incidents[i].Claims = f.claims(out.Incidents[i].Claims, false)
	}
	out.Harmless, out.Unknown = f.claims(out.Harmless, false), f.claims(out.Unknown, false)
	for i := range out.Members {
		out.Members[i].Text = strings.Replace(out.Members[i].Text, "are not etcd's", "are not about raft", 1)
	}
	if len(out.Next) > 0 {
		out.Next = w.addGeneralAdvice(f.advice(out.Next), f)
	}
	out.Summary = slices.Insert(out.Summary, min(len(out.Summary), 1), w.nameProgram(g))
	if w.rank == 1 {
		out.Summary = append(out.Summary, w.summariseOtherGroups(programs[g.program])...)
	}
	if w.assumesElectionTimeout() && len(w.gaps)+len(w.leaderless) > 0 {
		out.Unknown = append(out.Unknown, w.claim(nil, "The election timeout. Where a time depends on it, this report assumes %s.", formatDuration(w.electionTimeout)))
	}
	out.Unknown = append(out.Unknown, w.claim(nil, "Whether anything but raft is in trouble: this report does not explain the program's own messages."))
}

// addGeneralAdvice fills the gaps that the filter has left in the advice.
func (w *reportWriter) addGeneralAdvice(next []Advice, f etcdFilter) []Advice {
	collects := func(a Advice) bool {
		return strings.HasPrefix(a.Text, "Add the log") || strings.HasPrefix(a.Text, "Collect")
	}
	check := slices.IndexFunc(next, func(a Advice) bool {
		return strings.HasPrefix(a.Text, "Check that") && strings.Contains(a.Text, " run")
	})
	if _, open := w.unrest(); check < 0 && (open > 0 || len(w.gaps) > 0 || len(w.absences) > 0) {
		check = min(len(next), 1)
		next = slices.Insert(next, check, Advice{Text: "Check that every member runs, and that the others can reach it."})
	}
	if check >= 0 {
		next[check].Text = strings.TrimSpace(next[check].Text + " " + programs[f.program].status)
	}
	if main := w.findings; len(main) > 0 && len(main[0].advice) > 0 && len(f.advice(main[0].advice)) == 0 && check < 0 {
		next = slices.Insert(next, 0, Advice{Text: "Look this up in the program's own documentation. Back up its data before you repair or delete anything."})
	}
	if len(w.membersWithoutLog()) > 0 && !slices.ContainsFunc(next, collects) {
		next = append(next, Advice{Text: "Add the logs of the other members from the same minutes."})
	}
	return next
}

// nameProgram says which program and which raft group a report is about.
func (w *reportWriter) nameProgram(g raftGroup) Claim {
	name := programs[g.program].name
	switch {
	case g.program == record.PD:
		return w.guess(nil, "The lines have the format of PD, which embeds etcd.")
	case g.program == record.OldDgraph:
		return w.guess(nil, "The lines are probably those of an older Dgraph. They do not name their raft group, so this report tells groups apart by their terms.")
	case g.program == record.Dgraph && g.name == "":
		return w.guess(nil, "The lines are probably those of Dgraph. They do not say whether a Zero or an Alpha wrote them: put \"zero\" or \"alpha\" into the files' names to read them together.")
	case g.program == record.Dgraph && g.name == "zero":
		return w.claim(nil, "This is about the Zeros of Dgraph.")
	case g.program == record.Dgraph:
		return w.claim(nil, "This is about one group of Alphas of Dgraph.")
	case g.program == record.Swarm:
		return w.claim(nil, "This is about the managers of a Docker swarm.")
	case g.name == "":
		return w.claim(nil, "The lines are those of %s.", name)
	}
	group := strings.TrimSuffix(programs[g.program].groups, "s")
	switch {
	case w.options.Anonymous:
		return w.claim(nil, "This is about one %s of %s.", group, name)
	case isName(g.name):
		return w.claim(nil, "This is about the %s %s of %s.", group, g.name, name)
	}
	return w.claim(nil, "This is about the %s %s of %s.", group, quote.Code(g.name), name)
}

// summariseOtherGroups counts the raft groups that get no report.
func (w *reportWriter) summariseOtherGroups(p program) (all []Claim) {
	if g := &w.reader.groups; g.quiet > 0 {
		count := fmt.Sprint(g.quiet + reportedGroupsMax)
		if g.skipped > 0 {
			count = "more than " + count
		}
		text := fmt.Sprintf("The logs have lines of %s %s; only the %d with the worst elections get a report.", count, p.groups, reportedGroupsMax)
		if g.restless > 0 {
			text += fmt.Sprintf(" In %d of the others, the last election has no winner in these logs.", g.restless)
		}
		all = append(all, Claim{Text: text})
	}
	if n := w.reader.groups.skipped; n > 0 {
		all = append(all, w.claim(nil, "There are too many %s, so this report leaves out %s of further ones.", p.groups, english.CountInProse(n, "line")))
	}
	return all
}
