// Package votes recognises split votes. The project uses that word in two senses, and a [Tracker] follows both.
//
// A [Split] is the narrow sense, which core/history marks on the timeline and core/story describes. Rivals are nodes
// that were candidates in the same term at the same time. A term's votes are split if the rivals together got the votes
// of a majority, but nobody has won the term or still can. So campaigns that don't overlap in time are not a split
// vote, and neither are campaigns within a minority.
//
// A stalemate is the wide sense, which the split-votes condition of scripts counts: any term that had several
// candidates, and that nobody can win any more. Scripts, challenges and saved searches depend on that count, so its
// meaning must not change.
//
// Read tracker.go, then split.go and stalemate.go.
package votes
