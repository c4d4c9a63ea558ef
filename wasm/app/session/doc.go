// Package session is the run on the page: its history, the event that is shown, how time passes, and the mode.
//
// Every change to the cluster and every move through time goes through it. It does not know the other parts of the page. It
// tells them about changes through Hooks, and the Mode lets a lesson or a set of logs take control.
//
// Read session.go (how a command becomes a new frame) and mode.go first. Then pace.go (playing), steps.go (Next and Back),
// choices.go (what can happen next), checks.go (what the checker has found) and story.go (what mattered).
//
//	s := session.New(notices, appearance, hooks)
//	err := s.NewCluster(core.Defaults(), session.Voters(3))
//	err = s.Forward(session.StepMilestone, 1)
//	fmt.Println(s.Explanation.Sentence)
package session
