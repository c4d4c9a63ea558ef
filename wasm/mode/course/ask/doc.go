// Package ask searches the frequently asked questions (web/questions.txt) for those that best match the reader's query,
// in English and in the reader's language. It ranks them, but can't decide whether any of them really answers the
// query, because no score threshold separates good results from bad ones.
//
// Read index.go, then terms.go and bm25.go.
//
//	index := ask.NewIndex(lessons, questions)
//	index.Build(nil)
//	results := index.Search("split brain?")
//
// # Terms
//
//	topic    the lesson, or the page of the manual, that answers a question
//	wording  one way to phrase a question; web.Question.Also lists the alternatives
//	term     a search term, not a Raft term: the stem of a word, or a pair of Chinese characters
package ask
