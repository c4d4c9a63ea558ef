// Package intro is the home page, which the plain address and the logo open. It is a lesson of four steps that starts by itself: a write
// reaches a majority, the visitor crashes the leader, a node without the write is refused, and the write survives.
// Afterwards the visitor can keep the run in free play.
//
// Its Mode embeds lesson.Mode, and is the example to follow for a new mode that builds on a script.
package intro
