package given

import (
	"slices"
	"strconv"
	"strings"

	"glassraft/core/say"
)

// name is a parsed label.
type name struct {
	label string   // "" if the row has none
	words []string // the label's words and numbers in lower case, without a remark in parentheses
	// pattern is the label with # in place of its number, or @ in place of its single letter. For example, S3 has "s#"
	// and "Node A" has "node@". It is "" for other labels, such as Alice, and for roles, such as Follower 2.
	pattern string
	number  int  // the number at the pattern's #, or -1
	isRole  bool // the label contains a word such as "leader"
}

func nameOf(label span) name {
	n := name{label: label.trim(spaces + `'"`).String(), number: -1, isRole: slices.ContainsFunc(label.texts, isRoleWord)}
	text := label.trimLeft("(").split("(")[0]
	for i, word := range text.texts {
		isPossessive := word == "s" && i > 1 && text.texts[i-1] == "'"
		if text.from(i).beginsWith("wn") && !isPossessive {
			n.words = append(n.words, strings.ToLower(word))
		}
	}
	for i, word := range n.words {
		number, err := strconv.Atoi(word[len(stemOf(word)):])
		prefix := strings.Join(n.words[:i], "")
		switch {
		case isRoleWord(word) && len(stemOf(word)) > 1 || word == "term": // A lone L or F may be a letter rather than a role.
			return n
		case err == nil:
			n.pattern, n.number = prefix+stemOf(word)+"#", number
			return n
		case len(word) == 1:
			n.pattern = prefix + "@"
		}
	}
	return n
}

func stemOf(word string) string { return strings.TrimRight(word, digits) }

func isRoleWord(word string) bool {
	const roles = "leader follower candidate learner"
	hasLetter := isOneOf(word[:len(word)-1], roles) // as in FollowerB
	return hasLetter || isOneOf(stemOf(word), roles+" l f 领导人 领导者 跟随者 候选人")
}

func (n name) isIndexHeading() bool {
	isInLabel := func(word string) bool { return strings.Contains(strings.Join(n.words, " "), word) }
	return slices.ContainsFunc(strings.Fields("index indices idx slot 索引 下标 序号"), isInLabel)
}

// splitAtLabels splits a line that holds several logs, such as "S1: 1 2 S2: 1". A new row starts at each label that
// resembles the first label and is outside brackets.
func splitAtLabels(line span) []row {
	first := rowOf(line)
	mayBeCommand := first.number < 0 && len(first.label) == 1 && first.terms.beginsWith("n") // as in x=1 y=2
	if !first.hasLabel() || mayBeCommand || first.pattern == "#" {
		return []row{first}
	}
	for rest := first.terms; rest.kinds != ""; rest = rest.from(rest.find(spaces + ",")) {
		rest = rest.trimLeft(spaces + ",")
		if rest.trimLeft("(").beginsWith("w") && rowOf(rest).hasLabelLike(first) {
			return append([]row{rowOf(first.line.to(len(first.line.kinds) - len(rest.kinds)))}, splitAtLabels(rest)...)
		}
	}
	return []row{first}
}

// hasLabelLike reports whether r's label is of the same kind as first's, and is followed by the same punctuation.
func (r row) hasLabelLike(first row) bool {
	sign := func(r row) string {
		return strings.Trim(r.line.kinds[len(r.line.kinds)-len(r.terms.kinds)-1:][:1], "wn, ")
	}
	isInSeries := r.pattern == first.pattern && len(r.words) == len(first.words)
	isNode := r.pattern != "" && len(r.words) == 1 || isRoleWord(r.line.texts[0])
	isMarkedAlike := r.hasLabel() && sign(r) == sign(first) && sign(r)+r.pattern != "" // Bare words may be the headings of a table.
	return isMarkedAlike && (isInSeries || first.isRole && isNode)
}

// namesSeveralNodes reports whether a label is like S3-5, "A and B", "Node 2, Node 3" or Followers.
func (r row) namesSeveralNodes() bool {
	for i := 1; i < len(r.words); i++ {
		left, right := r.words[i-1], r.words[i]
		isRange := stemOf(left) != left && stemOf(right) == ""
		areLetters := len(left+right) == 2 && !strings.ContainsAny(left+right, digits)
		repeatsName := stemOf(right) == stemOf(r.words[0])
		if isRange || areLetters || repeatsName {
			return true
		}
	}
	isList := r.pattern == "" && !r.isRole && strings.ContainsAny(r.label, ",&")
	return isList || slices.ContainsFunc(r.words, func(word string) bool { return isOneOf(word, "and to followers others") })
}

// checkLabels checks that either no row has a label, or each row has a label for a different, single node.
func checkLabels(rows []row) error {
	if !slices.ContainsFunc(rows, row.hasLabel) {
		return nil
	}
	if i := slices.IndexFunc(rows, row.namesSeveralNodes); i >= 0 {
		return say.Error("“{label}” names several nodes. Write one line for each node.", quote(rows[i].label))
	}
	for i, r := range rows {
		mayRepeat := r.isRole && !strings.ContainsAny(r.label, digits)
		isRepeated := slices.ContainsFunc(rows[:i], func(other row) bool {
			return other.label == r.label || r.number >= 0 && other.number == r.number && other.pattern == r.pattern
		})
		switch {
		case !r.hasLabel():
			return say.Error("“{line}” has no label, but other logs do. A line break, slash or semicolon starts a new log, and indexes begin at 1.", quote(r.line))
		case !r.looksLikeLog(rows):
			return say.Error("“{line}” doesn't fit the other lines. Remove it if it isn't a log. Otherwise label all logs alike, with - for an empty one.", quote(r.line))
		case isRepeated && !mayRepeat:
			return say.Error("Two logs have the label “{label}”. Write one for each node.", quote(r.label))
		}
	}
	return nil
}

// looksLikeLog reports whether a labelled row is a log like the other rows, rather than a title or a variable such as
// "commit = 3".
func (r row) looksLikeLog(rows []row) bool {
	alike, unlike := 0, 0
	for _, other := range rows {
		isRole := slices.ContainsFunc(other.words, isRoleWord)
		if other.pattern == r.pattern && (r.pattern != "" || !isRole) {
			alike++
		} else if other.hasLabel() && !isRole {
			unlike++
		}
	}
	const variables = "term commit committed applied votedfor majority quorum nodes servers note question answer 任期"
	label := strings.Join(r.words, "")
	namesVariable := slices.ContainsFunc(strings.Fields(variables), func(word string) bool { return strings.HasSuffix(label, word) })
	isOddAssignment := r.isAssignment() && !every(rows, row.isAssignment)
	isHeading := len(rows) > 1 && isOneOf(label, "term terms log logs entry entries")
	isShort := every(r.words, func(word string) bool { return len(word) <= 2 || isRoleWord(word) }) // "Follower 2", but not "Leader election"
	isTitle := r.terms.hasOnly(spaces) && !isShort && (r.pattern == "" || alike == 1)
	isOddName := r.pattern == "" && alike == 1 && len(rows) > 2
	areHosts := every(rows, func(r row) bool { return r.number >= 0 && strings.Contains(r.label, "-") }) // as in east-1 and west-1
	isVariable := len(r.log) == 1 && (namesVariable || isOddAssignment)
	isUsual := alike > unlike && !isOddName
	if isVariable || isHeading || isTitle {
		return false
	}
	return r.isRole || areHosts || isUsual
}

func (r row) isAssignment() bool {
	return strings.Count(r.line.kinds, "=") > strings.Count(r.label, "=")
}

func every[T any](items []T, holds func(T) bool) bool {
	return !slices.ContainsFunc(items, func(item T) bool { return !holds(item) })
}

// sortByNumber sorts the rows with numbered labels, if those labels share a pattern. Other rows, such as Leader, keep
// their positions. If all labels are node IDs such as S1, Node 1 or 1, it returns an error for a missing ID.
func sortByNumber(rows []row) error {
	numbered := slices.DeleteFunc(slices.Clone(rows), func(r row) bool { return r.number < 0 })
	if !every(numbered, func(r row) bool { return r.pattern == numbered[0].pattern }) {
		return nil
	}
	slices.SortFunc(numbered, func(a, b row) int { return a.number - b.number })
	areIDs := len(numbered) == len(rows) && numbered[0].number > 0 && isOneOf(numbered[0].pattern, "s# # node# server#")
	for i := range rows {
		if rows[i].number >= 0 {
			rows[i], numbered = numbered[0], numbered[1:]
		}
		if areIDs && rows[i].number != i+1 {
			return say.Error("{node} is missing. Write one line for each node, with - for an empty log.", idOf(i))
		}
	}
	return nil
}
