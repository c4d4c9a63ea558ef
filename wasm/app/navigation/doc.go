// Package navigation decides which run the page shows. It opens the home page, files, links and saved runs, and offers the way
// back to what the user did before. It also opens the course page, which covers the run.
//
// Read start.go (what a page starts with), then open.go (files and links) and resume.go (saved runs).
// location.go has the address and the browser's Back and Forward, and lists.go the links that wait for a download.
// ways.go has the actions of the header, play.go the way to free play, course_page.go the mode of the course page, and
// challenges.go opens the course's challenges.
//
//	err := n.OpenFile("run.graft", content)
package navigation
