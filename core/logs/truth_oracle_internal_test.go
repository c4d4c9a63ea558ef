package logs

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"glassraft/core/logs/internal/analysis"
	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/record"
	"glassraft/core/logs/internal/wording"
)

// oracle compares an analysis and its report with the truth.
type oracle struct {
	*truth

	an     *wording.Voice
	report *Report
	reach  record.Time // the time of the first line that the cut has taken from the end of a log
	lies   []string
}

// Limits to what any log can show.
const (
	noticeDelay  = 2500 * record.Millisecond // until a member notices that its leader or its majority is gone
	startupDelay = 3 * record.Second         // from the first line of a process until it talks to its peers
	closeDelay   = 1200 * record.Millisecond // from when a process closes its connections until its last line
)

func (o *oracle) expect(holds bool, format string, args ...any) {
	if !holds {
		o.lies = append(o.lies, fmt.Sprintf(format, args...))
	}
}

func (o *oracle) clock(at record.Time) record.Time { return (at + o.an.Cluster.Zone) % record.Day }
func (o *oracle) start() record.Time               { return o.clock(o.an.Cluster.Start) }
func (o *oracle) end() record.Time                 { return o.clock(o.an.Cluster.End) }

// lastSeen returns the earliest time that a statement about the end of the logs may be about. Members need a while to notice a change,
// and a log that is cut short looks like that of a member with nothing to say.
func (o *oracle) lastSeen() record.Time { return min(o.end(), o.reach) - noticeDelay }

// named returns the true name of the member that has a name in the report.
func (o *oracle) named(name string) string {
	for _, m := range o.an.Cluster.Members {
		if m.Name == name {
			return o.names[m.ID]
		}
	}
	return name
}

func (o *oracle) checkAnalysis() {
	for _, m := range o.an.Cluster.Members {
		name := o.names[m.ID]
		o.expect(name != "", "%x is a member", m.ID)
		o.expect(strings.HasPrefix(m.Name, "S") || strings.HasPrefix(m.Name, name) || strings.HasPrefix(name, "stranger"), "%s is called %s", name, m.Name)
		o.expect(m.ClockOffset == 0, "the clock of %s is wrong", name)
	}
	for _, r := range o.an.Cluster.Leaderships {
		o.expect(slices.ContainsFunc(o.find(o.names[r.Leader.ID], "leads"), func(s span) bool {
			return r.Term == 0 || s.term == r.Term && (r.PredatesLogs || o.clock(r.From) >= s.from-o.slack())
		}), "%s leads term %d", r.Leader.Name, r.Term)
	}
	if r := o.an.Cluster.Final; r != nil {
		o.expect(o.leadsAtEnd(o.names[r.Leader.ID]), "%s leads at the end", r.Leader.Name)
	}
	if o.an.Cluster.EndsLeaderless() {
		o.expect(anyTouches(o.outages(), o.lastSeen(), o.end()+closeDelay), "nobody leads at the end")
	}
	for _, a := range o.an.Cluster.Absences {
		o.expect(o.isTrueAbsence(a), "the absence %q from %s", absenceTitle(a), o.an.FormatTime(a.From, false))
	}
	for i, margin := range o.an.Cluster.Margins[1:] {
		until := o.an.Cluster.End
		if i+2 < len(o.an.Cluster.Margins) {
			until = o.an.Cluster.Margins[i+2].From
		}
		voters := o.an.Cluster.MembershipAt(margin.From)
		if middle := o.clock((margin.From + until) / 2); margin.Spare < len(voters.Voters)-voters.Quorum() {
			o.expect(o.someoneIsAway(min(middle, o.reach)-startupDelay, middle+closeDelay), "a voter is missing from %s", o.an.FormatTime(margin.From, false))
		}
	}
	for _, l := range o.an.Cluster.Leaderless {
		until := o.an.Cluster.IsolationEnd(l)
		if r := o.an.Cluster.LeaderAt(l.From); until-l.From > noticeDelay && o.an.Cluster.LeaderStayed(r, l) {
			middle := o.clock((l.From + until) / 2)
			o.expect(anyTouches(o.find(o.names[r.Leader.ID], "leads"), middle, middle), "%s goes on leading without %s", r.Leader.Name, l.Member.Name)
		}
	}
	for _, g := range o.an.Cluster.Gaps {
		o.expect(g.IsOneSided() && g.LikelyCause() == analysis.CauseUnknown || o.isTrueReason(g), "%s is lost by cause %d", g.Before.Leader.Name, g.Cause)
	}
	for _, id := range o.report.Causes {
		o.expect(o.isTrueCause(id), "the cause %s", id)
	}
}

// leadsAtEnd reports whether a member leads at the end of the logs, or did until too short a time ago for anybody to notice.
func (o *oracle) leadsAtEnd(member string) bool {
	return anyTouches(o.find(member, "leads"), o.lastSeen(), o.end()+o.slack())
}

func (o *oracle) isTrueAbsence(a *analysis.Absence) bool {
	name, from := o.names[a.Member.ID], o.clock(a.From)
	if a.TimedOut() {
		return anyTouches(append(o.find(name, "cut-off", "frozen", "slow"), o.downtimes(name)...), from-o.slack(), from+o.slack())
	}
	return slices.ContainsFunc(o.downtimes(name), func(s span) bool {
		switch {
		case s.end == "" && !a.Unseen(), a.Ending == analysis.EndSignal && s.end != "signal", a.Failed() && s.end != "error" && s.end != "removal":
			return false
		case a.Ending == analysis.EndSudden && (s.end == "signal" || s.end == "removal"), a.IsGraceful() && s.end == "killed":
			return false
		case a.HasUnknownStart():
			return s.touches(from, o.clock(a.To)+o.slack())
		case a.Unseen() || a.BeganEarlier():
			return s.touches(from-startupDelay, from+closeDelay)
		case a.Ending == analysis.EndSignal: // The log may end before the process does.
			return from <= s.from+o.slack() && from > s.from-10*record.Second
		}
		return from <= s.from+o.slack() && from >= s.from-closeDelay
	})
}

// trueReasons has the words of truths.txt that fit each cause of a lost leader.
var trueReasons = map[analysis.GapCause][]string{
	analysis.CauseTransfer:    {"handover"},
	analysis.CauseStopped:     {"stopped", "shutdown"},
	analysis.CauseNoQuorum:    {"majority", "shutdown"},
	analysis.CauseHigherTerm:  {"unseated"},
	analysis.CauseDisk:        {"disk"},
	analysis.CausePause:       {"frozen", "disk"},
	analysis.CauseUnreachable: {"stopped", "frozen", "disk"},
}

// isTrueReason reports whether the cause of a gap is right. If the logs miss some terms, it may be that of any of their leaders.
func (o *oracle) isTrueReason(g *analysis.LeaderGap) bool {
	return slices.ContainsFunc(o.find(o.names[g.Before.Leader.ID], "leads"), func(s span) bool {
		fits := g.LikelyCause() == analysis.CauseUnknown || slices.Contains(trueReasons[g.LikelyCause()], s.end)
		fits = fits || s.end == "handover" && g.Cause == analysis.CauseStopped && g.Absences[0].IsGraceful() // The logs may lack the handover.
		return s.term >= g.Before.Term && s.end != "" && fits
	})
}

// isTrueCause reports whether a cause is one of the cluster's, or describes a part of a healthy run, such as a start without the others.
func (o *oracle) isTrueCause(id string) bool {
	from, to := o.start()-10*record.Second, o.end()+closeDelay
	if o.an.Cluster.End == 0 {
		from, to = -forever, forever
	}
	switch id {
	case analysis.IDRequestsFailed, analysis.IDLeaderLost, "slow-requests", "late-heartbeat": // The lines themselves show it, and it names no reason.
		return true
	case analysis.IDNoMajority: // for the cluster, or for one candidate
		return anyTouches(append(o.outages(), o.find("", "cut-off", "strays")...), from, to)
	case analysis.IDLeaderStopped:
		return slices.ContainsFunc(o.find("", "leads"), func(lead span) bool {
			return slices.ContainsFunc(o.downtimes(lead.member), func(s span) bool {
				return s.end != "" && s.from >= lead.to-closeDelay && s.from < lead.to+10*record.Second
			})
		})
	case analysis.IDMemberFrozen:
		return anyTouches(o.find("", "frozen"), from, to)
	case analysis.IDMemberDown, "peer-refused":
		return o.someoneIsAway(from, to)
	}
	i := slices.IndexFunc(cause.Rows, func(r cause.Row) bool { return r.ID == id })
	return slices.Contains(o.causes, id) || i >= 0 && cause.Rows[i].Rank == cause.Symptom
}

func (o *oracle) someoneIsAway(from, to record.Time) bool {
	for _, name := range o.names {
		if anyTouches(append(o.downtimes(name), o.find(name, "cut-off", "frozen")...), from, to) {
			return true
		}
	}
	return false
}

// sentenceRule says when the sentences that match a pattern are true. In the pattern, NAME, TIME and LENGTH stand for a member, a time
// of day and a duration such as "at least 1.2 s".
type sentenceRule struct {
	pattern string
	holds   func(o *oracle, said saying) bool
	rare    bool // no complete log has such a sentence
}

// saying has the parts of a sentence.
type saying struct {
	name      string
	term      uint64
	at, until record.Time // the earliest and the latest time that the first TIME can mean
	low, high record.Time // the bounds of the LENGTH
}

var sentenceRules = []sentenceRule{
	{pattern: `NAME became the leader at TIME`, holds: (*oracle).tookOver},
	{pattern: `NAME (?:won the election for|was the leader of) term TERM (?:at|from) TIME`, holds: (*oracle).tookOver},
	{pattern: `^Term TERM: NAME, from TIME`, holds: (*oracle).tookOver},
	{pattern: `NAME (?:became the leader at .* No later election|is the last leader|leads[.,]|leads$)`, holds: func(o *oracle, s saying) bool { return o.leadsAtEnd(s.name) }},
	{pattern: `has no leader at the end|could succeed from \S+ onward|no \w+ until the end`, holds: func(o *oracle, _ saying) bool {
		return anyTouches(o.outages(), o.lastSeen(), o.end()+closeDelay)
	}},
	{pattern: `(?:(?:had|^[0-9:.]+) no (?:leader|working leader|quorum)|without a working leader|[Nn]o write could succeed) for LENGTH`, holds: func(o *oracle, s saying) bool {
		return o.lasted(s, o.outages(), 0)
	}},
	{pattern: `no working leader for a total of LENGTH`, holds: func(o *oracle, s saying) bool {
		total := record.Time(0)
		for _, outage := range o.outages()[1:] {
			total += min(outage.to, o.end()) - min(outage.from, o.end())
		}
		return s.low <= total+2*o.slack()
	}},
	{pattern: `NAME was down for LENGTH`, holds: func(o *oracle, s saying) bool {
		return o.lasted(s, between(o.find(s.name, "runs", "strays")), closeDelay)
	}},
	{pattern: `NAME,? (?:the leader(?: of term \d+)?, )?(?:stopped|had stopped|shut down)\b`, holds: endedBy("killed", "signal", "error", "removal")},
	{pattern: `NAME,? (?:the leader(?: of term \d+)?, )?stopped suddenly`, holds: endedBy("killed", "error")},
	{pattern: `NAME,? (?:the leader(?: of term \d+)?, )?received a stop signal`, holds: endedBy("signal")},
	{pattern: `NAME,? (?:the leader(?: of term \d+)?, )?(?:exited with an error|failed to start|could not start)`, holds: endedBy("error", "removal")},
	{pattern: `NAME still thought it was the leader`, holds: had("frozen", "cut-off", "slow")},
	{pattern: `NAME,? probably froze`, holds: had("frozen", "slow")},
	{pattern: `NAME (?:and \S+ )?probably froze for a while`, holds: had("frozen")},
	{pattern: `disk (?:write )?on (?:the leader, )?NAME(?:, took| was slow| may)`, holds: had("slow")},
	{pattern: `NAME(?: was|, which had been) cut off`, holds: had("cut-off", "frozen", "slow", "strays")},
	{pattern: `NAME was added`, holds: had("added")},
	{pattern: `NAME was promoted`, holds: had("promoted")},
	{pattern: `NAME(?: was removed|(?: \(\w+\))?, no longer a member)`, holds: had("removed")},
	{pattern: `NAME started with a different cluster ID`, holds: had("strays")},
	{pattern: `NAME still has no contact with a leader`, rare: true, holds: func(o *oracle, s saying) bool {
		return anyTouches(append(o.outages(), o.find(s.name, "cut-off")...), o.end()-3*record.Second-o.slack(), o.end())
	}},
	{pattern: `Enable .--pre-vote`, holds: func(o *oracle, _ saying) bool { return slices.Contains(o.flags, "no-pre-vote") }},
	{pattern: `\b0 ms`, holds: func(*oracle, saying) bool { return false }, rare: true},
}

func (o *oracle) tookOver(said saying) bool {
	return slices.ContainsFunc(o.find(said.name, "leads"), func(s span) bool {
		return (said.term == 0 || said.term == s.term) && s.from >= said.at-o.slack() && s.from <= said.until+o.slack()
	})
}

// lasted reports whether one of the spans up to the end of the logs has the length that a sentence gives.
func (o *oracle) lasted(said saying, spans []span, extra record.Time) bool {
	return slices.ContainsFunc(spans, func(s span) bool {
		length, slack := s.to-s.from, o.slack()+extra
		return s.end != "" && s.from <= o.end()+closeDelay && length >= said.low-slack-extra && length <= said.high+slack
	})
}

func endedBy(ways ...string) func(*oracle, saying) bool {
	return func(o *oracle, said saying) bool {
		return slices.ContainsFunc(o.find(said.name, "runs"), func(s span) bool {
			return slices.Contains(ways, s.end) && (o.an.Cluster.End == 0 || s.to <= o.end()+10*record.Second)
		})
	}
}

func had(verbs ...string) func(*oracle, saying) bool {
	return func(o *oracle, said saying) bool { return len(o.find(said.name, verbs...)) > 0 }
}

var compiledRules = func() (all []*regexp.Regexp) {
	parts := strings.NewReplacer(
		"NAME", `\b(?P<name>etcd-\d[-\w]*|[Sm]\d)`,
		"TERM", `(?P<term>\d+)`,
		"TIME", `(?P<time>\d\d:\d\d:\d\d(?:\.\d+)?)(?P<latest> at the latest)?`,
		"LENGTH", `(?P<bound>at least |up to |\d+ to )?(?P<length>[\d.]+ m?s)`)
	for _, rule := range sentenceRules {
		all = append(all, regexp.MustCompile(parts.Replace(rule.pattern)))
	}
	return all
}()

// checkSentences applies the rules to all that the report says, and returns the patterns of those that matched.
func (o *oracle) checkSentences() (used []string) {
	for _, p := range o.report.passages(nil) {
		if strings.HasPrefix(p.Text, "Whether ") {
			continue
		}
		for _, m := range o.matches(p.Text) {
			used = append(used, sentenceRules[m.rule].pattern)
			o.expect(sentenceRules[m.rule].holds(o, o.parse(compiledRules[m.rule], m.parts)), "%q in %q", m.parts[0], p.Text)
		}
	}
	return used
}

// ruleMatch is a place where a rule's pattern matches.
type ruleMatch struct {
	rule  int
	parts []string
}

// matches returns where the rules match a sentence. It caches that, because the cuts of one cluster share most sentences.
func (tr *truth) matches(text string) []ruleMatch {
	all, known := tr.matched[text]
	if known {
		return all
	}
	for i, pattern := range compiledRules {
		for _, parts := range pattern.FindAllStringSubmatch(text, -1) {
			all = append(all, ruleMatch{i, parts})
		}
	}
	tr.matched[text] = all
	return all
}

func (o *oracle) parse(pattern *regexp.Regexp, match []string) (said saying) {
	part := func(name string) string {
		if i := pattern.SubexpIndex(name); i > 0 {
			return match[i]
		}
		return ""
	}
	said.name = o.named(part("name"))
	said.term, _ = strconv.ParseUint(part("term"), 10, 64)
	if text := part("time"); text != "" {
		if said.at, said.until = clockTime(text), clockTime(text); !strings.Contains(text, ".") {
			said.until += record.Second
		}
		if part("latest") != "" {
			said.at = 0
		}
	}
	length, _ := time.ParseDuration(strings.ReplaceAll(part("length"), " ", ""))
	said.high = record.Time(length.Milliseconds()) * record.Millisecond
	switch said.low = said.high; part("bound") {
	case "":
	case "at least ":
		said.high = 2 * forever
	case "up to ":
		said.low = 0
	default:
		said.low -= record.Second
	}
	return said
}
