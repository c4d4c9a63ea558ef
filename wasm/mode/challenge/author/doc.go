// Package author lets the author of a challenge return from playing it to editing its script, and store the moves just
// played as the script's solution. It connects package editor, which checks and previews the script, with package
// challenge, which plays and shares it.
//
//	dispatcher.Register(author.New(challenges, editor, notices).Actions()...)
package author
