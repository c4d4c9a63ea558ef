package grade

import (
	"slices"

	"glassraft/core/say"
	"glassraft/wasm/grade/table"
)

// isLeftOut reports whether the CSV has no row for a student. In Canvas and Moodle, an empty cell erases a grade, while a missing row
// changes nothing.
func (g *gradebook) isLeftOut(s table.Student) bool {
	return g.class.platform() != "" && !slices.ContainsFunc(s.Scores, func(score string) bool { return score != "" })
}

// warnings returns what the teacher must know so that an import overwrites no grade by surprise.
func (g *gradebook) warnings(book *table.Gradebook) (all []string) {
	k := g.class
	for _, a := range g.assignments {
		switch {
		case a.column < 0 && k.isCanvas:
			all = append(all, say.Fill("Canvas has no assignment “{title}”, so its import will ask you for one. Let it create a new one. "+
				"In an existing one, the grades would be replaced by 1 or 0, or erased by an empty cell.", a.heading))
		case a.column < 0:
			all = append(all, say.Fill("Import “{title}” as a new column. "+
				"In an existing one, the grades would be replaced by 1 or 0, or erased by an empty cell.", a.heading))
		case k.isMoodle:
			all = append(all, say.Fill("Import “{title}” only into “{column}”, whose grades it keeps, or as a new grade item. "+
				"A solution is worth 1 point, whatever the maximum in Moodle is.", a.heading, say.Verbatim(k.label(a.column))))
		}
	}
	if slices.ContainsFunc(g.assignments, func(a assignment) bool { return a.column >= 0 }) {
		all = append(all, say.Text("If you have changed a grade since you exported the class list, export it again. Otherwise the import undoes your change."))
	}
	leftOut := 0
	for _, s := range book.Students {
		if g.isLeftOut(s) {
			leftOut++
		}
	}
	if leftOut > 0 {
		all = append(all, say.Count(leftOut,
			"The CSV leaves out {n} student without a score, because an empty cell would erase a grade.",
			"The CSV leaves out {n} students without a score, because an empty cell would erase a grade."))
	}
	return all
}
