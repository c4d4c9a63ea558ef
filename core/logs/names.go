package logs

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/quote"
)

// name gives every member a name: its own in etcd, else that of its host or pod, else S1,
// S2, and so on as in the rest of Glassraft. A replaced member and the new one often have the same
// name in etcd, so the first digits of their ids follow: etcd-2-1548.
func (s *story) name() {
	hosts := map[string]string{} // name by URL
	urls := map[fact.ID]string{}
	for _, f := range s.facts {
		switch f.Kind {
		case fact.Named:
			own, cluster, _ := strings.Cut(f.Text, "\n")
			s.call(f.Member, own)
			for _, pair := range strings.Split(cluster, ",") {
				if name, url, is := strings.Cut(pair, "="); is {
					hosts[url] = name
				}
			}
		case fact.Published:
			s.call(f.Member, f.Text)
		case fact.AddedMember:
			urls[f.Peer] = strings.Trim(f.Text, `[]"`)
		}
	}
	for _, m := range s.members {
		if m.name == "" {
			s.call(m.id, hosts[urls[m.id]])
		}
	}
	named := map[*member]bool{}
	for _, m := range s.members {
		named[m] = m.name != ""
	}
	for _, stream := range s.reader.streams {
		for _, run := range stream.runs {
			if m := s.byID[run.member]; m != nil && m.name == "" && !stream.mixed {
				s.call(m.id, stream.writer)
			}
		}
	}
	slices.SortFunc(s.members, func(a, b *member) int {
		return cmp.Or(compareNames(a.name, b.name), cmp.Compare(a.id, b.id))
	})
	used := s.countNames()
	for _, m := range s.members {
		if named[m] && used[m.name] > 1 {
			id := fmt.Sprintf("%x", m.id)
			m.name += "-" + id[:min(len(id), 4)]
		}
	}
	used = s.countNames()
	for i, m := range s.members {
		if m.name == "" || used[m.name] > 1 {
			m.name = fmt.Sprintf("S%d", i+1)
		}
	}
}

func (s *story) countNames() map[string]int {
	used := map[string]int{}
	for _, m := range s.members {
		used[m.name]++
	}
	return used
}

// nameBytes limits a name, so that a damaged line cannot fill the report.
const nameBytes = 60

// call sets the name of a member. "default" is the name of members that nobody named.
func (s *story) call(id fact.ID, name string) {
	if m := s.byID[id]; m != nil && name != "default" && isName(name) {
		m.name = name
	}
}

// isName reports whether a text can stand as a name in a sentence and in a script.
func isName(text string) bool { return len(text) <= nameBytes && quote.IsWord(text) }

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
