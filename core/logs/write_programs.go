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
		m.name = fmt.Sprintf("%s %d", p.member, m.id%memberNumbersLimit)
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
	hadAdvice := len(out.Next) > 0
	out.Next = f.advice(out.Next)
	if p := programs[g.program]; hadAdvice && (len(out.Causes) > 0 || len(w.gaps) > 0 || len(w.leaderships) == 0 || len(w.absences) > 0) {
		i := slices.IndexFunc(out.Next, func(a Advice) bool { return strings.HasPrefix(a.Text, "Check that") && strings.Contains(a.Text, " run") })
		if i < 0 {
			i = min(len(out.Next), 1)
			out.Next = slices.Insert(out.Next, i, Advice{Text: "Check that every member runs, and that the others can reach it."})
		}
		out.Next[i].Text = strings.TrimSpace(out.Next[i].Text + " " + p.status)
	}
	if len(w.membersWithoutLog()) > 0 && hadAdvice && !slices.ContainsFunc(out.Next, func(a Advice) bool { return strings.HasPrefix(a.Text, "Add the log") }) {
		out.Next = append(out.Next, Advice{Text: "Add the logs of the other members from the same minutes."})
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
		text := fmt.Sprintf("The logs have lines of %d %s; only the %d with the most unrest get a report.", g.quiet+reportedGroupsMax, p.groups, reportedGroupsMax)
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

// etcdFilter removes what only fits etcd from the text of a report.
type etcdFilter struct{ program record.Program }

// etcdTools are signs of a sentence about etcd's commands, flags, metrics, releases or usual hosts.
var etcdTools = []string{
	"etcdctl", "etcdutl", "etcd_", "ETCD_", " --", "`--", "(--", "-u etcd", "etcd.io", "/etcd", "etcd.yaml", "etcd.service", "kubeadm", "kubectl", "Kubernetes",
	"etcd 2", "etcd 3", " 3.4 ", " 3.5 ", " 3.6 ", " 3.7 ", "2379", "2380", "etcd's documentation", "etcd's default",
}

// etcdProcedures are signs of advice that changes data or members. Each program has its own procedure for that.
var etcdProcedures = []string{
	"snapshot", "backup", "back up", "restore", "delet", "remov", "replace", "data folder", "member add", "defrag", "compact", "alarm", "quota", "wipe",
	"empty", "new cluster", "move ", "add it", "add the member", "learner", "promot", "downgrad", "upgrad", "metric", "flag", "pre-vote",
}

func containsAnyOf(text string, phrases []string) bool {
	return slices.ContainsFunc(phrases, func(phrase string) bool { return strings.Contains(text, phrase) })
}

// sentences splits a text after each full stop outside code spans. The parts keep their trailing space.
func sentences(text string) (all []string) {
	from, inCode := 0, false
	for i := range len(text) {
		if text[i] == '`' {
			inCode = !inCode
		} else if !inCode && text[i] == ' ' && i > 0 && text[i-1] == '.' {
			all, from = append(all, text[from:i+1]), i+1
		}
	}
	return append(all, text[from:])
}

// mapProse changes the parts of a text that are outside code spans.
func mapProse(text string, change func(string) string) string {
	parts := strings.Split(text, "`")
	for i := 0; i < len(parts); i += 2 {
		parts[i] = change(parts[i])
	}
	return strings.Join(parts, "`")
}

// reword puts the program in etcd's place, names settings without etcd's flags, and changes the phrases that claim more than another
// program's raft lines can show.
func (f etcdFilter) reword(text string) string {
	pairs := []string{" --", " the setting ", " no etcd ", " nothing "}
	name := programs[record.PD].name
	if f.program.HasOwnServer() {
		name = "the program"
		pairs = append(pairs, "There was no trouble", "The raft lines show no trouble", "stopped suddenly", "stopped", ": its log ends without a word", "")
	}
	for _, end := range []string{" ", ".", ",", ":", "'s "} {
		pairs = append(pairs, " etcd"+end, " "+name+end)
	}
	reworded := mapProse(" "+text, strings.NewReplacer(pairs...).Replace)[1:]
	if strings.HasPrefix(reworded, "the ") && !strings.HasPrefix(text, "the ") {
		return english.Capitalise(reworded)
	}
	return reworded
}

// onlyFitsEtcd reports whether a sentence is about etcd's tools or, for a program with its own server, about etcd at all.
func (f etcdFilter) onlyFitsEtcd(sentence string) bool {
	if containsAnyOf(" "+sentence, etcdTools) {
		return true
	}
	return f.program.HasOwnServer() && slices.ContainsFunc(strings.Fields(sentence), func(word string) bool {
		return strings.EqualFold(strings.Trim(strings.TrimSuffix(word, "'s"), ".,:;()"), "etcd")
	})
}

// claims filters the sentences of claims. A sentence with a quotation from the logs is judged by the rest. If keepFirst is set, the
// very first sentence stays, because it is the verdict.
func (f etcdFilter) claims(all []Claim, keepFirst bool) (kept []Claim) {
	for i, c := range all {
		var text strings.Builder
		for j, sentence := range sentences(c.Text) {
			judged := sentence
			if len(c.Lines) > 0 {
				judged = ""
				mapProse(sentence, func(prose string) string { judged += prose; return prose })
			}
			if !f.onlyFitsEtcd(judged) || j == 0 && (keepFirst && i == 0 || len(c.Lines) > 0 && !containsAnyOf(" "+f.reword(judged), etcdTools)) {
				text.WriteString(f.reword(sentence))
			} else if j == 0 {
				break // The rest depends on this sentence.
			}
		}
		if c.Text = strings.TrimSpace(text.String()); c.Text != "" {
			kept = append(kept, c)
		}
	}
	return kept
}

// advice keeps each advice up to its first sentence that is about etcd or its procedures, without the link to etcd's documentation.
func (f etcdFilter) advice(all []Advice) (kept []Advice) {
	unfit := func(text string) bool {
		return f.onlyFitsEtcd(text) || containsAnyOf(strings.ToLower(text), etcdProcedures)
	}
	for _, a := range all {
		parts := sentences(a.Text)
		if end := slices.IndexFunc(parts, unfit); end == 0 {
			title, _, is := strings.Cut(parts[0], ": ")
			if !is || unfit(title) {
				continue
			}
			parts = []string{title + "."}
		} else if end > 0 {
			parts = parts[:end]
		}
		a.Text, a.Link = f.reword(strings.TrimSpace(strings.Join(parts, ""))), ""
		if !slices.ContainsFunc(kept, func(b Advice) bool { return a.Text == b.Text }) {
			kept = append(kept, a)
		}
	}
	return kept
}
