package compare

import (
	"slices"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/say/english"
)

// OptionsOf returns the options that stand for those of a whole cluster: the options of its first node.
func OptionsOf(c *core.Cluster) core.Options {
	if len(c.Nodes()) == 0 {
		return c.Options()
	}
	return c.Nodes()[0].Options()
}

// DescribeOptions returns phrases such as "PreVote on" for the options of a cluster's nodes, apart from the known ones.
// An option that only some nodes have is followed by their names.
func DescribeOptions(c *core.Cluster, known []say.Text) (phrases []say.Text) {
	nodes := map[say.Text][]core.NodeID{}
	for _, n := range c.Nodes() {
		for _, phrase := range n.Options().Describe(c.Config().TickInterval) {
			if nodes[phrase] == nil && !slices.Contains(known, phrase) {
				phrases = append(phrases, phrase)
			}
			nodes[phrase] = append(nodes[phrase], n.ID())
		}
	}
	for i, phrase := range phrases {
		if some := nodes[phrase]; len(some) < len(c.Nodes()) {
			phrases[i] = say.Fill("{what} ({detail})", phrase, say.Commas(english.Names(some)))
		}
	}
	return slices.DeleteFunc(phrases, func(phrase say.Text) bool { return slices.Contains(known, phrase) })
}

// differingOptions describes the options in which the two sides differ. It returns an error if the nodes can't take the
// changes, or have them already.
func differingOptions(original *core.Cluster, changes core.OptionChanges) (options [2][]say.Text, err error) {
	changed, err := original.Clone()
	if err != nil {
		return options, err
	}
	if _, err := changed.Do(core.SetOptions{Options: changes}); err != nil {
		return options, err
	}
	options[Original] = DescribeOptions(original, DescribeOptions(changed, nil))
	options[Changed] = DescribeOptions(changed, DescribeOptions(original, nil))
	if len(options[Changed]) == 0 {
		return options, say.Error("these options mean the same as yours")
	}
	return options, nil
}

func either[T any](condition bool, yes, no T) T {
	if condition {
		return yes
	}
	return no
}
