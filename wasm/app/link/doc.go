// Package link packs a saved run, the text of a lesson or a result into the fragment of a link, the part
// after the #, and unpacks it. It does not interpret what it packs.
//
// There are four formats:
//
//	run4.LENGTH.DATA          a run, optionally followed by a full stop and the name of a view; run1 to run3 are older
//	lesson1.STEP.LENGTH.DATA  a lesson that is not in the course, or the script of a long run (see WrapScript)
//	result1.LENGTH.DATA       a challenge result, which a student hands in
//	given1.NODES.LOGS         given logs: Raft logs that a user has entered, in plain text (see core/given)
//
// Each begins with a word and a version number. DATA is URL-safe base64, and LENGTH is its number of characters. For a
// run, DATA encodes the output of script.SaveShort, which includes a checksum and the current event. For a lesson or a
// result, it encodes a checksum followed by the compressed text. A lesson's text begins with its script.Mark.
//
// Chat and mail programs mangle links: they insert line breaks, percent-encode characters, and include the full stop at
// the end of a sentence. Unwrap tolerates this, because the length and the checksum show which characters belong to the
// link. Index finds links in a longer text.
//
//	fragment, err := link.Wrap(script.SaveShort(run))
//	saved, err := link.Unwrap(fragment)
//
//	lesson, err := link.WrapLesson(script.MeaningsToday, text)
//	text, step, meanings, err := link.UnwrapLesson(lesson.At(3))
package link
