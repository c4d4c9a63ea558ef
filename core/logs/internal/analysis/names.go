package analysis

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/quote"
)

// nameMembers gives every member a name: its etcd name, or else that of its host or pod, or else S1, S2 and
// so on. A replacement often has the same etcd name as the member that it replaces, so duplicate names get
// the first digits of the id as a suffix: etcd-2-1548.
func nameMembers(an *Cluster, orphans []*fact.Fact) {
	hosts := map[string]string{} // member names, keyed by peer URL
	urls := map[fact.ID]string{}
	// The settings in a mixed stream belong to no member, but still list the names of all.
	settings := Filter(orphans, func(f *fact.Fact) bool { return f.Kind == fact.Named && an.Logs.Streams[f.Stream].Mixed })
	for _, f := range slices.Concat(settings, an.Facts) {
		switch f.Kind {
		case fact.Named:
			own, cluster, _ := strings.Cut(f.Text, "\n")
			setName(an, f.Member, own)
			for _, pair := range strings.Split(cluster, ",") {
				if name, url, is := strings.Cut(pair, "="); is {
					hosts[url] = name
				}
			}
		case fact.Published:
			setName(an, f.Member, f.Text)
		case fact.AddedMember:
			urls[f.Peer] = strings.Trim(f.Text, `[]"`)
		}
	}
	for _, m := range an.Members {
		if starts := an.Logs.OwnClusterStarts[m.ID]; m.Name == "" && len(starts) > 0 {
			setName(an, m.ID, an.Logs.ProcessOf(starts[0]).Name)
		}
		if m.Name == "" {
			setName(an, m.ID, hosts[urls[m.ID]])
		}
	}
	for _, m := range an.Members {
		m.OwnName, m.Address = m.Name, hostOf(urls[m.ID])
	}
	for url, name := range hosts {
		if i := slices.IndexFunc(an.Members, func(m *Member) bool { return m.OwnName == name && urls[m.ID] == "" }); i >= 0 {
			an.Members[i].Address = max(an.Members[i].Address, hostOf(url)) // max makes the choice among several URLs stable
		}
	}
	for _, f := range an.secondary {
		if f.Kind == fact.KnownPeer {
			urls[f.Peer] = cmp.Or(urls[f.Peer], f.Text)
		}
	}
	for _, m := range an.Members {
		m.collectSettings(cmp.Or(urls[m.ID], urlsOf(hosts, m.OwnName)))
	}
	for _, f := range slices.Concat(an.Facts, an.secondary) {
		if m := an.ByID[f.Peer]; m != nil && m.Address == "" && f.Sign > 0 {
			m.Address = dialledAddress(f.Quote)
		}
	}
	for _, stream := range an.Logs.Streams {
		for _, proc := range stream.Processes {
			if m := an.ByID[proc.Member]; m != nil && m.Name == "" && !stream.Mixed {
				setName(an, m.ID, stream.Writer)
			}
		}
	}
	slices.SortFunc(an.Members, func(a, b *Member) int {
		return cmp.Or(CompareNames(a.Name, b.Name), cmp.Compare(a.ID, b.ID))
	})
	used := countNames(an)
	for _, m := range an.Members {
		if m.OwnName != "" && used[m.Name] > 1 {
			id := fmt.Sprintf("%x", m.ID)
			m.Name += "-" + id[:min(len(id), 4)]
		}
	}
	used = countNames(an)
	for i, m := range an.Members {
		if m.Name == "" || used[m.Name] > 1 {
			m.Name, m.Numbered = fmt.Sprintf("S%d", i+1), true
		}
	}
}

// urlsOf returns the peer URLs that --initial-cluster lists for a name. names maps URLs to names.
func urlsOf(names map[string]string, name string) string {
	urls := slices.DeleteFunc(slices.Sorted(maps.Keys(names)), func(url string) bool { return names[url] != name })
	return strings.Join(urls, ",")
}

// hostOf returns the host and port of the first URL in a text, or "" if they are not safe to print in a report.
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

func countNames(an *Cluster) map[string]int {
	used := map[string]int{}
	for _, m := range an.Members {
		used[m.Name]++
	}
	return used
}

// nameBytesMax limits the length of a member's name, so that a damaged line cannot fill the report.
const nameBytesMax = 60

// setName sets the name of a member. It ignores "default", which is etcd's name for unnamed members.
func setName(an *Cluster, id fact.ID, name string) {
	if m := an.ByID[id]; m != nil && name != "default" && IsName(name) {
		m.Name = name
	}
}

// IsName reports whether a text is safe to use as a name in a report and in a generated script.
func IsName(text string) bool { return len(text) <= nameBytesMax && quote.IsWord(text) }

// CompareNames puts members without a name last, and etcd-2 before etcd-10.
func CompareNames(a, b string) int {
	if a == "" || b == "" {
		return cmp.Compare(len(b), len(a))
	}
	stemA, stemB := strings.TrimRight(a, "0123456789"), strings.TrimRight(b, "0123456789")
	if stemA == stemB {
		return cmp.Or(cmp.Compare(len(a), len(b)), cmp.Compare(a, b))
	}
	return cmp.Compare(a, b)
}
