package grade

import (
	"slices"

	"glassraft/core/say"
)

// solution is equal for results with the same moves, however they are spelt: "crash S2" is "crash 2".
type solution struct {
	challenge *knownChallenge
	moves     string
}

func (r *checked) solution() solution { return solution{r.challenge, r.outcome.Solution} }

// markIdentical labels each set of solutions with the same moves, and of quizzes with the same seed. The label gives
// the number of results and, if it is smaller, the number of distinct names. A repeated name means that a student
// handed in twice, or that somebody copied a result without changing the name.
func markIdentical(submissions []checked) {
	groups := map[solution][]*checked{}
	var order []solution
	for i := range submissions {
		o := submissions[i].outcome
		if o == nil || !o.Solved && !o.HasSeed {
			continue
		}
		s := submissions[i].solution()
		if groups[s] == nil {
			order = append(order, s)
		}
		groups[s] = append(groups[s], &submissions[i])
	}
	order = slices.DeleteFunc(order, func(s solution) bool { return len(groups[s]) < 2 })
	for i, s := range order {
		name := say.Fill("group {number} ({results})", i+1, describeGroup(groups[s]))
		for _, member := range groups[s] {
			member.row.Identical = name
		}
	}
}

func describeGroup(group []*checked) string {
	names := map[[2]string]bool{}
	for _, member := range group {
		names[[2]string{member.row.Who, member.row.ID}] = true
	}
	about := say.Count(len(group), "{n} result", "{n} results")
	if len(names) < len(group) {
		about = say.Count(len(names), "{results} under {n} name", "{results} under {n} names", about)
	}
	return say.Join("{results}, {explanation}", about, group[0].outcome.Explanation)
}
