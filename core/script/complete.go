package script

import (
	"slices"
	"strings"

	"glassraft/core"
	"glassraft/core/internal/condition"
	"glassraft/core/internal/syntax"
)

// Complete returns the possible completions of the last word of a line, in the order of Verbs or Subjects.
// from is the offset at which that word starts. If the list is empty, there is nothing to complete, or any
// text is possible.
func Complete(line string) (from int, words []string) {
	from = strings.LastIndexAny(line, " \t|(") + 1
	before, typed := strings.TrimSpace(line[:from]), line[from:]
	if before == "" {
		return from, filterByPrefix(typed, append([]string{versionVerb, configVerb}, verbNames()...))
	}
	if slices.ContainsFunc(verbs, func(v Verb) bool { return v.expectsCondition != nil && v.expectsCondition(line[:from]) }) {
		return from, filterByPrefix(typed, condition.Completions(typed))
	}
	name, rest := firstWord(before)
	if name == youVerb && rest != "" {
		name, _ = firstWord(rest)
	}
	i := slices.IndexFunc(verbs, func(v Verb) bool { return v.Name == name })
	switch {
	case name == configVerb:
		return from, filterByPrefix(typed, append(withEqualsSign(core.ConfigNames()), core.Etcd))
	case i < 0:
		return from, nil
	}
	return from, filterByPrefix(typed, append(withEqualsSign(verbs[i].named), verbs[i].keywords...))
}

// Nearest returns the name in legal that a misspelled or unfinished name probably means, or false if none is close. It
// ignores case.
func Nearest(name string, legal []string) (string, bool) { return syntax.Nearest(name, legal) }

// withEqualsSign appends an equals sign to each name.
func withEqualsSign(names []string) []string {
	out := make([]string, len(names))
	for i, name := range names {
		out[i] = name + "="
	}
	return out
}

// filterByPrefix returns the words that start with the typed text, without
// duplicates: the tables list some words twice, such as in-flight with and without
// a type.
func filterByPrefix(typed string, words []string) []string {
	var out []string
	for _, word := range words {
		if strings.HasPrefix(word, typed) && word != typed && !slices.Contains(out, word) {
			out = append(out, word)
		}
	}
	return out
}
