// Package panel keeps the state of the tab Source, and draws it.
//
// It doesn't know the browser. The page tells it which event to [Model.Show], the user's clicks and keys arrive in [Model.Do], and
// [Model.Draw] returns the elements. An element with data-source="COMMAND" and data-arg is a button for Do; one with data-act is a
// button of the page, as in wasm/scene. The keys that an element lists in data-source-keys arrive as the command "key", or as its
// data-source-key-command. If the focused element goes away, the one with data-source-home gets the focus.
//
// Read model.go first, then position.go (the line that is shown), commands.go and draw.go (the parts, from top to bottom). steps.go
// moves through the event, and tree.go is the column of calls. The file beside it takes four steps: text.go colours it, listing.go
// chooses and marks its rows, file.go draws them, and card.go explains the current one.
//
// A part, such as message.go, ready.go or browse.go, has three things in its own file: a field of the Model for its state, a table of
// its commands, and functions that draw.go calls. It finds the recorded event in Model.event, and the current line in Model.at. It
// moves the panel with goToLine or goToSite. To reach a line of another event, it calls await and returns a [Request].
// A part that keeps something about an event also keeps the pointer Model.event, which changes with the event.
//
// Both modes share the listing of the file. While browsing, a click on any statement or the arrow keys make it the position;
// browseMark says how each statement is marked, and drawBrowseCard fills the card below the current one.
package panel
