// Package votes recognises split votes. core/history marks them on the timeline, and
// core/story tells them.
//
// The votes of a term are split if nobody has won it or still can, although rivals together got
// the votes of a majority. Rivals are nodes that were candidates of the term at the same time.
// So campaigns that follow each other are no split vote, and neither are those of a minority.
//
// Read split.go.
package votes
