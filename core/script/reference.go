package script

import (
	"fmt"
	"slices"
	"strings"

	"glassraft/core"
)

// The reference is made from the tables of verbs, options, subjects, breaks and rules. Reference prints it as
// plain text. A test generates docs/language.md from the same tables.

const referenceIntro = "A file without that first line is one of etcd/raft's own interaction scripts, and runs as it does in etcd/raft's tests.\n" +
	"Nodes are written 1 or S1; leader is the node that leads the highest term when the command runs: crash leader.\n" +
	"Messages are written SENDER.NUMBER: 1.2 is the second message that S1 has sent.\n" +
	"A line that starts with # is a comment, and a line that ends in \\ continues on the next one.\n"

// groupHeadings are the headings of the sections about verbs.
var groupHeadings = [...]string{
	GroupEvent:    "Events: with one node, message or link, each of these commands is a single event",
	GroupMany:     "Many events: everything that happens by itself, or several commands in one",
	GroupSetting:  "Settings: they apply to later commands",
	GroupLook:     "Output: these commands print something and change nothing",
	GroupTeaching: "Lessons: texts for the reader, and conditions that must hold",
}

const conditionsIntro = "A condition compares a subject with a value or another subject, using = (or is) and !=; numbers and times also " +
	"have <, <=, > and >=. Combine comparisons with not, and, or and parentheses.\n" +
	"NODE is a name such as S1, leader, every (all nodes that are up) or any (at least one of them). " +
	"A comparison with a missing value is false.\n" +
	"The subjects `log`, `first`, `last`, `last-term` and `copies` ignore a received snapshot until the node has saved it.\n"

const breaksHeading = "Breaks: mistakes that the driver makes on purpose, set with break=, separated by commas"

const rulesHeading = "Rules of Raft: switched off with without=, separated by commas"

// Reference returns a description of the language: every verb, every option with its unit and
// default, every subject of conditions, every break and every rule.
//
// Empty lines separate its paragraphs. Only the first paragraph and the headings are not indented.
func Reference() string {
	var b strings.Builder
	fmt.Fprintf(&b, "A script begins with the line %s %s, and then may have a line %s name=value ...;\n", versionVerb, version, configVerb)
	fmt.Fprintf(&b, "the names are %s.\n%s", strings.Join(core.ConfigNames(), ", "), referenceIntro)
	for group, heading := range groupHeadings {
		fmt.Fprintf(&b, "\n%s\n", heading)
		for _, v := range Verbs() {
			if v.Group == Group(group) {
				v.writeReference(&b)
			}
		}
	}
	for _, table := range optionTables() {
		fmt.Fprintf(&b, "\n%s\n", table.heading)
		for _, o := range table.options {
			fmt.Fprintf(&b, "\n  %s\n      %s\n", o.summary(), o.meaning)
		}
	}
	fmt.Fprintf(&b, "\nConditions\n%s", conditionsIntro)
	for _, s := range Subjects() {
		fmt.Fprintf(&b, "\n  %s: %s\n      %s\n      %s\n", s.Name, s.Values, s.Meaning, s.Example)
	}
	fmt.Fprintf(&b, "\n%s\n", breaksHeading)
	for _, each := range core.AllBreaks() {
		fmt.Fprintf(&b, "\n  %v\n      The driver %s.\n      The rule: %s.\n      %s\n", each, each.Does(), each.Rule(), each.Source())
	}
	fmt.Fprintf(&b, "\n%s\n", rulesHeading)
	for _, r := range core.AllRules() {
		fmt.Fprintf(&b, "\n  %v\n      The rule: %s.\n      Without it, %s.\n      It protects %s (%s).\n", r, r.Says(), r.Without(), r.Protects(), r.Source())
	}
	return b.String()
}

// writeReference writes the verb's paragraph.
func (v Verb) writeReference(b *strings.Builder) {
	fmt.Fprintf(b, "\n  %s\n      %s\n", strings.TrimSpace(v.Name+" "+v.Usage), v.Meaning)
	for _, o := range verbOptions()[v.Name] {
		fmt.Fprintf(b, "        %s\n          %s\n", o.summary(), o.meaning)
	}
	if names := v.sharedOptions(); len(names) > 0 {
		fmt.Fprintf(b, "      The options are %s.\n", strings.Join(names, ", "))
	}
	fmt.Fprintf(b, "      %s\n", strings.ReplaceAll(v.Example, "\n", "\n      "))
}

// sharedOptions returns the names of the verb's options that its Usage does not list. They are described in
// optionTables instead.
func (v Verb) sharedOptions() []string {
	isInUsage := func(name string) bool { return strings.Contains(v.Usage, name+"=") }
	return slices.DeleteFunc(slices.Clone(v.named), isInUsage)
}
