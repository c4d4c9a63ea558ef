package panel

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strconv"

	"glassraft/core/say"
	"glassraft/wasm/app/reference"
	"glassraft/wasm/source/guide"
	"glassraft/wasm/source/probe"
)

// entry is an item in a browsing list or in the search results. It links to a position in the library.
type entry struct {
	key      string   // unique in its list
	group    say.Text // entries of the same group are next to each other
	title    string
	isCode   bool   // the title is a name or a line of the library
	place    string // shown beside the title, such as "raft.go:100" or "80% reached"; may be ""
	about    string // a description below the title; may be ""
	keywords string // additional text that a search matches
	at       position
}

// browseView is one of the lists to choose from.
type browseView struct {
	id      string
	label   say.Text
	entries func(*Model) []entry
}

var browseViews = []*browseView{
	{"questions", "Questions", func(*Model) []entry { return questionEntries() }},
	{"rules", "Rules", func(*Model) []entry { return ruleEntries() }},
	{"files", "Files", (*Model).fileEntries},
	{"functions", "Functions", (*Model).functionEntries},
}

func positionOf(site *probe.Site) position { return position{file: site.File, site: site} }

func questionEntries() (list []entry) {
	for i, l := range guide.Landmarks() {
		list = append(list, entry{
			key:      fmt.Sprint("question", i),
			group:    l.Topic,
			title:    l.Question,
			place:    l.Line.Place(),
			keywords: withTranslation(l.Topic) + " " + withTranslation(l.Answer),
			at:       positionOf(l.Line),
		})
	}
	return list
}

// ruleEntries returns the rules of Figure 2.
func ruleEntries() (list []entry) {
	for _, section := range reference.Sections() {
		for _, it := range section.Items {
			if line := guide.LineOf(it.ID); line != nil {
				list = append(list, entry{
					key:      it.ID,
					group:    section.Title,
					title:    it.Title,
					place:    line.Place(),
					keywords: withTranslation(it.Text) + " " + it.Lesson,
					at:       positionOf(line),
				})
			}
		}
	}
	return list
}

// fileEntries returns the files, each with the share of its statements that a known run reaches.
func (m *Model) fileEntries() (list []entry) {
	for _, file := range filesInOrder() {
		e := entry{key: file.Name, group: "Other files", title: file.Name, isCode: true, at: position{file: file}}
		if i := indexOfMainFile(file); i < len(mainFiles) {
			e.group, e.about = mainFiles[i].group, mainFiles[i].about
		}
		if index := m.browse.runs.complete(); index != nil {
			if reached, all := index.Count(file); all > 0 {
				// Translators: The share of a file's statements that a known run reaches.
				e.place = say.Fill("{percent}% reached", 100*reached/all)
			}
		}
		list = append(list, e)
	}
	return list
}

// functionEntries returns the functions of the file that is shown.
func (m *Model) functionEntries() (list []entry) {
	if m.at.file == nil {
		return nil
	}
	for _, site := range m.at.file.Sites {
		if site.Parent == nil {
			list = append(list, functionEntry(site, m.at.file.Name, strconv.Itoa(site.Line)))
		}
	}
	return list
}

func functionEntry(function *probe.Site, group say.Text, place string) entry {
	key := fmt.Sprint("function", function.ID)
	return entry{key: key, group: group, title: function.Name, isCode: true, place: place, at: positionOf(function)}
}

// mainFiles are the files that a reader needs, in the order in which to read them.
var mainFiles = []struct {
	group say.Text
	name  string
	about say.Text
}{
	{"The algorithm", "raft.go", "What a leader, a candidate and a follower do with each message"},
	{"The algorithm", "log.go", "The log, and what is committed and applied"},
	{"The algorithm", "log_unstable.go", "The part of the log that isn't on disk yet"},
	{"The algorithm", "read_only.go", "Reads that wait for a majority"},
	{"What a program calls", "doc.go", "The library's own introduction"},
	{"What a program calls", "rawnode.go", "Step, Tick, Ready and Advance, without a goroutine"},
	{"What a program calls", "node.go", "The type Ready, and the same calls through channels"},
	{"What a program calls", "storage.go", "How the library reads the disk"},
	{"Followers and majorities", "tracker/progress.go", "What a leader knows about one follower"},
	{"Followers and majorities", "tracker/inflights.go", "The limit on unanswered messages"},
	{"Followers and majorities", "tracker/tracker.go", "The members, and their votes"},
	{"Followers and majorities", "quorum/majority.go", "Counting votes and copies"},
	{"Membership", "quorum/joint.go", "Two majorities at once"},
	{"Membership", "confchange/confchange.go", "Applying a change"},
	{"Membership", "confchange/restore.go", "Taking the members from a snapshot"},
}

// indexOfMainFile returns the index of a file in mainFiles, or len(mainFiles) if it is not there.
func indexOfMainFile(file *probe.File) int {
	for i, main := range mainFiles {
		if main.name == file.Name {
			return i
		}
	}
	return len(mainFiles)
}

// filesInOrder returns the library's files, the main ones first.
func filesInOrder() []*probe.File {
	return slices.SortedFunc(slices.Values(probe.Library().Files), func(a, b *probe.File) int {
		return cmp.Or(
			indexOfMainFile(a)-indexOfMainFile(b),
			cmp.Compare(path.Dir(a.Name), path.Dir(b.Name)),
			cmp.Compare(a.Name, b.Name),
		)
	})
}
