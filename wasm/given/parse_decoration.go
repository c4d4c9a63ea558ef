package given

import (
	"slices"
	"strings"
	"unicode"
)

// stripMarkup removes blank lines, code fences, emphasis, and a mark of quotation or comment that begins every line.
// It also replaces Chinese punctuation and curly quotation marks.
func stripMarkup(text string) string {
	lines := slices.DeleteFunc(strings.Split(text, "\n"), func(line string) bool {
		fence := strings.Trim(strings.TrimRightFunc(line, unicode.IsLetter), spaces+">#/")
		return isOneOf(fence, "``` ~~~") || strings.TrimSpace(line) == ""
	})
	for _, mark := range []string{">", "#", "//"} {
		if every(lines, func(line string) bool { return strings.HasPrefix(strings.TrimSpace(line), mark) }) {
			for i, line := range lines {
				_, lines[i], _ = strings.Cut(line, mark)
			}
		}
	}
	return strings.NewReplacer(
		"`", "", "**", "",
		"、", ",", "。", ".", "【", "[", "】", "]",
		"“", `"`, "”", `"`, "„", `"`, "‘", "'", "’", "'", "‚", "'",
	).Replace(strings.Join(lines, "\n"))
}

// splitLines returns the logs of a nested list, or else the lines of a text.
func splitLines(text span) (lines []span) {
	rest, bracket := text.unwrap()
	for end := rest.find("]"); end < len(rest.kinds) && strings.Count(rest.kinds[:end], "[") == 1; end = rest.find("]") {
		lines, rest = append(lines, rest.to(end+1)), rest.from(end+1).trimLeft(spaces+",")
	}
	if bracket == "" || len(lines) < 2 || rest.kinds != "" {
		return text.split("\n")
	}
	return lines
}

// stripLayout splits lines into labels and terms, and leaves out bullets, a table's rules and its header.
func stripLayout(lines []span) (rows []row, err error) {
	isList := every(lines, func(line span) bool { return afterBullet(line).kinds != "" })
	for _, line := range lines {
		if item := afterBullet(line); isList || item.beginsWith("w") { // A lone "- 1" may mean a gap.
			line = item
		}
		rows = append(rows, splitAtLabels(line)...)
	}
	hasLabels := slices.ContainsFunc(rows, row.hasLabel)
	isRule := func(r row) bool {
		isDrawn := r.line.has("|+") && r.line.hasOnly("|+-=: ")
		return isDrawn && (hasLabels || strings.Contains(r.line.kinds, "--")) // Without labels, |-| is an empty log.
	}
	isMarkdown := len(rows) > 1 && isRule(rows[1]) && rows[1].line.has("|")
	if rows = slices.DeleteFunc(rows, isRule); len(rows) < 2 {
		return rows, nil
	}
	return stripHeader(rows, isMarkdown)
}

// afterBullet returns the item of a list, or nothing if the line has no bullet.
func afterBullet(line span) span {
	line = line.trim(spaces)
	end := line.find(" ")
	if isOneOf(line.kinds[:end], "n. n) - * +") || line.to(end).String() == "•" {
		return line.from(end).trim(spaces)
	}
	return span{}
}

// stripHeader removes a first row that has the indexes, or the headings of two columns, as in "Node | Log".
func stripHeader(rows []row, isMarkdown bool) ([]row, error) {
	first := rows[0]
	namesNodes := isOneOf(first.label, "node server peer id 节点")
	for i, r := range rows {
		if cells := r.line.trimLeft("| "); isMarkdown && namesNodes && !r.hasFirstCell() { // Even a number names a node here.
			rows[i].name, rows[i].terms = nameOf(cells.to(cells.find("|"))), cells.from(cells.find("|"))
		}
	}
	isHeader := isMarkdown && !first.hasFirstCell()
	if rows[1].hasLabel() {
		isHeading := namesNodes || first.isIndexHeading() || isOneOf(first.label, "entry position")
		isHeader = isHeading || !first.hasLabel()
	} else if first.hasLabel() { // In a table, the column below the label holds no terms.
		isHeader = first.isIndexHeading() && !first.line.has("|\t")
	}
	cells := splitLog(first.terms.trimLeft("#,"), style{})
	isHeader = isHeader && len(cells) > 0 && every(cells, entry.isPlain)
	namesColumns := isMarkdown && isOneOf(first.terms.trim(separators).String(), "log logs terms entries 日志")
	switch {
	case namesColumns, isHeader && countsFrom(cells, 0, 1):
		return rows[1:], nil
	case isHeader && len(cells) > 1 && countsFrom(cells, 0, cells[0].numbers[0]):
		return nil, errFirstIndex(first.line)
	}
	return rows, nil
}
