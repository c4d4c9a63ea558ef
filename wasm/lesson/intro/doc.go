// Package intro is the introduction that a first visit starts with; the page calls it the first minute. It is a lesson that
// continues by itself: the reader gets time for each sentence, and then the page plays what it describes. Only the nodes are
// visible. At the end, the rest of the page appears around the same run.
//
// Its Mode embeds lesson.Mode, and is the example to follow for a new mode that builds on a script.
package intro
