package session

import "glassraft/core"

// RulesOff returns the rules of Raft that are switched off on at least one node.
func (m *Model) RulesOff() core.Rules {
	var off core.Rules
	for i := range m.Frame.Nodes {
		if n := &m.Frame.Nodes[i]; len(n.Without) > 0 {
			for _, r := range core.AllRules() {
				if n.Lacks(r) {
					off |= core.RulesOf(r)
				}
			}
		}
	}
	return off
}
