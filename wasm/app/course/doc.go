// Package course holds what the page can open without a file: its own lessons, the reader's
// progress in each, links to their steps, and etcd/raft's own interaction scripts. The lists of
// lessons and scripts are files of the site, which are loaded on demand.
//
// It does not open lessons or scripts (package lesson does) or the course page (package navigation does), and does not
// contain them (web/lessons does).
//
// Read course.go (the lists), then place.go (which step a link leads to), progress.go, path.go (which lesson comes
// next) and contents.go (what the course page lists).
//
//	lesson, at, err := m.Find(course.ParseLink("lesson.first-election.3"), window)
package course
