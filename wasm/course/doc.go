// Package course holds what the page can open without a file: its own lessons and challenges, the reader's
// progress in each, links to them, and etcd/raft's own interaction scripts. The three lists
// are files of the site, which are loaded on demand.
//
// It does not open lessons or scripts (package lesson does) or the course page (package navigation does), and does not
// contain them (web/lessons does).
//
// Read course.go (the lists), then place.go (which step a link leads to), progress.go (where the reader is),
// achievements.go (what they have done), path.go (which lesson comes next), contents.go (what the course page lists) and challenges.go.
//
//	lesson, at, err := m.Find(course.ParseLink("lesson.first-election.3"), window)
package course
