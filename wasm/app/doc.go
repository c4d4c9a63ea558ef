// Package app is the page's model. It takes messages and changes its state, but does not touch the browser, so every decision of
// the page can be tested natively. It does not draw (wasm/scene and the features do) and has no knowledge of Raft (core/view and
// wasm/narration word the explanations, and core/schedule chooses the next event).
//
// Model only routes: messages to parts, notifications between parts, and errors to where they are shown. The
// state and the behaviour are in its parts. Those that all features use are in the packages below this one, and each
// feature has its own folder, such as wasm/mode/challenge, with its drawing in the folder draw below it. A part holds pointers to
// the parts that it uses, which come before it in Model, and none of them knows Model. The centre is package session: the run,
// and the mode that says what the page is doing.
//
// Read model.go (the parts), messages.go, and update.go (which part gets a message, and why a refused action changes
// nothing).
//
//	m, err := app.New(app.DefaultCluster())
//	err = m.Update(app.Act{ID: action.Next})
//	fmt.Println(m.Session.Explanation.Sentence)
package app
