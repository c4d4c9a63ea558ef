// Package course holds what the page can open without a file: its own lessons, the reader's
// progress in each, links to their steps, and etcd/raft's own interaction scripts. The lists of
// lessons and scripts are files of the site, which are loaded on demand.
//
// It does not open lessons or scripts (package lesson does) and does not contain them (web/lessons does).
//
// Read course.go (the lists), then place.go (which step a link leads to) and progress.go.
//
//	lesson, at, err := m.Find(course.ParseLink("lesson.first-election.3"), window)
package course
