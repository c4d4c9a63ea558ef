package given

import (
	"cmp"
	"slices"

	"glassraft/core/say"
)

// matchNotation splits the rows into entries, and checks that they all use the same notation. It returns the model,
// which is the annotated entry with the highest index, and the column that holds the term. If no entry is annotated,
// the model is the zero value.
func matchNotation(rows []row, expected style) (model entry, column int, err error) {
	var modelRow row
	for _, r := range rows {
		for _, e := range splitLog(r.terms, expected) {
			if e.isAnnotated() && e.index > model.index {
				model, modelRow = e, r
			}
		}
	}
	var entries []entry
	for i, r := range rows {
		rows[i].entries = splitLog(r.terms, model.style)
		entries = append(entries, rows[i].entries...)
		err = cmp.Or(err, rows[i].checkStyle(model))
	}
	if err != nil || !model.isValid() {
		return model, 0, err
	}
	column, err = findTermColumn(slices.DeleteFunc(entries, entry.isBlank), model)
	return model, column, cmp.Or(modelRow.checkModel(model, len(rows)), err)
}

func (r row) checkStyle(model entry) error {
	for _, e := range r.entries {
		switch {
		case !model.isValid() || e.isBlank() || e.style == model.style:
		case e.isRemark():
			return errRemark(e.rest)
		case slices.Equal(e.numbers, []int{0}):
			return errFirstIndex(e.text)
		default:
			return say.Error("“{text}” in “{line}” is not written like “{entry}”. Write all entries alike, and leave out remarks.",
				quote(e.text), quote(r.line), quote(model.text))
		}
	}
	return nil
}

// checkModel returns an error if the model, which comes from r, is ambiguous. For example, [1,2] may be one entry or a
// whole log.
func (r row) checkModel(model entry, rowCount int) error {
	namesNode := r.isRole || isOneOf(r.pattern, "@ node# server# node@ server@") || len(r.pattern) == len("s#")
	mayBeList := slices.Contains(model.fields[:], unnamed) && (!model.text.has(":") || model.text.has(separators))
	rowsMayBeEntries := rowCount > 1 && !namesNode
	isLineOfLists := rowCount == 1 && !namesNode && model.style == style{fields: [2]field{unnamed, unnamed}, bracket: "["}
	switch {
	case r.terms.has("{") && !slices.Contains(model.fields[:], termField):
		return say.Error("“{entry}” is in braces, and doesn't name its term. Write only the terms: 1 1 2.", quote(model.text))
	case mayBeList && isLineOfLists, model.index == 1 && (mayBeList || rowsMayBeEntries):
		return say.Error("“{entry}” may be one entry or a whole log. Write each log on its own line, as in S1: 1 1 2.", quote(model.text))
	}
	return nil
}

// findTermColumn returns the column that holds the terms. If entries have two numbers, the other column must count 1,
// 2, 3 in every log. If both columns do, they are equal, so the choice doesn't matter.
func findTermColumn(entries []entry, model entry) (column int, err error) {
	if len(model.numbers) == 1 {
		countsUp := model.index > 1
		for i, e := range entries[1:] {
			countsUp = countsUp && (e.index <= entries[i].index || e.numbers[0] == entries[i].numbers[0]+1)
		}
		if model.fields[0] == unnamed && (countsUp || countsFrom(entries, 0, 1)) {
			return 0, say.Error("The numbers beside the commands count upwards in every log, so they may be indexes. Write only the terms: 1 1 2.")
		}
		return 0, nil
	}
	err = say.Error("Entries like “{entry}” need an index that counts 1, 2, 3 in every log. Write only the terms, from index 1: 1 1 2.", quote(model.text))
	for _, column := range notations[model.fields] {
		if countsFrom(entries, 1-column, 1) {
			return column, nil
		}
		if countsFrom(entries, 1-column, entries[0].numbers[1-column]) {
			err = errFirstIndex(entries[0].text)
		}
	}
	return 0, err
}

// mayHaveIndexes reports whether all entries are pairs like the model, with an index that rises in every log.
func mayHaveIndexes(rows []row, model entry) bool {
	if len(model.numbers) != 2 {
		return false
	}
	column := 1 - notations[model.fields][0]
	for _, r := range rows {
		previous := -1
		for _, e := range slices.DeleteFunc(slices.Clone(r.entries), entry.isBlank) {
			if e.fields != model.fields || e.numbers[column] <= previous {
				return false
			}
			previous = e.numbers[column]
		}
	}
	return true
}

// countsFrom reports whether the numbers in a column are start, start+1 and so on, by position in the row.
func countsFrom(entries []entry, column, start int) bool {
	return every(entries, func(e entry) bool { return e.isValid() && e.numbers[column] == start+e.index-1 })
}

// checkCommands rejects entries that have the same index and term but different commands. A Log holds only terms, so
// Answer would not notice this violation of Log Matching.
func checkCommands(rows []row) error {
	seen := map[[2]int]entry{}
	for _, r := range rows {
		for i, e := range r.entries {
			place := [2]int{e.index, int(r.log[i])}
			if other, ok := seen[place]; ok && !slices.Equal(other.command, e.command) {
				return say.Error("“{first}” and “{second}” both have index {index} and term {term}, so Log Matching requires the same command. Change a command or a term.",
					quote(other.text), quote(e.text), e.index, r.log[i])
			}
			seen[place] = e
		}
	}
	return nil
}

func errRemark(text span) error {
	return say.Error("“{line}” has text that can't be read as an entry. Leave out titles, remarks and borders, or write only the terms: 1 1 2.", quote(text))
}

func errFirstIndex(text span) error {
	return say.Error("The indexes start with “{text}”, but must begin at 1. Add any earlier entries, or leave out the indexes and any dummy entry.", quote(text))
}
