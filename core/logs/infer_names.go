package logs

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/quote"
)

// namer names the members.
type namer struct{ *analysis }

// nameMembers gives every member a name: its etcd name, or else that of its host or pod, or else S1, S2 and
// so on. A replacement often has the same etcd name as the member that it replaces, so duplicate names get
// the first digits of the id as a suffix: etcd-2-1548.
func (an namer) nameMembers(orphans []*fact.Fact) {
	hosts := map[string]string{} // member names, keyed by peer URL
	urls := map[fact.ID]string{}
	var settings []*fact.Fact // Those in a mixed stream belong to no member, but still list the names of all.
	for _, f := range orphans {
		if f.Kind == fact.Named && an.reader.streams[f.Stream].mixed {
			settings = append(settings, f)
		}
	}
	for _, f := range slices.Concat(settings, an.facts) {
		switch f.Kind {
		case fact.Named:
			own, cluster, _ := strings.Cut(f.Text, "\n")
			an.setName(f.Member, own)
			for _, pair := range strings.Split(cluster, ",") {
				if name, url, is := strings.Cut(pair, "="); is {
					hosts[url] = name
				}
			}
		case fact.Published:
			an.setName(f.Member, f.Text)
		case fact.AddedMember:
			urls[f.Peer] = strings.Trim(f.Text, `[]"`)
		}
	}
	for _, m := range an.members {
		if m.name == "" {
			an.setName(m.id, hosts[urls[m.id]])
		}
	}
	named := map[*member]bool{}
	for _, m := range an.members {
		named[m], m.ownName, m.address = m.name != "", m.name, hostOf(urls[m.id])
	}
	for url, name := range hosts {
		if i := slices.IndexFunc(an.members, func(m *member) bool { return m.ownName == name && urls[m.id] == "" }); i >= 0 {
			an.members[i].address = max(an.members[i].address, hostOf(url)) // max makes the choice among several URLs stable
		}
	}
	for _, f := range slices.Concat(an.facts, an.secondary) {
		if m := an.byID[f.Peer]; m != nil && m.address == "" && f.Sign > 0 {
			m.address = dialledAddress(f.Quote)
		}
	}
	for _, stream := range an.reader.streams {
		for _, proc := range stream.processes {
			if m := an.byID[proc.member]; m != nil && m.name == "" && !stream.mixed {
				an.setName(m.id, stream.writer)
			}
		}
	}
	slices.SortFunc(an.members, func(a, b *member) int {
		return cmp.Or(compareNames(a.name, b.name), cmp.Compare(a.id, b.id))
	})
	used := an.countNames()
	for _, m := range an.members {
		if named[m] && used[m.name] > 1 {
			id := fmt.Sprintf("%x", m.id)
			m.name += "-" + id[:min(len(id), 4)]
		}
	}
	used = an.countNames()
	for i, m := range an.members {
		if m.name == "" || used[m.name] > 1 {
			m.name, m.numbered = fmt.Sprintf("S%d", i+1), true
		}
	}
}

// hostOf returns the host and port of the first URL in a text, or "" if they are not safe in a sentence.
func hostOf(urls string) string {
	_, rest, _ := strings.Cut(urls, "://")
	if end := strings.IndexAny(rest, `/ ,"\`); end >= 0 {
		rest = rest[:end]
	}
	if rest == "" || len(rest) > addressBytesMax || !quote.IsWord(strings.NewReplacer(":", "", "[", "", "]", "").Replace(rest)) {
		return ""
	}
	return rest
}

const addressBytesMax = 200

// dialledAddress returns the peer's address in the error of a connection that failed, or "".
func dialledAddress(failure string) string {
	if host := hostOf(failure); host != "" {
		return host
	}
	for _, before := range []string{"lookup ", "dial tcp "} {
		if _, rest, is := strings.Cut(failure, before); is {
			return strings.TrimSuffix(hostOf("://"+rest), ":")
		}
	}
	return ""
}

func (an namer) countNames() map[string]int {
	used := map[string]int{}
	for _, m := range an.members {
		used[m.name]++
	}
	return used
}

// nameBytesMax limits the length of a member's name, so that a damaged line cannot fill the report.
const nameBytesMax = 60

// setName sets the name of a member. It ignores "default", which is etcd's name for unnamed members.
func (an namer) setName(id fact.ID, name string) {
	if m := an.byID[id]; m != nil && name != "default" && isName(name) {
		m.name = name
	}
}

// isName reports whether a text is safe as a name in a sentence and in a script.
func isName(text string) bool { return len(text) <= nameBytesMax && quote.IsWord(text) }

// compareNames puts members without a name last, and etcd-2 before etcd-10.
func compareNames(a, b string) int {
	if a == "" || b == "" {
		return cmp.Compare(len(b), len(a))
	}
	stemA, stemB := strings.TrimRight(a, "0123456789"), strings.TrimRight(b, "0123456789")
	if stemA == stemB {
		return cmp.Or(cmp.Compare(len(a), len(b)), cmp.Compare(a, b))
	}
	return cmp.Compare(a, b)
}
