// Package link packs a saved run, the text of a lesson or a result into the fragment of a link, the part
// after the #, and unpacks it. It does not interpret what it packs.
//
// A link to a run is "run2.", the number of characters that follow, a full stop, and the run in URL-safe base64. The run is in
// its short form (script.SaveShort), which contains a checksum and the current event. A full stop and the name of a view may follow.
//
// A link to a lesson outside the course is "lesson1.", the step, a full stop, and the lesson's
// text: compressed, after a checksum, and with the number of its characters, as in a link to a run.
//
// A link to the result of a challenge is "result1." and the result's text, packed like a lesson's.
//
// A link to given logs is "given1.", the number of nodes, a full stop, and the logs in plain text.
//
// Chat and mail programs change links: they break them, percent-encode characters, and include
// the full stop at the end of a sentence. Unwrap can ignore such changes, because the length and
// the checksum tell it which characters belong to the link. Index finds links in a longer text.
//
//	fragment, err := link.Wrap(script.SaveShort(run))
//	saved, err := link.Unwrap(fragment)
//
//	lesson, err := link.WrapLesson(text)
//	text, step, err := link.UnwrapLesson(lesson.At(3))
package link
