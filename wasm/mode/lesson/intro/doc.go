// Package intro is the home page, which opens for a URL without a fragment and when the user clicks the logo. It plays
// the introduction, a four-step lesson that starts by itself: a write reaches a majority, the visitor crashes the
// leader, a node without the write is refused votes, and the write survives. Afterwards the visitor can continue the
// run in free play.
//
// Its Mode embeds lesson.Mode, and is the example to follow for a new mode that builds on a script.
package intro
