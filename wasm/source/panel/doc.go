// Package panel holds the state of the Source tab, and draws it.
//
// The tab works like a debugger for one recorded event. It shows the event's call tree in etcd/raft (the library) next
// to a listing of the source. A bar above them follows one message, and a picture below them shows the Ready. While the
// user is browsing, lists of questions, rules, files and functions replace the tree, and any statement can be selected.
//
// The package doesn't depend on the browser. The page passes its current event to [Model.Show], clicks and keys arrive
// in [Model.Do], and [Model.Draw] returns the elements. web/src/source-client.js interprets these attributes:
//
//	data-source, data-arg    the command and the argument that a click sends to Do
//	data-act                 an action that a click sends to the page instead, as in wasm/scene
//	data-source-keys         the keys that are sent to Do, as the argument of the "key" command
//	data-source-key-command  a command to send for those keys instead of "key"
//	data-source-home         the element that gets the focus if the focused element is removed
//
// Read model.go first, then position.go, commands.go and draw.go. steps.go has the stepping commands, and tree.go has
// the call tree. The listing is built in four stages: text.go colours a file, listing.go selects its rows, file.go
// draws them, and card.go explains the current line.
//
// The message bar (message.go), the Ready (ready.go) and browsing (browse.go) each have a field in Model, a table of
// commands, and functions that draw.go calls. Such a component finds the recorded event in Model.event and the current
// line in Model.at, and can change the position with goToLine or goToSite. To go to a line in another event, it calls
// await and returns a [Request]. If it caches anything about an event, it also stores the pointer Model.event, which
// changes with the event.
//
// # Terms
//
//	site           an instrumented piece of the library, such as a function, a statement or a condition (probe.Site)
//	line           a statement or a case clause (a site), or one execution of it (calls.Line)
//	part           of a condition: an operand of && or ||, or the whole condition if it has neither operator;
//	               of a Ready: write, send, apply or advance
//	deciding line  the line that best explains the event's outcome (see guide.Decision)
//	small call     a call to a minor helper, which the tree hides by default (see guide.Tree)
//	intervention   a note about something Glassraft does that the source doesn't explain (see guide.Intervention)
//	known runs     the lessons and scripts that package reach indexes, to find a run that reaches a line
//	card           the box below the current line, with its conditions, calls and rules
//	rule           a rule in Figure 2 of the Raft paper (see wasm/app/reference)
//	journey, stop  everything that happens to a message, and one stage of that (see package follow)
//	command        a request to Do; not a line of a script
package panel
