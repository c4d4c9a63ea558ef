// Package session is the run on the page: its history, the event that is shown, and the mode. It decides what Play, Next and
// Back do, and how fast time passes.
//
// Every change to the cluster and every move through time goes through it. It does not know the other parts of the page. It
// tells them about changes through Hooks, and the Mode lets a lesson or a set of logs take control.
//
// Read session.go (how a command becomes a new frame) and mode.go first. Then pace.go (playing), stops.go and steps.go (Next and Back),
// telling.go (what the left column says),
// choices.go (what can happen next), checks.go (what the checker has found) and story.go (what mattered).
//
//	s := session.New(notices, appearance, hooks)
//	err := s.NewCluster(core.Defaults(), session.Voters(3))
//	err = s.Forward(1)
//	fmt.Println(s.Explanation.Sentence)
//
// # Adding a mode
//
//   - Give it a name in mode.go.
//   - Write a package with a type that embeds FreePlay, or lesson.Mode if it plays a script, and overrides what differs: keys,
//     actions, the passing of time, or the Traits that shared parts read. If it has state, it also overrides Savepoint; if only
//     the mode may change the run, Lock. wasm/mode/lesson/intro/mode.go is a short example.
//   - Add an action that passes a pointer to it to SetMode, and register that in wasm/app/model.go.
//   - Add a row to looks in wasm/scene/parts.go: ui.UsualLook, or a function that says which shared parts are drawn and adds the
//     mode's own. wasm/mode/logview/draw/look.go is a short example.
package session
