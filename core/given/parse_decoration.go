package given

import (
	"slices"
	"strings"
	"unicode"
)

// stripMarkup removes blank lines, Markdown code fences and emphasis, and a prefix (>, # or //) that begins every line.
// It also converts Chinese punctuation, typographic angle brackets and curly quotation marks to ASCII.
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
		"⟨", "<", "⟩", ">", "\u2329", "<", "\u232a", ">", "\u3008", "<", "\u3009", ">",
		"“", `"`, "”", `"`, "„", `"`, "‘", "'", "’", "'", "‚", "'",
	).Replace(strings.Join(lines, "\n"))
}

// splitLines splits text at its line breaks. If text is a nested list such as [[1,2],[1]], it returns the inner lists
// instead.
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

// stripLayout converts lines to rows. It drops list bullets, and a table's header and horizontal rules.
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

// afterBullet returns the text after a list marker such as "-" or "1.", or an empty span if the line has no marker.
func afterBullet(line span) span {
	line = line.trim(spaces)
	end := line.find(" ")
	if isOneOf(line.kinds[:end], "n. n) - * +") || line.to(end).String() == "•" {
		return line.from(end).trim(spaces)
	}
	return span{}
}

// stripHeader removes the first row if it is a header: either a row of indexes, or column titles such as "Node | Log".
func stripHeader(rows []row, isMarkdown bool) ([]row, error) {
	first := rows[0]
	namesNodes := isOneOf(first.label, "node server peer id 节点")
	for i, r := range rows {
		// Under a column title such as "Node", even a number is a label.
		if cells := r.line.trimLeft("| "); isMarkdown && namesNodes && !r.hasFirstCell() {
			rows[i].name, rows[i].terms = nameOf(cells.to(cells.find("|"))), cells.from(cells.find("|"))
		}
	}
	isHeader := isMarkdown && !first.hasFirstCell()
	if rows[1].hasLabel() {
		isHeading := namesNodes || first.isIndexHeading() || isOneOf(first.label, "entry position")
		isHeader = isHeading || !first.hasLabel()
	} else if first.hasLabel() { // In a table, an "Index" cell would have labels below it, not terms.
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
