// Package app is the web app's model. [Model.Update] takes a message, such as a click or a finished download, and
// changes the state. The package never touches the browser, so all of the web app's behaviour can be tested natively.
//
//	m, err := app.New(app.DefaultCluster())
//	err = m.Update(app.Act{ID: action.Next})
//	fmt.Println(m.Session.Explanation.Sentence)
//
// It doesn't draw: wasm/scene and the draw packages do. Nor does it know about Raft: core/view and wasm/narration write
// the explanations, and core/schedule chooses the next event.
//
// The state and the behaviour are in the parts, which are the exported fields of [Model]. Model itself connects them:
// it routes messages to parts, notifies parts of each other's changes, and passes errors to the part that shows them.
// The central part is the session, which holds the run and the current mode. Parts that all features use are in
// subpackages of this one, and each feature has its own directory, such as wasm/mode/challenge. A part holds pointers
// to the parts that it uses, which are declared before it in Model. No part refers to Model.
//
// Start with model.go (the parts), then read messages.go and update.go (routing and transactions).
//
// # Terms
//
// The glossary in wasm/doc.go defines the words that several packages share. This package also uses:
//
//	message      an input to Update (see [Msg]); on the stage and in the diagram, a Raft message
//	transaction  a change to the model that is rolled back if it fails (see [Model.Atomically])
//	bar          the row of action buttons below the stage, with a menu at its end
//	draft        the text in the script editor
//	preview      the run of the lesson or challenge in the editor, shown in place of the user's own run
//	course page  the full-page list of lessons and challenges
//	worker       the wasm/worker program, which runs slow tasks in a Web Worker
package app
