// Package majority says which nodes could win an election while the current faults last, and which voters each node is
// missing, and why. The story, the web app's captions and summary, and the search for dead ends all use it, so they agree.
//
//	for _, d := range majority.Diagnose(cluster) {
//		if !d.CanWin {
//			fmt.Println(d.Node, "can’t win:", say.List(d.Reasons(d.Voters.All().IDs())))
//		}
//	}
//
// A diagnosis is a prediction from the current state of the nodes and links. It ignores timing, messages in flight, and
// links that lose only some messages.
//
// Read diagnosis.go, then reasons.go, which has the wording.
package majority
