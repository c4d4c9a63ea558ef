// Package table holds the table beside the ring: a row for each node, with its log, its state machine and its disk.
// It measures the table for the stage, and remembers what has just changed or was destroyed.
//
// It does not draw (wasm/picture/table/draw does), and it leaves the table's place in the picture to package stage.
//
// The table stands beside the ring or below it, whichever makes both larger. If they would shrink below three quarters of their size,
// it gives up its spare room and its legend. If that isn't enough, the ring unrolls, and each node stands at the start of its row. A
// lesson or a challenge keeps one arrangement for all its steps, and shows the disks if it loses an unsaved value or replaces a disk.
//
// Read table.go, then need.go and survey.go (what a whole lesson needs), layout.go and rows.go (the sizes), grid.go and fit.go (the
// widths of the columns) and losses.go. storage.go and tags.go are for the view Storage.
//
//	var s table.Survey
//	s.Add(frame) // for each frame of a lesson
//	scope := table.Scope{Topics: table.AllTopics, Need: s.Need()}
package table
