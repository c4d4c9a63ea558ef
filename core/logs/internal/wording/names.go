package wording

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"glassraft/core/logs/internal/analysis"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/quote"
	"glassraft/core/logs/internal/record"
	"glassraft/core/say"
	"glassraft/core/say/english"
)

// MemberName returns the name of a member. For an unknown member it returns the ID, or "" if the ID is 0 or the report
// is anonymous.
func (v *Voice) MemberName(id fact.ID) string {
	switch m := v.Cluster.ByID[id]; {
	case m != nil:
		return m.Name
	case id == 0 || v.Anonymous:
		return ""
	}
	return v.FormatID(id)
}

// WriterName names the writer of a line. If the writer has no name, the result refers to its file, or is "" if there is
// only one file.
func (v *Voice) WriterName(f *fact.Fact) string {
	name, _ := v.listWriters([]*fact.Fact{f})
	return name
}

// listWriters returns a phrase that lists the writers of lines, and the number of writers that have a name. Writers
// without a name come last, as "the member that wrote FILE".
func (v *Voice) listWriters(lines []*fact.Fact) (list string, named int) {
	var names, files []string
	for _, w := range v.Cluster.IdentifyWriters(lines) {
		switch {
		case w.Member != nil:
			names = append(names, w.Member.Name)
		case w.Name != "" && !v.Anonymous:
			names = append(names, w.Name)
		case len(v.Files) > 1:
			files = append(files, quote.File(v.Files[w.File]))
		}
	}
	names, files = sortNames(names), sortNames(files)
	named, names = len(names), ShortenList(names, "other")
	if n := len(files); n > 0 {
		names = append(names, english.Choose(n, "the member", "the members")+" that wrote "+say.List(ShortenList(files, "other log")))
	}
	return say.List(names), named
}

// sortNames sorts names and removes duplicates.
func sortNames(names []string) []string {
	slices.SortFunc(names, analysis.CompareNames)
	return slices.Compact(names)
}

// ListPeers returns a phrase that lists the names of the members with the given IDs.
func (v *Voice) ListPeers(ids []fact.ID) string {
	return say.List(analysis.Map(ids, func(id fact.ID) string { return cmp.Or(v.MemberName(id), "a peer") }))
}

// ShortenList replaces the names beyond ListedNamesMax with a count, such as "two others" for the noun "other". It may
// overwrite an element of names.
func ShortenList(names []string, noun string) []string {
	if len(names) <= ListedNamesMax {
		return names
	}
	return append(names[:ListedNamesMax], SpellNumber(len(names)-ListedNamesMax)+" "+noun+english.Choose(len(names)-ListedNamesMax, "", "s"))
}

// AddressOf returns the host and port of a member's peer URL. It returns "" if they are unknown or the report is
// anonymous.
func (v *Voice) AddressOf(m *analysis.Member) string {
	if m == nil || v.Anonymous {
		return ""
	}
	return m.Address
}

// Subject names the writer of a line at the beginning of a sentence.
func (v *Voice) Subject(f *fact.Fact) string {
	return v.Placeholders([]*fact.Fact{f})("{member}")
}

// Object names the writer of a line within a sentence.
func (v *Voice) Object(f *fact.Fact) string { return cmp.Or(v.WriterName(f), "this member") }

// NamesOf returns a phrase that lists the members' names.
func NamesOf(members []*analysis.Member) string {
	return say.List(analysis.Map(members, func(m *analysis.Member) string { return m.Name }))
}

// ListedNamesMax limits the members that a sentence names.
const ListedNamesMax = 5

// Placeholders returns a function that fills in {member}, {peer}, {took} and {wait} in a text from the table of causes (see
// cause.Row.Says), using the given lines. The function also capitalises the text.
func (v *Voice) Placeholders(lines []*fact.Fact) func(string) string {
	peerNames := map[string]bool{}
	longest := record.Time(0)
	for _, f := range lines {
		peerNames[v.MemberName(f.Peer)] = true
		longest = max(longest, f.Took)
	}
	delete(peerNames, "")
	writers, named := v.listWriters(lines)
	peers := say.List(ShortenList(sortNames(slices.Collect(maps.Keys(peerNames))), "other"))
	took := "too long"
	if longest > 0 {
		took = FormatDuration(longest)
	}
	member, peer := cmp.Or(writers, "this member"), cmp.Or(peers, "a peer")
	if writers == "" && v.Cluster.IsMixed() {
		member = "a member"
	}
	if named > 1 && writers == peers {
		peer = "the others"
	}
	replacer := strings.NewReplacer("{member}", member, "{peer}", peer, "{took}", took)
	return func(text string) string {
		if before, after, hasWait := strings.Cut(text, "{wait}"); hasWait {
			text = before + untilValid(lines) + after
		}
		beginsWithName := strings.HasPrefix(text, "{member}") && named > 0
		if text = replacer.Replace(text); beginsWithName || text == "" { // Don't capitalise a member's name.
			return text
		}
		return say.Capitalise(text)
	}
}
