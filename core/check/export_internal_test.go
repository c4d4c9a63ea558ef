package check

import "glassraft/core"

// OnDisk returns the term of an entry on a node's disk and the last index
// there, as the checker knows them.
func (c *Checker) OnDisk(id core.NodeID, index core.Index) (term core.Term, found bool, last core.Index) {
	d := &c.node(id).disk
	term, found = d.term(index)
	return term, found, d.last
}

const StepsMax = stepsMax

// FitsLog reports whether the order of the log explains all answers, so that the judge has never had to search.
func (c *Checker) FitsLog() bool {
	return len(c.history.judge.anomalies)+len(c.history.judge.violated) == 0
}

// WrongAnswers returns the violations of Linearizability.
func (c *Checker) WrongAnswers() (list []Violation) {
	for _, v := range c.violations {
		if v.Property == Linearizability {
			list = append(list, v)
		}
	}
	return list
}
