// Package votes recognises split votes. Its Tracker gives two answers, because the word has two meanings here.
//
// A Split is what core/history marks on the timeline, and what core/story tells. The votes of a term are split if nobody
// has won it or still can, although rivals together got the votes of a majority. Rivals are nodes that were candidates
// of the term at the same time. So campaigns that follow each other are no split vote, and neither are those of a
// minority.
//
// A stalemate is what the script condition split-votes counts: any term with several candidates that nobody can win any
// more. Scripts, challenges and saved searches depend on that count, so its meaning must not change.
//
// Read tracker.go, then split.go and stalemate.go.
package votes
