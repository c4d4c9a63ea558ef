// Package author leads from a challenge that is being played back to its text in the editor, and takes the author's moves along as
// its solution. Package editor checks and previews the text, and package challenge plays and shares it.
//
//	dispatcher.Register(author.New(challenges, editor, notices).Actions()...)
package author
