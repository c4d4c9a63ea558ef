package reference

import (
	_ "embed"
	"slices"
	"strings"

	"glassraft/core"
	"glassraft/core/view"
)

// text has a paragraph for each Section. A paragraph's first line holds the title, the summary and, if IsState is set,
// the word "state". Each other line is an Item. The fields are separated by |.
//
//go:embed figure2.txt
var text string

// Section is one box of the reference.
type Section struct {
	Title, Summary string
	IsState        bool // the items are the variables of one node
	Items          []Item
}

// Item is a variable, a field of an RPC, or a rule.
type Item struct {
	ID       string // unique and stable
	Title    string
	Lesson   string   // the name of the lesson that teaches a rule; "" for variables and fields
	Switches []string // the names of the core.Rule values that switch off the rule, or a part of it
	Text     string
	Library  string // etcd/raft's name for a variable or field, or how it departs from a rule; may be ""
}

// Sections returns the whole reference.
func Sections() []Section {
	var list []Section
	for _, paragraph := range strings.Split(strings.TrimSpace(text), "\n\n") {
		lines := strings.Split(paragraph, "\n")
		head := strings.Split(lines[0], "|")
		s := Section{Title: head[0], Summary: head[1], IsState: slices.Contains(head[2:], "state")}
		for _, line := range lines[1:] {
			f := strings.Split(line, "|")
			s.Items = append(s.Items, Item{f[0], f[1], f[2], strings.Fields(f[3]), f[4], f[5]})
		}
		list = append(list, s)
	}
	return list
}

// IsRule reports whether the item is a rule, and not a variable or a field.
func (it Item) IsRule() bool { return it.Lesson != "" }

// SwitchedOff describes how node n departs from the rule. It returns one text for each of the item's Switches that is
// turned off on n.
func (it Item) SwitchedOff(n *view.Node) []string {
	var off []string
	for _, r := range core.AllRules() {
		if slices.Contains(it.Switches, r.String()) && slices.Contains(n.Without, r.String()) {
			off = append(off, r.Without())
		}
	}
	return off
}
