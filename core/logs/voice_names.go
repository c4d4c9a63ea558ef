package logs

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"glassraft/core/internal/english"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/quote"
	"glassraft/core/logs/internal/record"
	"glassraft/core/say"
)

// memberName returns the name of a member, or else its id. It returns "" if the report has neither, or may not show the id.
func (v *voice) memberName(id fact.ID) string {
	switch m := v.byID[id]; {
	case m != nil:
		return m.name
	case id == 0 || v.anonymous:
		return ""
	}
	return v.formatID(id)
}

// writerName says who wrote a line. It returns "" if there is only one writer, without a name.
func (v *voice) writerName(f *fact.Fact) string {
	name, _ := v.listWriters([]*fact.Fact{f})
	return name
}

// listWriters lists the writers of some lines, those with a name first, and returns how many of them have one.
func (v *voice) listWriters(lines []*fact.Fact) (list string, named int) {
	var names, files []string
	for _, w := range v.identifyWriters(lines) {
		switch {
		case w.member != nil:
			names = append(names, w.member.name)
		case w.name != "" && !v.anonymous:
			names = append(names, w.name)
		case len(v.files) > 1:
			files = append(files, quote.File(v.files[w.file]))
		}
	}
	names, files = sortNames(names), sortNames(files)
	named, names = len(names), shortenList(names, "other")
	if n := len(files); n > 0 {
		names = append(names, english.Choose(n, "the member", "the members")+" that wrote "+say.List(shortenList(files, "other log")))
	}
	return say.List(names), named
}

// sortNames sorts names and removes duplicates.
func sortNames(names []string) []string {
	slices.SortFunc(names, compareNames)
	return slices.Compact(names)
}

// listNames lists some names, and only counts those beyond the first few.
func listNames(names []string) string { return say.List(shortenList(sortNames(names), "other")) }

// listPeers lists members by their ids.
func (v *voice) listPeers(ids []fact.ID) string {
	var names []string
	for _, id := range ids {
		names = append(names, cmp.Or(v.memberName(id), "a peer"))
	}
	return say.List(names)
}

// shortenList replaces the names beyond listedNamesMax with their number.
func shortenList(names []string, noun string) []string {
	if len(names) <= listedNamesMax {
		return names
	}
	return append(names[:listedNamesMax], spellNumber(len(names)-listedNamesMax)+" "+noun+english.Choose(len(names)-listedNamesMax, "", "s"))
}

// addressOf returns the host and port at which the others reach a member. It returns "" if the report lacks it, or may not show it.
func (v *voice) addressOf(m *member) string {
	if m == nil || v.anonymous {
		return ""
	}
	return m.address
}

// subject names the writer of a line at the beginning of a sentence.
func (v *voice) subject(f *fact.Fact) string {
	return v.placeholders([]*fact.Fact{f})("{member}")
}

// object names the writer of a line within a sentence.
func (v *voice) object(f *fact.Fact) string { return cmp.Or(v.writerName(f), "this member") }

func namesOf(members []*member) string {
	var names []string
	for _, m := range members {
		names = append(names, m.name)
	}
	return say.List(names)
}

// listedNamesMax limits the members that a sentence names.
const listedNamesMax = 5

// placeholders returns a function that fills in the placeholders of a row's sentence from its lines.
func (v *voice) placeholders(lines []*fact.Fact) func(string) string {
	about := map[string]bool{}
	longest := record.Time(0)
	for _, f := range lines {
		about[v.memberName(f.Peer)] = true
		longest = max(longest, f.Took)
	}
	delete(about, "")
	writers, named := v.listWriters(lines)
	peers := listNames(slices.Collect(maps.Keys(about)))
	took := "too long"
	if longest > 0 {
		took = formatDuration(longest)
	}
	member, peer := cmp.Or(writers, "this member"), cmp.Or(peers, "a peer")
	if writers == "" && v.isMixed() {
		member = "a member"
	}
	if named > 1 && writers == peers {
		peer = "the others"
	}
	replacer := strings.NewReplacer("{member}", member, "{peer}", peer, "{took}", took)
	return func(text string) string {
		beginsWithName := strings.HasPrefix(text, "{member}") && named > 0
		if text = replacer.Replace(text); beginsWithName || text == "" { // A name keeps its small letter.
			return text
		}
		return say.Capitalise(text)
	}
}
