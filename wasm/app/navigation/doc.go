// Package navigation decides which run the page shows. It opens the home page, files, links and saved runs, follows the
// browser's Back and Forward buttons, and shows notices that lead back to the user's earlier work. It also opens the
// course page.
//
// Read start.go (startup), then open.go (files and links), resume*.go (saved runs) and location.go (the URL and the
// browser's history). lists.go handles links that wait for a download, and ways.go has the header's actions.
// offer.go leads from the home page back to the user's work. play.go, course_page.go and challenges.go open free play,
// the course page and the course's challenges.
//
//	err := n.OpenFile("run.graft", content)
//
// # Terms
//
// See wasm/doc.go for the shared glossary, and package autosave for untouched, example, work, own run and attempt.
//
//	home page      the introduction, a short lesson that starts by itself (see wasm/mode/lesson/intro)
//	course page    the screen that lists the lessons and challenges; it hides the run, which stays open behind it
//	first cluster  the cluster with which free play starts (see SetFirstCluster)
//	fresh cluster  a new cluster with the same configuration, but with fewer nodes on a phone
//	list           an index of the course's lessons, questions or challenges, which is downloaded on demand
//	question       a frequently asked question about Raft, answered by a lesson's step or a section of the manual
//	link           usually just the fragment of a URL, without the #
//	given logs     Raft logs that the user has entered (see core/given)
package navigation
