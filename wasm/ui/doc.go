// Package ui holds the drawing code that all features share: the Builder, which adds elements to a scene, and helpers
// for buttons, dialogs, text and SVG. Each feature draws itself in its own draw package, and wasm/scene calls them all.
//
//	list := b.Add(ui.RootChallengePanel, "hints", "ul", "class", "hints")
//	b.Text(list, "hints.first", "li", say.Fill("Try {node}.", id))
//
// Read builder.go (how elements are added and cached), then look.go (what each mode shows) and roots.go.
//
// # Terms
//
// The glossary in wasm/doc.go defines the shared words, such as scene, group, stamp, stage and card. In addition:
//
//	page part    the groups that one DrawFunc adds to a scene; wasm/scene/parts.go lists the page parts
//	root         an element of index.html that a scene fills in
//	text column  the column beside the stage, which shows the caption or a lesson's text, the card and the open panel
//	panel        the content of a tab such as Story or Inspector
//	context bar  the row of buttons below the stage, which act on the cluster or on the selected node or message
//	marks        highlights on the nodes, entries and messages that the current text mentions
//	clash        a highlight on a node, an entry or a state machine that is involved in a safety violation
package ui
